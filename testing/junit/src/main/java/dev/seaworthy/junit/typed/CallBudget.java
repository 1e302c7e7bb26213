package dev.seaworthy.junit.typed;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a user's code on a thread of its own, and abandons it when a call has used too much. Java cannot stop a thread,
 * so the JVM must end after that. It counts the thread's own time and allocations, so other work on the machine does
 * not matter. For a single use.
 */
final class CallBudget {
    static final String LIMITS = "1 s or 64 MiB";

    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final long BYTES_MAX = 64 << 20;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A call that sleeps uses no processor time. */
    private static final long POLLS_MAX = TimeUnit.SECONDS.toNanos(5) / POLL_NANOS;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** An error, so that it passes the handlers for the exceptions of the rules. */
    private static final class ExceededError extends Error {
        private static final long serialVersionUID = 1;
    }

    private record Usage(long nanos, long bytes) {
        static Usage of(Thread thread) {
            long id = thread.threadId();
            return new Usage(THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(id) : 0, allocatedBytes(id));
        }

        /** Not every JVM counts them. Without the count, only the other limits apply. */
        private static long allocatedBytes(long threadId) {
            try {
                return (long) Class.forName("com.sun.management.ThreadMXBean")
                        .getMethod("getThreadAllocatedBytes", long.class)
                        .invoke(THREADS, threadId);
            } catch (ReflectiveOperationException | IllegalArgumentException unsupported) {
                return 0;
            }
        }
    }

    /** When the current call began; null between calls. */
    private Usage start;

    private long polls;
    private boolean isExceeded;

    /** Runs work that makes its calls through {@link #measure}, and returns whether all were within the budget. */
    boolean run(Callable<?> work) throws InterruptedException, ExecutionException {
        FutureTask<?> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "extreme-arguments");
        thread.setDaemon(true);
        thread.start();
        while (!poll(thread)) {
            try {
                task.get(POLL_NANOS, TimeUnit.NANOSECONDS);
                return true;
            } catch (TimeoutException stillRunning) {
                // The next poll decides.
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ExceededError)) {
                    throw e;
                }
            }
        }
        return false;
    }

    /** Makes one call of the work. If it exceeds the budget, the work does not continue. */
    <T> T measure(Callable<T> call) throws Exception {
        begin();
        boolean isOutOfMemory = false;
        try {
            return call.call();
        } catch (OutOfMemoryError e) {
            isOutOfMemory = true;
            throw e;
        } finally {
            end(isOutOfMemory);
        }
    }

    private synchronized void begin() {
        start = Usage.of(Thread.currentThread());
        polls = 0;
    }

    private synchronized void end(boolean isOutOfMemory) {
        isExceeded |= isOutOfMemory || poll(Thread.currentThread());
        start = null;
        if (isExceeded) {
            throw new ExceededError();
        }
    }

    private synchronized boolean poll(Thread thread) {
        if (start != null) {
            Usage now = Usage.of(thread);
            isExceeded |=
                    now.nanos - start.nanos > NANOS_MAX || now.bytes - start.bytes > BYTES_MAX || ++polls > POLLS_MAX;
        }
        return isExceeded;
    }
}
