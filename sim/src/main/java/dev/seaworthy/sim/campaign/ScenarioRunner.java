package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunSink;
import org.jetbrains.annotations.ApiStatus;

/**
 * The interface to a simulator in another class loader. Both sides share only this type, {@link ScenarioVerdict} and
 * {@link RunSink}; each has its own copy of the rest of the simulator and of the engine.
 */
@ApiStatus.Internal
public interface ScenarioRunner {
    /**
     * Runs a scenario and returns how it ended. An exception in the run is reported as a verdict.
     *
     * @param json the scenario, as {@link dev.seaworthy.sim.scenario.ScenarioJson} writes it
     * @param listener receives the events of the run; null for none
     * @throws LinkageError if the simulator and the code under test are incompatible, in which case the run says
     *     nothing
     */
    ScenarioVerdict run(String json, RunSink listener);
}
