package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.scenario.Scenario;
import java.util.Optional;

/** What a test framework needs of a simulation, in one group or in many. Immutable. See {@link Simulation}. */
public sealed interface SeededSimulation permits Simulation, GroupSimulation {
    /** Sets the range of seeds, both inclusive. */
    SeededSimulation seeds(long from, long to);

    /** Runs all seeds and blocks until they are done. */
    SimulationResult run();

    /** The scenario of a seed. */
    Scenario scenario(long seed);

    /** Runs a scenario, such as a saved one. Empty if every property holds. */
    Optional<Failure> replay(Scenario scenario);

    /** Shrinks a failure with at most so many runs. */
    Failure shrink(Failure failure, long triesMax);

    /** Renders a failure as an HTML page, which shows the command that runs it again. */
    String report(Failure failure, String command);
}
