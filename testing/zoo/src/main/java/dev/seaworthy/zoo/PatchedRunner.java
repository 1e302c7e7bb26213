package dev.seaworthy.zoo;

import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.campaign.ScenarioRunner;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.util.Map;
import java.util.Optional;

/** Runs scenarios in a simulator that is linked against broken code. For any number of threads. */
public final class PatchedRunner implements Runs {

    private final ScenarioRunner broken;

    /** A simulator around this build. */
    public PatchedRunner(PatchedBuild build) {
        this(build.classes());
    }

    /** A simulator in which these class files, by binary name, replace the originals. */
    public PatchedRunner(Map<String, byte[]> classes) {
        this(new PatchedClassLoader(classes));
    }

    /** The simulator of this loader. */
    public PatchedRunner(PatchedClassLoader loader) {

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

    /** The violation of a verdict, if it has one. */
    public static Optional<Violation> violationOf(ScenarioVerdict verdict) {
        return verdict.isClean() ? Optional.empty() : Optional.of(new Violation(verdict.violated(), verdict.atNanos()));
    }
}
