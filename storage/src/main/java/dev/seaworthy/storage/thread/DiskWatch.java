package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;
import org.jetbrains.annotations.ApiStatus;

/**
 * Determines the {@link DiskCondition} of a disk from observations. Uses no clock, thread or disk itself, so that
 * simulation and production run the same code. If several conditions apply, the most important one counts: a full disk
 * is always {@code FULL}. Not thread safe.
 */
@ApiStatus.Internal
public final class DiskWatch {
    private final StorageLimits limits;
    private boolean full;
    private boolean busy;

    public DiskWatch(StorageLimits limits) {
        this.limits = limits;
    }

    /**
     * An observation of a disk.
     *
     * @param oldestWaitNanos how long the oldest write has been waiting; 0 if none is waiting
     * @param queuedBatches number of waiting batches
     * @param queuedBytes size of the waiting data
     * @param usableBytes free space, as reported by a {@link SpaceGauge}
     * @param refused whether the store has refused a batch for lack of space, and has accepted none since
     */
    public record Sight(long oldestWaitNanos, int queuedBatches, long queuedBytes, long usableBytes, boolean refused) {}

    /** Determines the current condition from a new observation. */
    public DiskCondition look(Sight sight) {
        full = sight.refused() || sight.usableBytes() < (full ? limits.spaceAgainBytes() : limits.fullBytes());
        int share = busy ? 2 : 1;
        busy = sight.queuedBatches() > limits.queueBatchesMax() / share
                || sight.queuedBytes() > limits.queueBytesMax() / share;
        if (full) {
            return DiskCondition.FULL;
        }
        if (busy) {
            return DiskCondition.BUSY;
        }
        if (sight.oldestWaitNanos() > limits.stalledNanos()) {
            return DiskCondition.STALLED;
        }
        return sight.oldestWaitNanos() > limits.slowNanos() ? DiskCondition.SLOW : DiskCondition.OK;
    }
}
