package dev.seaworthy.node.runtime;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs users' callbacks outside the loop's thread, one at a time, in the order of the events. A callback that blocks
 * delays the callbacks after it, never the replica. All callbacks run, even if the executor is shut down.
 */
public final class CallbackExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackExecutor.class);

    /** How many callbacks run before other work of a shared thread gets its turn. */
    private static final int CALLBACKS_PER_TURN = 64;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The current owner of the pending callbacks. */
    private enum Holder {
        NOBODY,
        /** The executor, which has not begun with them. */
        EXECUTOR,
        /** A thread that is running them. */
        THREAD
    }

    private final Executor executor;
    /** Linked, because an array that cannot grow for lack of memory would lose callbacks. */
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    private Holder holder = Holder.NOBODY;
    private boolean finishing;

    /** Runs callbacks on this executor, which may have many threads. */
    public CallbackExecutor(Executor executor) {
        this.executor = executor;
    }

    /** Queues a callback, which runs once {@link #flush} has been called. */
    public void add(Runnable callback) {
        waiting.add(callback);
    }

    /** Hands the waiting callbacks to the executor, unless it has them already. */
    public void flush() {
        boolean late;
        synchronized (this) {
            boolean held = holder == Holder.THREAD || holder == Holder.EXECUTOR && !hasExecutorEnded();
            if (held || waiting.isEmpty()) {
                return;
            }
            holder = Holder.EXECUTOR;
            late = finishing;
        }
        if (late) {
            // The replica has ended, so this is a user's thread.
            runPending();
            return;
        }
        try {
            executor.execute(this::runPending);
        } catch (RejectedExecutionException e) {
            startThread(e);
        } catch (RuntimeException | Error e) {
            takeBack(Holder.NOBODY);
            throw e;
        }
    }

    /** Futures must be completed all the same, and not on the loop's thread. */
    private void startThread(RejectedExecutionException refusal) {
        Thread instead = DaemonThreads.daemon("seaworthy-callbacks", this::runPending);
        try {
            instead.start();
        } catch (Error e) {
            takeBack(Holder.NOBODY);
            throw e;
        }
        LOG.warn("the callback executor rejected a task; running it on a fallback thread", refusal);
    }

    /** An executor that was shut down may have dropped them. */
    private boolean hasExecutorEnded() {
        return executor instanceof ExecutorService service && service.isTerminated();
    }

    /**
     * Called when the replica has ended, and again if that fails: returns when all callbacks have run or are being run.
     * The calling thread runs them if the executor does not begin with them, because it has been shut down or is busy.
     */
    public void finish() {
        try {
            flush();
            awaitExecutor();
        } catch (RuntimeException e) {
            LOG.debug("the callback executor failed", e);
        } catch (InterruptedException e) {
            // An interrupt during shutdown means that the caller does not want to wait.
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            finishing = true;
        }
        // Runs the callbacks that the executor has not started, then those that have no owner.
        runPending();
        flush();
    }

    private synchronized void awaitExecutor() throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        long left = TIMEOUT_NANOS;
        while (holder == Holder.EXECUTOR && left > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = deadline - System.nanoTime();
        }
    }

    /** Runs the waiting callbacks, unless another thread has begun with them. */
    private void runPending() {
        synchronized (this) {
            if (holder != Holder.EXECUTOR) {
                return;
            }
            holder = Holder.THREAD;
            notifyAll();
        }
        do {
            for (int i = 0; i < CALLBACKS_PER_TURN; i++) {
                Runnable next;
                synchronized (this) {
                    next = waiting.poll();
                    if (next == null) {
                        holder = Holder.NOBODY;
                        return;
                    }
                }
                run(next);
            }
        } while (!isContinuedLater());
    }

    private static void run(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException | Error e) {
            try {
                LOG.error("a callback threw", e);
            } catch (RuntimeException | Error loggingFailure) {
                // The log is out of order, or there is no memory. The callbacks behind this one must run.
            }
        }
    }

    /**
     * Lets an event loop serve its connections before it continues with the callbacks. It would run another task before
     * that, but not a timer, however short.
     */
    private boolean isContinuedLater() {
        synchronized (this) {
            if (finishing || !(executor instanceof ScheduledExecutorService)) {
                return false;
            }
            holder = Holder.EXECUTOR;
        }
        try {
            ScheduledFuture<?> _ =
                    ((ScheduledExecutorService) executor).schedule(this::runPending, 0, TimeUnit.NANOSECONDS);
            return true;
        } catch (RuntimeException | Error e) {
            // It has been shut down, or there is no memory.
            return !takeBack(Holder.THREAD);
        }
    }

    /** @return false if another thread has begun with the callbacks in the meantime */
    private synchronized boolean takeBack(Holder next) {
        if (holder != Holder.EXECUTOR) {
            return false;
        }
        holder = next;
        return true;
    }
}
