package dev.seaworthy.engine.formation;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;

/**
 * Disk ids that contain the time at which they were drawn. Founders agree on all their disk ids, and thereby on a time,
 * whatever their clocks show. An id is the bit 62, the milliseconds since 1970 as 42 bits, and 20 random bits.
 */
public final class FounderIds {
    /** The ids of release 0.6.0 are all random, and lack this bit. */
    private static final long HAS_TIME = 1L << 62;

    private static final int RANDOM_BITS = 20;

    private FounderIds() {}

    /** Returns a new, positive id. */
    public static long draw(long epochMillis, long random) {
        long bits = (epochMillis << RANDOM_BITS) | (random >>> (Long.SIZE - RANDOM_BITS));
        return HAS_TIME | (bits & (HAS_TIME - 1));
    }

    /** The latest time in the founders' ids, in milliseconds since 1970; 0 if none has one. */
    public static long epochMillisOf(Configuration founders) {
        long latest = founders.voters().stream().mapToLong(Member::diskId).reduce(HAS_TIME, Math::max);
        return (latest - HAS_TIME) >>> RANDOM_BITS;
    }
}
