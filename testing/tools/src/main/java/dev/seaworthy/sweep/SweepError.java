package dev.seaworthy.sweep;

import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Violated;
import java.util.Arrays;

/** A step of a sweep has failed. The suppressed exceptions say where its faults have struck. */
final class SweepError extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final String sweep;

    SweepError(SweepStep step, String circumstances, Throwable cause) {
        super(step + " (" + circumstances + ")", cause);
        sweep = step.sweep();
        cause.setStackTrace(Arrays.stream(cause.getStackTrace())
                .dropWhile(frame -> frame.getClassName().equals(Checks.class.getName()))
                .toArray(StackTraceElement[]::new));
    }

    Violated violated() {
        Violated crash = CrashViolation.of(getCause()).violated();
        // The JDK names temporary files at random, and a story must be the same in every run.
        String story = (getMessage() + ": " + crash.story().words()).replaceAll("(-inspect|/probe)\\d+", "$1");
        return new Violated(SweepStep.PROPERTY, sweep + ": " + crash.code(), Sentence.of(story), crash.thrown());
    }
}
