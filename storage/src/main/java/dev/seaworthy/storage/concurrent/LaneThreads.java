package dev.seaworthy.storage.concurrent;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * A pool of daemon threads for each kind of job. They are never interrupted, which would close a file in the middle of
 * a write. Thread-safe.
 */
public final class LaneThreads<L extends Enum<L>> {
    private final Map<L, ExecutorService> pools;

    /**
     * Creates the pools, whose threads start on demand.
     *
     * @param names gives the name of the threads for that of a lane, in lower case
     */
    public LaneThreads(Class<L> lanes, ToIntFunction<L> threads, UnaryOperator<String> names) {
        pools = new EnumMap<>(lanes);
        for (L lane : lanes.getEnumConstants()) {
            int count = threads.applyAsInt(lane);
            pools.put(
                    lane,
                    new ThreadPoolExecutor(
                            count,
                            count,
                            0,
                            TimeUnit.SECONDS,
                            new LinkedBlockingQueue<>(),
                            DaemonThreads.factory(names.apply(lane.name().toLowerCase(Locale.ROOT))),
                            new ThreadPoolExecutor.DiscardPolicy()));
        }
    }

    /** Runs a job, unless the pools have been shut down. */
    public void execute(L lane, Runnable job) {
        pools.get(lane).execute(job);
    }

    /** Lets the threads end after the jobs that they have. */
    public void shutdown() {
        pools.values().forEach(ExecutorService::shutdown);
    }

    /** Shuts down, and waits for the threads even if the caller is interrupted. Returns false after the timeout. */
    public boolean close(ToLongFunction<L> timeoutsNanos) {
        shutdown();
        long begunNanos = System.nanoTime();
        boolean interrupted = false;
        for (Map.Entry<L, ExecutorService> lane : pools.entrySet()) {
            ExecutorService pool = lane.getValue();
            long timeoutNanos = timeoutsNanos.applyAsLong(lane.getKey());
            while (!pool.isTerminated() && System.nanoTime() - begunNanos < timeoutNanos) {
                try {
                    var _ = pool.awaitTermination(
                            timeoutNanos - (System.nanoTime() - begunNanos), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return pools.values().stream().allMatch(ExecutorService::isTerminated);
    }
}
