package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.StepSink;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import org.jetbrains.annotations.ApiStatus;

/** Draws scenarios from seeds and runs them. Thread safe, because runs share no state. */
@ApiStatus.Internal
public interface Simulator {
    /** The scenario of a seed in a portfolio. */
    Scenario scenario(long seed, Portfolio portfolio);

    /**
     * The scenario of a seed in the mixture of profiles.
     *
     * @param nodes the number of machines, including spares; 0 lets the seed decide
     */
    default Scenario scenario(long seed, int nodes) {
        return scenario(seed, Portfolio.ofNodes(nodes));
    }

    /**
     * Runs a scenario to its end. The same scenario always gives the same result.
     *
     * @param listener receives the events of the run; null for none
     */
    RunResult run(Scenario scenario, RunSink listener);

    /**
     * Runs a scenario to its end and reports every event. The result is that of {@link #run(Scenario, RunSink)}.
     *
     * @param listener receives the events of the run; null for none
     * @param events receives every event, after the timeline lines that the event produced
     */
    default RunResult run(Scenario scenario, RunSink listener, StepSink events) {
        return run(scenario, listener);
    }
}
