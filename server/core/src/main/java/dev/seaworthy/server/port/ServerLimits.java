package dev.seaworthy.server.port;

import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.mvcc.StoreView;

/**
 * Every bound and interval of a server core. All are positive.
 *
 * @param storeBytesMax the {@linkplain StoreView#footprint footprint} above which nothing is added to the store
 */
public record ServerLimits(
        Calls calls, Responses responses, Forwarding forwarding, Leases leases, Users users, long storeBytesMax) {
    /**
     * Bounds on calls.
     *
     * @param timeoutNanos how long a call may take, including the wait for a leader; above twice {@code pauseNanos}
     * @param pauseNanos the pause before a retry. Background tasks run at four times this interval
     * @param waitingMax how many writes, and as many reads, may wait for their outcome
     * @param waitingBytesMax the total size of either
     * @param leaderGraceNanos how long without a leader ends the streams and lock waits that require one
     * @param capabilityWaitNanos how long a new leader waits to hear which releases its members run
     */
    public record Calls(
            long timeoutNanos,
            long pauseNanos,
            int waitingMax,
            long waitingBytesMax,
            long leaderGraceNanos,
            long capabilityWaitNanos) {}

    /**
     * Bounds on responses that are being built or have not been received yet.
     *
     * @param bytesMax the total for all connections
     * @param smallBytes up to this size, a response uses the half of each budget that large ones do not
     * @param freeBytes up to this size, a response needs no budget
     * @param shortPairsMax up to so many pairs, a query is evaluated on the replica's thread
     * @param queriesMax how many longer queries are evaluated at once
     * @param backupsMax how many backups are sent at once
     */
    public record Responses(
            long bytesMax,
            long connectionBytesMax,
            long smallBytes,
            long freeBytes,
            int shortPairsMax,
            int queriesMax,
            int backupsMax) {}

    /**
     * Bounds on forwarding to the leader.
     *
     * @param resendNanos after how long without a reply a follower asks again, at first
     * @param windowBytes the size of a follower's unanswered writes at which it sends no further one
     * @param chunkBytes the largest part of a result in one reply
     */
    public record Forwarding(long resendNanos, long windowBytes, int chunkBytes) {}

    /**
     * Bounds on leases.
     *
     * @param ttlSecondsMin the shortest time to live
     * @param lockTtlSeconds the time to live for a lock whose client names no lease
     * @param idleNanosMax while there are leases, the log gets an entry at least this often
     * @param batchIntervalNanos the time between two batches of renewals, in the long run
     * @param batchBurst how many batches may begin at once after a quiet time
     * @param batchLeasesMax the number of leases in a batch; at most {@link KvLimits#RENEWALS_MAX}
     */
    public record Leases(
            long ttlSecondsMin,
            long lockTtlSeconds,
            long idleNanosMax,
            long batchIntervalNanos,
            int batchBurst,
            int batchLeasesMax) {}

    /**
     * Bounds on authentication.
     *
     * @param tokenTtlNanos how long a token stays valid after its last use, at least
     * @param hashingMax how many passwords are hashed at once
     * @param hashingWaitingMax how many more may wait
     */
    public record Users(long tokenTtlNanos, int hashingMax, int hashingWaitingMax) {}
}
