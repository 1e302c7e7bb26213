package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.kernel.OutsideTheWorld;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * A timeout for runs that never end: broken code may loop forever within one event, where no event limit stops it. A
 * thread cannot be stopped from outside, so each run gets its own, which is abandoned if necessary and does not keep
 * the process alive. In a JVM with a debugger, there is no timeout. Thread safe.
 *
 * @param nanosMax how long a run may take, in nanoseconds of real time during which the process is not suspended
 */
@OutsideTheWorld
@ApiStatus.Internal
public record RunWatchdog(long nanosMax) {
    /**
     * Far more than any run needs that ends by itself, even on a busy machine: whether a seed breaks a property must
     * not depend on the machine.
     */
    public static final RunWatchdog DEFAULT = new RunWatchdog(TimeUnit.MINUTES.toNanos(2));

    /** The time is waited for in parts, so that a suspension of any length uses up only one of them. */
    private static final int PARTS = 120;

    /**
     * Executes a run and returns its result. Whatever the run throws is thrown here.
     *
     * @throws EndlessRunException if the run takes too long; its stack trace is that of the run
     * @throws InterruptedException if the calling thread is interrupted; the run is then left behind
     */
    public <T> T run(Supplier<T> run) throws InterruptedException {
        return run(run, () -> 0, "the run did not end");
    }

    /** The same, but the time begins again whenever a counter changes, which any thread must be able to read. */
    public <T> T runWhileProgressing(Supplier<T> run, LongSupplier progress) throws InterruptedException {
        return run(run, progress, "a call did not return");
    }

    private <T> T run(Supplier<T> run, LongSupplier progress, String failed) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(run::get);
        Thread thread = new Thread(task, "run");
        thread.setDaemon(true);
        thread.start();
        long seen = 0;
        for (int part = 1; ; part++) {
            try {
                return task.get(nanosMax / PARTS, TimeUnit.NANOSECONDS);
            } catch (ExecutionException failure) {
                throw RunWatchdog.<RuntimeException>asItIs(failure.getCause());
            } catch (TimeoutException late) {
                if (seen != progress.getAsLong()) {
                    seen = progress.getAsLong();
                    part = 0;
                } else if (part == PARTS && !hasDebugger()) {
                    throw new EndlessRunException(failed, nanosMax, thread.getStackTrace());
                }
            }
        }
    }

    /** A debugger may suspend the run's thread alone. */
    private static boolean hasDebugger() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(it -> it.startsWith("-agentlib:jdwp") || it.startsWith("-Xrunjdwp"));
    }

    /** The compiler takes the failure for an unchecked one, so that it can be thrown without a wrapper. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T extends Throwable> T asItIs(Throwable failure) throws T {
        throw (T) failure;
    }
}
