package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Runs a user's code on a thread of its own, which is abandoned if a call does not return. */
@OutsideTheWorld
final class WatchedRun {
    /** The system property for how long one call may take. */
    private static final String SECONDS = "seaworthy.sim.callSeconds";

    private static final long DEFAULT_SECONDS = 45;

    private WatchedRun() {}

    /**
     * @param work gets what it must call between two steps
     * @throws EndlessRunException with the stack of the call
     */
    static <T> T of(Function<Runnable, T> work) {
        if (StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(it -> it.getMethodName().equals("<clinit>")))) {
            // Another thread would wait for this class to be initialized.
            return work.apply(() -> {});
        }
        AtomicLong steps = new AtomicLong();
        try {
            return new RunWatchdog(TimeUnit.SECONDS.toNanos(Long.getLong(SECONDS, DEFAULT_SECONDS)))
                    .runWhileProgressing(() -> work.apply(steps::incrementAndGet), steps::get);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during a run", e);
        }
    }
}
