package dev.seaworthy.engine.core;

import org.jetbrains.annotations.ApiStatus;

/**
 * The bounds of a replica that few deployments need to tune. The simulator lowers them, so that short runs reach them.
 *
 * @param trailingBytesMax the maximum payload bytes of the {@linkplain Limits#trailingEntries trailing entries}
 * @param recentEntries how many applied and durable entries stay in memory although no follower lacks them, for the
 *     slightly lagging followers of a future leader
 * @param appliedPerRunMax the maximum number of entries that one run of the replica applies
 */
@ApiStatus.Internal
public record InternalLimits(long trailingBytesMax, int recentEntries, int appliedPerRunMax) {
    /** 32 MiB of trailing entries, 1,024 recent entries, and as many per run. */
    public static final InternalLimits DEFAULT = new InternalLimits(32L << 20, 1024, 1024);

    public InternalLimits {
        if (Math.min(trailingBytesMax, Math.min(recentEntries, appliedPerRunMax)) < 1) {
            throw new IllegalArgumentException("trailingBytesMax, recentEntries and appliedPerRunMax must be positive");
        }
    }

    /** A copy with another {@code trailingBytesMax}. */
    public InternalLimits withTrailingBytesMax(long bytes) {
        return new InternalLimits(bytes, recentEntries, appliedPerRunMax);
    }
}
