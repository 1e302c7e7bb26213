package dev.seaworthy.engine.core;

import java.util.function.Consumer;

/**
 * The limits and timeouts of a replica. Start with {@link #DEFAULT} and change what you need:
 * {@code Limits.DEFAULT.withEntryBytesMax(4 << 20)}.
 *
 * @param electionTimeoutMinNanos the minimum election timeout; also how long a replica refuses to help replace a leader
 *     it has heard from
 * @param electionTimeoutMaxNanos the maximum election timeout; each timeout is drawn uniformly between the two (§5.2),
 *     and is lengthened while syncs are slow or elections fail
 * @param heartbeatNanos the interval between heartbeats
 * @param appendBytesMax the maximum payload bytes in one AppendEntries; a single larger entry is still sent
 * @param appendEntriesMax the maximum number of entries in one AppendEntries
 * @param inflightMessagesMax the maximum number of unacknowledged AppendEntries with entries per follower
 * @param inflightBytesMax a leader sends a follower no more entries while this many payload bytes are unacknowledged
 * @param uncommittedBytesMax the maximum uncommitted payload bytes in a leader's log; a single larger entry is still
 *     accepted
 * @param entryBytesMax the maximum payload bytes of one entry
 * @param chunkBytesMax the maximum snapshot bytes in one InstallSnapshot
 * @param trailingEntries how many of the newest entries that a snapshot covers stay in the log, for followers that lag
 *     slightly; fewer if their payloads take more than 32 MiB
 * @param diskStallNanos how long the replica's own disk may acknowledge nothing, although writes are pending, before
 *     the replica does not campaign and, if another voter's disk is fast, does not lead. After four times as long, it
 *     does not lead in any case
 * @param commitDelayNanos how long after a commit the followers learn of it at the latest, even if there are no further
 *     entries to send; 0 if they learn of it with the next heartbeat. Short delays cost a message per follower and
 *     commit in a cluster with little to do
 */
public record Limits(
        long electionTimeoutMinNanos,
        long electionTimeoutMaxNanos,
        long heartbeatNanos,
        int appendBytesMax,
        int appendEntriesMax,
        int inflightMessagesMax,
        long inflightBytesMax,
        long uncommittedBytesMax,
        int entryBytesMax,
        int chunkBytesMax,
        int trailingEntries,
        long diskStallNanos,
        long commitDelayNanos) {

    /** The maximum of every duration: one year. Deadlines further away could overflow and appear to have passed. */
    static final long TIME_MAX_NANOS = 365L * 24 * 60 * 60 * 1_000_000_000;

    /**
     * Election timeouts of 150 to 300 ms, a heartbeat every 50 ms, up to 64 messages of 64 KiB in flight per follower,
     * and a disk that counts as stalled after one second.
     */
    public static final Limits DEFAULT = new Limits(
            150_000_000L,
            300_000_000L,
            50_000_000L,
            64 << 10,
            1024,
            64,
            4L << 20,
            64L << 20,
            1 << 20,
            256 << 10,
            10_000,
            1_000_000_000L,
            0);

    public Limits {
        if (heartbeatNanos <= 0
                || electionTimeoutMinNanos <= heartbeatNanos
                || electionTimeoutMaxNanos <= electionTimeoutMinNanos) {
            throw new IllegalArgumentException("need 0 < heartbeat < electionTimeoutMin < electionTimeoutMax, got "
                    + heartbeatNanos + ", " + electionTimeoutMinNanos + ", " + electionTimeoutMaxNanos + " ns");
        }
        if (appendBytesMax <= 0
                || appendEntriesMax <= 0
                || inflightMessagesMax <= 0
                || inflightBytesMax <= 0
                || uncommittedBytesMax <= 0
                || entryBytesMax <= 0
                || chunkBytesMax <= 0) {
            throw new IllegalArgumentException("every size limit must be positive");
        }
        if (trailingEntries < 0) {
            throw new IllegalArgumentException("trailingEntries is not negative, got " + trailingEntries);
        }
        if (diskStallNanos < electionTimeoutMaxNanos || diskStallNanos > TIME_MAX_NANOS) {
            throw new IllegalArgumentException("diskStall lies between electionTimeoutMax, " + electionTimeoutMaxNanos
                    + " ns, and a year, not at " + diskStallNanos + " ns");
        }
        if (commitDelayNanos < 0 || commitDelayNanos > TIME_MAX_NANOS) {
            throw new IllegalArgumentException(
                    "commitDelay lies between 0 and a year, not at " + commitDelayNanos + " ns");
        }
    }

    /** The values of a copy. */
    private static final class Draft {
        private long electionTimeoutMinNanos;
        private long electionTimeoutMaxNanos;
        private long heartbeatNanos;
        private int appendBytesMax;
        private int appendEntriesMax;
        private int inflightMessagesMax;
        private long inflightBytesMax;
        private long uncommittedBytesMax;
        private int entryBytesMax;
        private int chunkBytesMax;
        private int trailingEntries;
        private long diskStallNanos;
        private long commitDelayNanos;

        Draft(Limits limits) {
            electionTimeoutMinNanos = limits.electionTimeoutMinNanos;
            electionTimeoutMaxNanos = limits.electionTimeoutMaxNanos;
            heartbeatNanos = limits.heartbeatNanos;
            appendBytesMax = limits.appendBytesMax;
            appendEntriesMax = limits.appendEntriesMax;
            inflightMessagesMax = limits.inflightMessagesMax;
            inflightBytesMax = limits.inflightBytesMax;
            uncommittedBytesMax = limits.uncommittedBytesMax;
            entryBytesMax = limits.entryBytesMax;
            chunkBytesMax = limits.chunkBytesMax;
            trailingEntries = limits.trailingEntries;
            diskStallNanos = limits.diskStallNanos;
            commitDelayNanos = limits.commitDelayNanos;
        }

        Limits limits() {
            return new Limits(
                    electionTimeoutMinNanos,
                    electionTimeoutMaxNanos,
                    heartbeatNanos,
                    appendBytesMax,
                    appendEntriesMax,
                    inflightMessagesMax,
                    inflightBytesMax,
                    uncommittedBytesMax,
                    entryBytesMax,
                    chunkBytesMax,
                    trailingEntries,
                    diskStallNanos,
                    commitDelayNanos);
        }
    }

    private Limits with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.limits();
    }

    /**
     * A copy with other timeouts. The heartbeat must be shorter than the minimum election timeout, and that shorter
     * than the maximum. {@code diskStallNanos} is raised to the maximum election timeout if it is lower.
     */
    public Limits withTimeoutsNanos(long heartbeat, long electionTimeoutMin, long electionTimeoutMax) {
        return with(draft -> {
            draft.heartbeatNanos = heartbeat;
            draft.electionTimeoutMinNanos = electionTimeoutMin;
            draft.electionTimeoutMaxNanos = electionTimeoutMax;
            draft.diskStallNanos = Math.max(diskStallNanos, electionTimeoutMax);
        });
    }

    /** A copy with another {@code appendBytesMax}. */
    public Limits withAppendBytesMax(int bytes) {
        return with(draft -> draft.appendBytesMax = bytes);
    }

    /** A copy with another {@code inflightBytesMax}. */
    public Limits withInflightBytesMax(long bytes) {
        return with(draft -> draft.inflightBytesMax = bytes);
    }

    /** A copy with another {@code uncommittedBytesMax}. */
    public Limits withUncommittedBytesMax(long bytes) {
        return with(draft -> draft.uncommittedBytesMax = bytes);
    }

    /** A copy with another {@code entryBytesMax}. */
    public Limits withEntryBytesMax(int bytes) {
        return with(draft -> draft.entryBytesMax = bytes);
    }

    /** A copy with another {@code chunkBytesMax}. */
    public Limits withChunkBytesMax(int bytes) {
        return with(draft -> draft.chunkBytesMax = bytes);
    }

    /** A copy with another {@code trailingEntries}. */
    public Limits withTrailingEntries(int entries) {
        return with(draft -> draft.trailingEntries = entries);
    }

    /** A copy with another {@code diskStallNanos}. */
    public Limits withDiskStallNanos(long nanos) {
        return with(draft -> draft.diskStallNanos = nanos);
    }

    /** A copy with another {@code commitDelayNanos}. */
    public Limits withCommitDelayNanos(long nanos) {
        return with(draft -> draft.commitDelayNanos = nanos);
    }
}
