package dev.seaworthy.sim.campaign;

import java.util.function.Consumer;

/** The interface to the multi-group simulator, which may be in another class loader like a {@link ScenarioRunner}. */
public interface GroupRunner {
    /**
     * Runs a seed. An exception in the run is reported as a verdict.
     *
     * @param timeline receives the lines of the timeline; null for none
     */
    ScenarioVerdict verdict(long seed, Consumer<String> timeline);

    /** Reduces the failure of a seed, and describes it in several lines. Empty if the seed does not fail. */
    String explain(long seed);
}
