package dev.seaworthy.storage.thread;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.ShortageException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The work that shares one sync. The scheduler fills it, a worker runs it, and the scheduler takes its results. */
final class LogJob {
    private final List<Supplier<Runnable>> steps = new ArrayList<>();
    private final List<Runnable> completions = new ArrayList<>();

    /** How many more bytes it may read. The size of a read is known only afterwards. */
    long readBytesLeft;

    /** Whether a step or the commit was refused for lack of space or file descriptors. */
    boolean refused;

    /** Until then, running the job again repeats its commit. */
    boolean committed;

    boolean measuresSpace;
    long usableBytes;

    /** Why the store cannot be used any longer; null if it can. */
    Throwable failure;

    LogJob(long readBytesMax) {
        readBytesLeft = readBytesMax;
    }

    /** @param step works on the log, and returns what to do once that is durable */
    void add(Supplier<Runnable> step) {
        steps.add(step);
    }

    int size() {
        return steps.size();
    }

    void run(LogScheduler.Store store, SpaceGauge space) {
        refused = false;
        try {
            for (Supplier<Runnable> step : steps) {
                completions.add(step.get());
            }
            steps.clear();
            commit(store);
            if (measuresSpace) {
                usableBytes = space.usableBytes();
            }
        } catch (RuntimeException | Error e) {
            // Unexpected ones, too: a job that ended silently would look like a disk that hangs.
            failure = e;
        }
    }

    private void commit(LogScheduler.Store store) {
        try {
            store.commit();
            committed = true;
        } catch (DiskFullException | ShortageException e) {
            refused = true;
        }
    }

    void complete() {
        completions.forEach(Runnable::run);
    }
}
