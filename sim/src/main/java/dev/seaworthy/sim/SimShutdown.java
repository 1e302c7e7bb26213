package dev.seaworthy.sim;

import dev.seaworthy.engine.host.ShutdownSequence;

/** Runs production's {@link ShutdownSequence} in virtual time. Not thread safe. */
public final class SimShutdown {
    /** The process that stops. */
    public interface Target {
        long now();

        /** Runs a task after a delay, unless the process has ended. */
        void after(long nanos, Runnable task);

        /** Begins a phase. May call back at once, later or never. */
        void perform(ShutdownSequence.Phase phase, Runnable done);
    }

    private final Target target;
    private final ShutdownSequence sequence;

    private SimShutdown(Target target, ShutdownSequence sequence) {
        this.target = target;
        this.sequence = sequence;
    }

    /** Begins a shutdown in which each phase has so much time. */
    public static void begin(Target target, long phaseNanos) {
        new SimShutdown(target, new ShutdownSequence(target.now(), phaseNanos, 2 * phaseNanos)).perform();
    }

    private void perform() {
        ShutdownSequence.Phase phase = sequence.phase();
        Runnable end = () -> {
            if (sequence.advance(phase, target.now())) {
                perform();
            }
        };
        if (sequence.deadlineNanos() != Long.MAX_VALUE) {
            target.after(sequence.deadlineNanos() - target.now(), end);
        }
        target.perform(phase, () -> target.after(0, end));
    }
}
