package dev.seaworthy.storage.group;

import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.SpaceGauge;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Runs and repeats the snapshot jobs of all replicas. Used on the host's thread. */
final class SnapshotJobs {
    /** Carries a result from a worker to the host's thread. */
    private static final class Result {
        private Runnable completion;
    }

    final SpaceBudget space;
    final StorageLimits limits;
    final HostWorkers workers;

    /** The last measurement of the space, which does not block. */
    final SpaceGauge measured;

    private List<Runnable> postponed = new ArrayList<>();
    private long retryNanos = Long.MAX_VALUE;
    private String failure;

    SnapshotJobs(HostWorkers workers, SpaceBudget space, StorageLimits limits, SpaceGauge measured) {
        this.measured = measured;
        this.workers = workers;
        this.space = space;
        this.limits = limits;
    }

    /** @param work returns what to do on the host's thread. If it throws, the storage has failed */
    void submit(HostWorkers.Lane lane, Supplier<Runnable> work) {
        Result result = new Result();
        Runnable guarded = () -> {
            try {
                result.completion = work.get();
            } catch (RuntimeException | Error e) {
                result.completion = () -> failure = "a snapshot could not be written: " + e;
            }
        };
        workers.submit(lane, guarded, () -> result.completion.run());
    }

    /** Runs a task after the poll interval at the latest. */
    void later(Runnable task) {
        postponed.add(task);
    }

    void flush(long nowNanos) {
        if (nowNanos >= retryNanos) {
            retryNanos = Long.MAX_VALUE;
            List<Runnable> due = postponed;
            postponed = new ArrayList<>();
            due.forEach(Runnable::run);
        }
        if (!postponed.isEmpty()) {
            retryNanos = Math.min(retryNanos, nowNanos + limits.pollNanos());
        }
    }

    long nextDeadlineNanos() {
        return retryNanos;
    }

    String failure() {
        return failure;
    }
}
