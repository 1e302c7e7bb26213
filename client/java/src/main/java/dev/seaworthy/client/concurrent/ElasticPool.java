package dev.seaworthy.client.concurrent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A pool of a few daemon threads that starts more while tasks block, so that those delay other tasks only briefly. A
 * thread per waiting task would do that too, but a burst of short tasks would start thousands. Threads are never
 * interrupted. Thread-safe.
 */
public final class ElasticPool implements Executor {
    /** As many as a {@link java.util.concurrent.ForkJoinPool} starts for callbacks that wait for other futures. */
    private static final int CALLBACK_THREADS_MAX = 32_767;

    private static final Duration CALLBACK_BLOCKED = Duration.ofMillis(10);
    private static final long IDLE_SECONDS = 60;

    private final int threads;
    private final long blockedNanos;
    private final ScheduledExecutorService monitor;
    private final ThreadPoolExecutor pool;
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /** Counts the running tasks that began after the last check. */
    private volatile AtomicInteger recent = new AtomicInteger();

    /**
     * Creates a pool whose threads start on demand.
     *
     * @param threads how many it needs while no task blocks
     * @param blockedAfter for how long a task may run without counting as blocked
     */
    public ElasticPool(String name, int threads, int threadsMax, Duration blockedAfter) {
        this.threads = threads;
        blockedNanos = blockedAfter.toNanos();
        monitor = new ScheduledThreadPoolExecutor(1, daemons(name + "-monitor"));
        pool =
                new ThreadPoolExecutor(
                        threads,
                        Math.max(threads, threadsMax),
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        daemons(name)) {
                    @Override
                    protected void terminated() {
                        monitor.shutdownNow();
                    }
                };
        pool.allowCoreThreadTimeOut(true);
    }

    /** Returns a pool on which a client completes its futures. */
    public static ElasticPool forCallbacks() {
        return new ElasticPool(
                "seaworthy-callbacks",
                Runtime.getRuntime().availableProcessors(),
                CALLBACK_THREADS_MAX,
                CALLBACK_BLOCKED);
    }

    /** Returns a factory of daemon threads with this name. */
    public static ThreadFactory daemons(String name) {
        return work -> {
            Thread daemon = new Thread(work, name);
            daemon.setDaemon(true);
            return daemon;
        };
    }

    /** @throws RejectedExecutionException after {@link #shutdown} */
    @Override
    public void execute(Runnable task) {
        pool.execute(() -> {
            AtomicInteger begun = recent;
            begun.incrementAndGet();
            try {
                task.run();
            } finally {
                begun.decrementAndGet();
            }
        });
        scheduleCheck();
    }

    /** Like {@link #execute}, but drops the task after {@link #shutdown}. */
    public void executeUnlessShutDown(Runnable task) {
        try {
            execute(task);
        } catch (RejectedExecutionException closed) {
            // Its owner has ended, and nothing waits for the task.
        }
    }

    private void scheduleCheck() {
        if (!isCheckScheduled.get() && !pool.getQueue().isEmpty() && !isCheckScheduled.getAndSet(true)) {
            try {
                ScheduledFuture<?> _ = monitor.schedule(this::check, blockedNanos, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException terminated) {
                // The last task has ended meanwhile.
            }
        }
    }

    private void check() {
        int blocked = Math.max(0, pool.getActiveCount() - recent.get());
        recent = new AtomicInteger();
        // The next tasks may block too. With a spare thread for each, the wait grows only with their logarithm.
        pool.setCorePoolSize(Math.min(pool.getMaximumPoolSize(), threads + 2 * blocked));
        isCheckScheduled.set(false);
        scheduleCheck();
    }

    /** Lets the threads end after the tasks that the pool has accepted. */
    public void shutdown() {
        pool.shutdown();
    }

    /** Waits until they have ended, and returns whether they have. An interrupt does not end the wait, and is kept. */
    public boolean awaitTermination(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean interrupted = false;
        while (!pool.isTerminated() && deadline - System.nanoTime() > 0) {
            try {
                pool.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return pool.isTerminated();
    }
}
