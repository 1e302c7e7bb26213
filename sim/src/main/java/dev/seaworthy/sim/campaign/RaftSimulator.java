package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.StepSink;
import dev.seaworthy.sim.scenario.GroupScenarioGenerator;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;

/** The simulator of this module, running the engine that this class is linked against. */
public final class RaftSimulator implements Simulator {
    /** One of so many consecutive seeds of the default mixture has hosts. */
    private static final int SEEDS_PER_HOSTS = 20;

    @Override
    public Scenario scenario(long seed, Portfolio portfolio) {
        boolean mixed = portfolio.nodes() == 0
                && portfolio.profile() == null
                && portfolio.recipe() == null
                && portfolio.hazards().areAll();
        boolean hasHosts = mixed && Math.floorMod(seed + 1, SEEDS_PER_HOSTS) == 0;
        return hasHosts
                ? GroupScenarioGenerator.generate(
                        seed, GroupScenarioGenerator.GROUPS_MAX, GroupScenarioGenerator.IN_MIXTURE)
                : ScenarioGenerator.generate(seed, portfolio);
    }

    @Override
    public RunResult run(Scenario scenario, RunSink listener) {
        return run(scenario, listener, null);
    }

    @Override
    public RunResult run(Scenario scenario, RunSink listener, StepSink events) {
        return ScenarioRun.run(scenario, listener, events);
    }
}
