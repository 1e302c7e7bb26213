package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Limits;
import org.jetbrains.annotations.ApiStatus;

/**
 * How much log a replica with a database keeps behind its snapshot. A checkpoint costs far more than entries, so the
 * log should outlast the restart of another host. Not part of the supported API.
 */
@ApiStatus.Internal
public record DurableLogLength(int entries, long bytes) {
    /** That of a member, and of a host with few groups. */
    public static final DurableLogLength FULL = new DurableLogLength(250_000, 256L << 20);

    /** Each entry takes memory for its size and term, so more replicas than these share as much log. */
    private static final int FULL_REPLICAS_MAX = 4;

    /** The length for one of so many replicas. A number of trailing entries that was chosen stays as it is. */
    static DurableLogLength of(Limits limits, InternalLimits internal, int replicas) {
        if (limits.trailingEntries() != HostOptions.DEFAULT.limits().trailingEntries()) {
            return new DurableLogLength(limits.trailingEntries(), internal.trailingBytesMax());
        }
        int sharing = Math.max(FULL_REPLICAS_MAX, replicas);
        return new DurableLogLength(
                Math.max(limits.trailingEntries(), FULL.entries * FULL_REPLICAS_MAX / sharing),
                Math.max(internal.trailingBytesMax(), FULL.bytes * FULL_REPLICAS_MAX / sharing));
    }
}
