package dev.seaworthy.kv;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;

/**
 * A lease. Keys that are attached to it are removed together when it ends: when it is revoked, or when it has not been
 * renewed within its time to live.
 *
 * @param id chosen by the client or its member; never 0
 * @param ttlSeconds the time to live, in seconds
 * @param deadlineNanos cluster time from which on the lease may expire
 */
public record Lease(long id, long ttlSeconds, long deadlineNanos) {
    /** The longest time to live, as in etcd. */
    public static final long TTL_SECONDS_MAX = 9_000_000_000L;

    /**
     * While there is a lease with this id, "STANDBY" in ASCII, members let no lease expire. Once permissions matter,
     * only root grants and revokes it.
     */
    public static final long STANDBY = 0x5354_414e_4442_59L;

    private static final long SECOND_NANOS = 1_000_000_000L;

    /**
     * The part of its time to live for which a lease lasts longer, so that a holder may trust its own clock if that
     * runs up to 1 % slower than the leader's.
     */
    private static final int DRIFT_PART = 100;

    /** Returns the lease as it is when renewed at this cluster time. */
    public static Lease renewed(long id, long ttlSeconds, long nowNanos) {
        return new Lease(id, ttlSeconds, nowNanos + ttlNanos(ttlSeconds) + ttlNanos(ttlSeconds) / DRIFT_PART);
    }

    /** Even the longest time to live ends before the clock does. */
    private static long ttlNanos(long ttlSeconds) {
        return Math.min(ttlSeconds, Long.MAX_VALUE / 4 / SECOND_NANOS) * SECOND_NANOS;
    }

    /** How much of the time to live is left at this cluster time; 0 if it may expire. */
    public long leftNanos(long nowNanos) {
        return Math.max(0, deadlineNanos - ttlNanos(ttlSeconds) / DRIFT_PART - nowNanos);
    }

    public StateDigest digest() {
        return StateDigest.of(new Digest().add(id).add(ttlSeconds).add(deadlineNanos));
    }
}
