package dev.seaworthy.node.runtime;

import dev.seaworthy.engine.core.HaltCode;
import io.netty.util.concurrent.EventExecutor;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a replica, or a host of many, on one thread: passes it the waiting inputs whenever there are any, and runs it
 * then and when its deadline expires. The loop ends when it is stopped, when the replica halts, or on an unexpected
 * exception, which counts as a halt.
 *
 * <p>A thread that waits from the start carries out the end. It could not be created if memory or threads have run out,
 * which is one of the reasons for an end.
 *
 * <p>The thread is the transport's event loop. Otherwise, every frame would be handed from one thread to another on its
 * way to and from the replica, which takes longer than processing it.
 */
public final class MainLoop<T> {
    /** What a loop runs: one replica, or a host of many. Times are nanoseconds on the loop's clock. */
    public interface Driver<T> {
        /** What the inputs are passed to. */
        T target();

        /** Returns by how much the clock is to jump ahead. */
        long start(LongSupplier clock);

        /** Runs the target, which has been given the inputs. */
        void run(long now);

        /** The latest time for the next run; {@link Long#MAX_VALUE} for never. */
        long nextDeadlineNanos();

        /** The budget of its runs. */
        ApplyTimeSlice turns();

        /** Whether the loop is to end. */
        boolean hasHalted();

        /** Records that the loop has thrown. Called on the thread of the last action. */
        void recordHalt(HaltCode code, String evidence);
    }

    /**
     * The parts of a loop.
     *
     * @param name the name of the thread that runs the last action
     * @param thread runs the driver
     */
    public record Parts<T>(
            String name, EventExecutor thread, Driver<T> driver, Inbox<T> inbox, CallbackExecutor callbacks) {}

    private static final Logger LOG = LoggerFactory.getLogger(MainLoop.class);

    /**
     * How many inputs are handled before the network gets its turn. Even during a burst of requests a leader must
     * exchange messages with its followers.
     */
    private static final int INPUTS_PER_TURN = 256;

    /** After a turn this long, the sockets are served before the next one. */
    private static final long LONG_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long queries wait while too many answers have not been taken. */
    private static final long FULL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long an end waits for memory. */
    private static final long MEMORY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Driver<T> driver;
    private final Inbox<T> inbox;
    private final CallbackExecutor callbacks;
    private final EventExecutor thread;
    private final Runnable thawed;
    private final Thread ending;
    private final Semaphore begins = new Semaphore(0);
    private final Semaphore ended = new Semaphore(0);

    private volatile boolean stopping;
    /** What ended the loop; null if nothing was thrown. */
    private volatile Throwable thrown;

    private volatile boolean neverStarted;

    // Used only by the loop's thread.
    private List<Consumer<T>> inputs = new ArrayList<>();
    private long bootNanos = System.nanoTime();
    private int handled;
    private Future<?> timer;
    private long timerNanos;
    private boolean yielding;
    private boolean over;

    /**
     * Creates a loop that has not started.
     *
     * @param thawed called when the inbox has capacity for frames again
     * @param atEnd called as the last action, however the loop ends, on a separate thread, because it also ends the
     *     network's thread. Called again if it throws an {@link OutOfMemoryError}
     */
    public MainLoop(Parts<T> parts, Runnable thawed, Runnable atEnd) {
        this.driver = parts.driver();
        this.inbox = parts.inbox();
        this.callbacks = parts.callbacks();
        this.thread = parts.thread();
        this.thawed = thawed;
        ending = new Thread(() -> end(atEnd), parts.name());
    }

    /** Starts the driver, and runs it from then on. */
    public void start() {
        ending.start();
        try {
            thread.execute(() -> runGuarded(this::startDriver));
            inbox.onArrival(this::wake);
        } catch (RuntimeException | Error e) {
            neverStarted = true;
            begins.release();
            throw e;
        }
    }

    private void startDriver() {
        long skippedNanos = driver.start(this::now);
        bootNanos -= skippedNanos;
    }

    /** Waits until the loop is over, and does everything that is left to do. */
    private void end(Runnable atEnd) {
        begins.acquireUninterruptibly();
        if (neverStarted) {
            return;
        }
        try {
            boolean done = false;
            while (!done) {
                try {
                    reportFailure();
                    atEnd.run();
                    done = true;
                } catch (OutOfMemoryError e) {
                    // Others wait for this end, so it waits until they have released some memory.
                    LockSupport.parkNanos(MEMORY_PAUSE_NANOS);
                }
            }
        } finally {
            ended.release();
        }
    }

    private void reportFailure() {
        if (thrown == null) {
            return;
        }
        try {
            driver.recordHalt(HaltCode.INVARIANT_BROKEN, "the loop threw " + stackTrace(thrown));
        } catch (RuntimeException e) {
            // The log is out of order, perhaps the reason for this end. The halt has been recorded.
        }
    }

    /** Ends the loop between two rounds; does not wait. */
    public void stop() {
        stopping = true;
        wake();
    }

    /** Waits until the loop and its last action have ended, even if the calling thread is interrupted. */
    public void join() {
        ended.acquireUninterruptibly();
        // For the next thread that waits.
        ended.release();
    }

    boolean isCurrentThread() {
        return thread.inEventLoop() || Thread.currentThread().equals(ending);
    }

    private void wake() {
        try {
            thread.execute(this::runOnce);
        } catch (RejectedExecutionException e) {
            LOG.debug("the loop has ended", e);
        }
    }

    private void runOnce() {
        if (!over && !yielding) {
            runGuarded(() -> {
                if (!stopping) {
                    handleInputs();
                }
            });
        }
    }

    private void handleInputs() {
        long begun = now();
        boolean takes = inputs.isEmpty();
        if (takes) {
            inputs = inbox.drain(inputs, thawed);
        }
        int end = Math.min(inputs.size(), handled + INPUTS_PER_TURN);
        while (handled < end) {
            inputs.get(handled++).accept(driver.target());
        }
        driver.run(now());
        if (handled < inputs.size() || !takes) {
            // The inbox calls only once until it is emptied, and that call may have come while the loop yielded.
            wake();
        }
        if (handled == inputs.size()) {
            inputs.clear();
            handled = 0;
        }
        if (now() - begun > LONG_TURN_NANOS) {
            yieldToNetwork();
        }
    }

    /** Netty runs up to 64 tasks before it looks at the clock, but a timer only after it has served the sockets. */
    private void yieldToNetwork() {
        yielding = true;
        Future<?> _ = thread.schedule(
                () -> {
                    yielding = false;
                    runOnce();
                },
                0,
                TimeUnit.NANOSECONDS);
    }

    /**
     * Runs one round. Anything thrown ends the loop; otherwise the loop continues unless it was stopped or the replica
     * halted.
     */
    private void runGuarded(Runnable round) {
        // Reset only on success: a replica interrupted by an exception is never called again.
        over = true;
        try {
            round.run();
            callbacks.flush();
            if (!stopping && !driver.hasHalted()) {
                setTimer();
                over = false;
            }
        } catch (Exception | Error e) {
            // There may be no memory to do more about it here.
            thrown = e;
        }
        if (over) {
            begins.release();
        }
    }

    /**
     * Keeps a timer that expires no later than the deadline: the replica may be called early, and the next round sets
     * another timer.
     */
    private void setTimer() {
        long deadline = driver.nextDeadlineNanos();
        if (driver.turns().isFull()) {
            // Queries are due, but have to wait.
            deadline = Math.max(deadline, now() + FULL_NANOS);
        }
        if (deadline == Long.MAX_VALUE || timer != null && timerNanos <= deadline) {
            return;
        }
        if (timer != null) {
            timer.cancel(false);
        }
        timerNanos = deadline;
        timer = thread.schedule(
                () -> {
                    timer = null;
                    runOnce();
                },
                Math.max(0, deadline - now()),
                TimeUnit.NANOSECONDS);
    }

    private long now() {
        return System.nanoTime() - bootNanos;
    }

    private static String stackTrace(Throwable thrown) {
        try {
            StringWriter text = new StringWriter();
            thrown.printStackTrace(new PrintWriter(text));
            return text.toString();
        } catch (RuntimeException | Error e) {
            return thrown.getClass().getName();
        }
    }
}
