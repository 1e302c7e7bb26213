package dev.seaworthy.junit.jqwik;

import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.story.TracedRun;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.Simulation;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/**
 * Scenarios for jqwik properties. Each is generated from a seed that jqwik draws. Shrinking removes faults, actions,
 * operations, nodes and noise, and rounds numbers, like the simulator's own shrinker. Stateless and thread-safe.
 */
public final class Scenarios {
    private static final long SEEDS = 1L << 40;

    private Scenarios() {}

    /**
     * Scenarios of the simulator's default portfolio. Shrinking does not remove single operations from their workload.
     */
    public static Arbitrary<Scenario> any() {
        return of(seed -> ScenarioGenerator.generate(seed, 0), UnaryOperator.identity());
    }

    /**
     * Scenarios of a simulation. Before a scenario is shrunk, it is run once to list its operations explicitly, so that
     * they can be removed one by one. The explicit scenario describes the same run.
     */
    public static Arbitrary<Scenario> of(Simulation simulation) {
        return of(simulation::scenario, scenario -> spelledOut(simulation, scenario));
    }

    /** Scenarios of a simulation of many groups. */
    public static Arbitrary<Scenario> of(GroupSimulation simulation) {
        return of(simulation::scenario, UnaryOperator.identity());
    }

    private static Arbitrary<Scenario> of(LongFunction<Scenario> ofSeed, UnaryOperator<Scenario> beforeShrinking) {
        return Arbitraries.fromGenerator(random ->
                new ShrinkableScenario(ofSeed.apply(1 + Math.floorMod(random.nextLong(), SEEDS)), beforeShrinking));
    }

    private static Scenario spelledOut(Simulation simulation, Scenario scenario) {
        if (scenario.operations() != null) {
            return scenario;
        }
        TracedRun run = TracedRun.of(simulation.runs(), scenario);
        return scenario.doing(run.operations(scenario));
    }
}
