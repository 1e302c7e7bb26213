package dev.seaworthy.storage.thread;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import dev.seaworthy.storage.concurrent.LaneThreads;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Runs the schedulers of a member on threads. Each call, completion and deadline takes one lock, and ends with a flush,
 * so the next write starts without waiting for the replica's thread. Thread-safe.
 */
final class SchedulerThreads implements StorageWorkers {
    /** How long closing waits for a job after a failure, when a write may never end. */
    private static final long FAILED_CLOSE_NANOS = 1_000_000_000L;

    private final LaneThreads<Lane> lanes = new LaneThreads<>(Lane.class, lane -> 1, lane -> "storage-" + lane);
    private final Thread timer = DaemonThreads.daemon("storage-timer", this::runTimer);
    private final long originNanos = System.nanoTime();
    private final LongConsumer advance;
    private final LongUnaryOperator flush;
    private final Consumer<Throwable> onFailure;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // Guarded by the lock.
    private long wakeNanos;
    private int jobs;

    private volatile boolean closing;
    private volatile boolean stopped;

    /**
     * @param advance gets the time before each task
     * @param flush gets it afterwards, and returns the next deadline
     */
    SchedulerThreads(LongConsumer advance, LongUnaryOperator flush, Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        this.advance = advance;
        this.flush = flush;
    }

    void start() {
        run(() -> {});
        timer.start();
    }

    /** Runs a request, unless closing has begun or the storage has failed. */
    void request(Runnable task) {
        if (!closing) {
            run(task);
        }
    }

    private void run(Runnable task) {
        lock.lock();
        try {
            if (stopped) {
                return;
            }
            long nowNanos = System.nanoTime() - originNanos;
            advance.accept(nowNanos);
            task.run();
            long deadlineNanos = stopped ? Long.MAX_VALUE : flush.applyAsLong(nowNanos);
            if (deadlineNanos < wakeNanos || closing) {
                wakeNanos = deadlineNanos;
                changed.signal();
            }
        } catch (RuntimeException | Error e) {
            // A scheduler that stopped halfway would look like a disk that hangs.
            onFailure.accept(e);
        } finally {
            lock.unlock();
        }
    }

    <T> T get(Supplier<T> state) {
        lock.lock();
        try {
            return state.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void submit(Lane lane, Runnable work, Runnable done) {
        jobs++;
        lanes.execute(lane, () -> {
            if (!stopped) {
                work.run();
                run(() -> {
                    jobs--;
                    done.run();
                });
            }
        });
    }

    private void runTimer() {
        lock.lock();
        try {
            while (!stopped && !(closing && jobs == 0)) {
                long leftNanos = wakeNanos - (System.nanoTime() - originNanos);
                if (leftNanos > 0) {
                    try {
                        var _ = changed.awaitNanos(leftNanos);
                    } catch (InterruptedException e) {
                        // This thread ends only with the storage.
                    }
                } else {
                    wakeNanos = Long.MAX_VALUE;
                    run(() -> {});
                }
            }
            stop();
        } finally {
            lock.unlock();
        }
    }

    /** Runs nothing more. Called with the lock held. */
    void stop() {
        stopped = true;
        lanes.shutdown();
        changed.signal();
    }

    boolean isStopped() {
        return stopped;
    }

    boolean isClosing() {
        return closing;
    }

    /** Runs a last request. */
    void beginClosing(Runnable last) {
        run(() -> {
            closing = true;
            last.run();
        });
    }

    /** Waits until no job is left. Returns false if the disk does not respond in time. */
    boolean awaitClosed(long patienceNanos) {
        if (!DaemonThreads.join(timer, () -> patienceNanos)) {
            return false;
        }
        boolean failed = get(() -> jobs) > 0;
        return lanes.close(lane -> failed && (lane == Lane.LOG || lane == Lane.CHECK)
                ? Math.min(patienceNanos, FAILED_CLOSE_NANOS)
                : patienceNanos);
    }
}
