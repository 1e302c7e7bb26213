package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Member;
import java.util.Comparator;
import java.util.TreeMap;

/**
 * Limits the rate at which a host sends snapshot chunks. A transfer that asks too early reserves the next free time and
 * uses it when it asks again, so transfers take turns.
 */
final class SnapshotThrottle {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** After a disk was replaced, a group has two members on one node. */
    private record Transfer(long groupId, Member to) {}

    private record Reservation(long nanos, int bytes) {}

    private final long bytesPerSecond;

    /** A refused transfer asks again with its next heartbeat, so that much unused time is carried over. */
    private final long burstNanos;

    private final long expiryNanos;
    private final TreeMap<Transfer, Reservation> reservations =
            new TreeMap<>(Comparator.comparingLong(Transfer::groupId).thenComparing(Transfer::to));
    private long freeNanos = Long.MIN_VALUE;

    SnapshotThrottle(HostOptions options) {
        bytesPerSecond = options.snapshotBytesPerSecond();
        burstNanos = options.limits().heartbeatNanos();
        expiryNanos = options.limits().electionTimeoutMinNanos();
    }

    boolean admits(long groupId, Member to, int bytes, long nowNanos) {
        if (bytes == 0) {
            // An empty chunk polls a member that is fetching a checkpoint, and must not use the time of a block.
            return true;
        }
        Transfer transfer = new Transfer(groupId, to);
        Reservation reserved = reservations.remove(transfer);
        // The blocks of a checkpoint differ in size, and a transfer asks for several at once.
        int unreservedBytes = reserved == null ? bytes : bytes - reserved.bytes();
        if (unreservedBytes > 0) {
            reserved = new Reservation(Math.max(freeNanos, nowNanos - burstNanos), bytes);
            freeNanos = reserved.nanos() + unreservedBytes * NANOS_PER_SECOND / bytesPerSecond;
        }
        if (reserved.nanos() > nowNanos) {
            reservations.put(transfer, reserved);
        }
        return reserved.nanos() <= nowNanos;
    }

    /** Drops the reservations of transfers that have ended. */
    void expire(long nowNanos) {
        reservations.values().removeIf(reserved -> reserved.nanos() < nowNanos - expiryNanos);
    }
}
