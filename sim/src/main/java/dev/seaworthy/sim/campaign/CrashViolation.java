package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.event.ThrownException;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Reports a run that ended with an exception or a failed assertion as a violation. */
@ApiStatus.Internal
public final class CrashViolation {
    /** The property that every run satisfies unless it throws. */
    public static final String PROPERTY = "Crash";

    /** The package of the code under test. Its frames matter more than those of its callers. */
    private static final String ENGINE = "dev.seaworthy.engine.";

    private static final int FRAMES_MAX = 3;
    private static final int ENGINE_FRAMES_MAX = 6;

    private CrashViolation() {}

    /**
     * The failure as a violation whose story names the innermost stack frames and some further frames of the engine.
     * The virtual time of the failure is not known here; {@code atNanos} is 0.
     */
    public static Violation of(Throwable failure) {
        List<String> frames = new ArrayList<>();
        List<String> ofEngine = new ArrayList<>();
        StackTraceElement[] all = failure.getStackTrace();
        for (int i = 0; i < all.length; i++) {
            if (i < FRAMES_MAX) {
                frames.add(brief(all[i]));
            } else if (ofEngine.size() < ENGINE_FRAMES_MAX
                    && all[i].getClassName().startsWith(ENGINE)) {
                ofEngine.add(brief(all[i]));
            }
        }
        String where = frames.isEmpty() ? "" : " at " + String.join(" < ", frames);
        String further = ofEngine.isEmpty() ? "" : " < .. < " + String.join(" < ", ofEngine);
        String type = failure.getClass().getName();
        String code = all.length == 0 ? type : type + " at " + method(all[0]);
        frames.addAll(ofEngine);
        ThrownException thrown = ThrownException.of(failure, frames);
        Sentence story = Stacks.frameOfUser(failure)
                        .filter(it -> !frames.contains(brief(it)))
                        .isPresent()
                ? Sentence.of(Stacks.describe(failure))
                : Sentence.of(Stacks.oneLine(failure.toString()), where, further);
        return new Violation(new Violated(PROPERTY, code, story, thrown), 0);
    }

    /**
     * Runs a scenario and returns the property it broke, if any. An exception or a failed assertion counts as a
     * violation.
     *
     * @throws LinkageError if the simulator and the code under test are incompatible
     */
    public static Optional<Violation> orViolation(Simulator simulator, Scenario scenario, RunSink listener) {
        return orViolation(() -> simulator.run(scenario, listener));
    }

    /** The same for any way to run a scenario. */
    public static Optional<Violation> orViolation(Supplier<RunResult> run) {
        try {
            return run.get().violation();
        } catch (Throwable failure) {
            if (failure instanceof LinkageError misfit && !(failure instanceof ExceptionInInitializerError)) {
                throw misfit;
            }
            if (failure instanceof IllegalStateException stopped
                    && stopped.getCause() instanceof InterruptedException) {
                throw stopped;
            }
            return Optional.of(of(failure));
        }
    }

    private static String brief(StackTraceElement frame) {
        return method(frame) + ":" + frame.getLineNumber();
    }

    private static String method(StackTraceElement frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }
}
