package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.host.StorageResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs and repeats the snapshot jobs of all replicas. Follows the rules of {@link LogScheduler} for threads and
 * flushes. Not part of the supported API.
 */
@ApiStatus.Internal
public final class SnapshotJobs {
    final SpaceBudget space;
    final StorageLimits limits;
    private final StorageWorkers workers;

    /** The last measurement of the space, which does not block. */
    final SpaceGauge measured;

    private List<Runnable> postponed = new ArrayList<>();
    private long retryNanos = Long.MAX_VALUE;
    private StorageResult.Failed failure;

    /** Creates a scheduler without jobs. */
    public SnapshotJobs(StorageWorkers workers, SpaceBudget space, StorageLimits limits, SpaceGauge measured) {
        this.measured = measured;
        this.workers = workers;
        this.space = space;
        this.limits = limits;
    }

    /** @param work returns its completion. If it throws, the storage has failed, and no later job runs */
    void submit(StorageWorkers.Lane lane, Supplier<Runnable> work) {
        if (failure == null) {
            GuardedJob job = new GuardedJob(
                    work, cause -> failure = new StorageResult.Failed("a snapshot could not be written", cause));
            workers.submit(lane, job::run, job::complete);
        }
    }

    /** Runs a task after the poll interval at the latest. */
    void later(Runnable task) {
        postponed.add(task);
    }

    /** Repeats the postponed jobs if that is due. */
    public void flush(long nowNanos) {
        if (nowNanos >= retryNanos) {
            retryNanos = Long.MAX_VALUE;
            List<Runnable> due = postponed;
            postponed = new ArrayList<>();
            due.forEach(Runnable::run);
        }
        if (!postponed.isEmpty()) {
            retryNanos = Math.min(retryNanos, LogScheduler.after(nowNanos, limits.pollNanos()));
        }
    }

    /** When to flush at the latest; {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineNanos() {
        return retryNanos;
    }

    /** Why no replica can save snapshots any longer; null if there is no reason. */
    public StorageResult.Failed failure() {
        return failure;
    }
}
