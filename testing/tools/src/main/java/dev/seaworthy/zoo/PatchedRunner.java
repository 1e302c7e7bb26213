package dev.seaworthy.zoo;

import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.campaign.ScenarioRunner;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Runs scenarios and sweeps in a simulator that is linked against broken code. For any number of threads. */
public final class PatchedRunner implements Runs {

    private final PatchedClassLoader loader;
    private final ScenarioRunner broken;

    /** A simulator around this build. */
    public PatchedRunner(PatchedBuild build) {
        this(build.classes());
    }

    /** A simulator in which these class files, by binary name, replace the originals. */
    public PatchedRunner(Map<String, byte[]> classes) {
        this(new PatchedClassLoader(classes, Sweeps.PACKAGES));
    }

    /** The simulator of this loader. For sweeps, it must define {@link Sweeps#PACKAGES}. */
    public PatchedRunner(PatchedClassLoader loader) {

        this.loader = loader;
        broken = loader.runner();
    }

    @Override
    public Optional<Violation> run(Scenario scenario, RunSink listener) {
        return violationOf(verdict(scenario, listener));
    }

    /** Like {@link #run}, but also reports the faults that were injected. */
    public ScenarioVerdict verdict(Scenario scenario, RunSink listener) {
        return broken.run(ScenarioJson.write(scenario), listener);
    }

    /** Runs a step of a sweep, as {@link Sweeps#apply} does. */
    @SuppressWarnings("unchecked") // a class literal has no type arguments
    public ScenarioVerdict verdict(SweepStep step, Consumer<Throwable> onFailure) {
        BiFunction<String, Consumer<Throwable>, ScenarioVerdict> sweeps =
                loader.instanceOf(Sweeps.class, BiFunction.class);
        return sweeps.apply(step.toString(), onFailure);
    }

    /** The failure of a step of a sweep, if it fails. */
    public Optional<Violation> run(SweepStep step) {
        return violationOf(verdict(step, failure -> {}));
    }

    /** The violation of a verdict, if it has one. */
    public static Optional<Violation> violationOf(ScenarioVerdict verdict) {
        return verdict.isClean() ? Optional.empty() : Optional.of(new Violation(verdict.violated(), verdict.atNanos()));
    }
}
