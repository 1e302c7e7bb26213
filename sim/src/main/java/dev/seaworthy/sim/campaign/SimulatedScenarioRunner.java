package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs scenarios in a {@link RaftSimulator}. A {@link java.util.ServiceLoader} provider, so that it can be loaded in
 * any class loader.
 */
@ApiStatus.Internal
public final class SimulatedScenarioRunner implements ScenarioRunner {
    private final Simulator simulator = new RaftSimulator();

    @Override
    public ScenarioVerdict run(String json, RunSink listener) {
        Scenario scenario = ScenarioJson.read(json, "scenario");
        SortedMap<String, Long> faults = new TreeMap<>();
        return CrashViolation.orViolation(() -> {
                    RunResult result = simulator.run(scenario, listener);
                    faults.putAll(result.faults());
                    return result;
                })
                .map(violation -> new ScenarioVerdict(violation.violated(), violation.atNanos(), faults))
                .orElseGet(() -> new ScenarioVerdict(null, 0, faults));
    }
}
