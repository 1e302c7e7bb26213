package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.StepSink;
import dev.seaworthy.sim.scenario.GroupScenarioGenerator;
import dev.seaworthy.sim.scenario.Hazards;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.scenario.ServiceScenarios;
import dev.seaworthy.sim.scenario.ShardScenarios;
import dev.seaworthy.sim.scenario.Variation;
import org.jetbrains.annotations.ApiStatus;

/** The simulator of this module, running the engine that this class is linked against. */
@ApiStatus.Internal
public final class RaftSimulator implements Simulator {
    /**
     * Of so many consecutive seeds of the default mixture, three have hosts, every fifth is a canary run, and three
     * more run a typed service, one of them on hosts. Overlaps replace four of seven canary runs, on hosts, and as many
     * degraded runs, on members.
     */
    private static final int PERIOD = 20;

    private static final Portfolio CANARIES = new Portfolio(0, Profile.CANARY, Hazards.ALL);
    private static final Portfolio OVERLAPS = new Portfolio(0, Profile.OVERLAP, Hazards.ALL);

    @Override
    public Scenario scenario(long seed, Portfolio portfolio) {
        Scenario drawn = draw(seed, portfolio);
        return portfolio.profile() == Profile.CALM ? drawn : Variation.addTo(drawn);
    }

    private static Scenario draw(long seed, Portfolio portfolio) {
        boolean mixed = portfolio.nodes() == 0
                && portfolio.profile() == null
                && portfolio.recipe() == null
                && portfolio.hazards().areAll();
        boolean prefersOverlap = mixed && Math.floorMod(seed, 7) < 4;
        return switch (mixed ? Math.floorMod(seed, PERIOD) : -1) {
            case 9, 13, 19 ->
                GroupScenarioGenerator.generate(
                        seed, GroupScenarioGenerator.GROUPS_MAX, GroupScenarioGenerator.IN_MIXTURE);
            case 8 -> ServiceScenarios.ofMembers(seed);
            case 18 -> ServiceScenarios.ofHosts(seed);
            case 14 -> ShardScenarios.ofBank(seed);
            case 0, 5, 10, 15 ->
                prefersOverlap
                        ? GroupScenarioGenerator.generate(
                                seed, GroupScenarioGenerator.GROUPS_MAX, GroupScenarioGenerator.OVERLAPS_IN_MIXTURE)
                        : ScenarioGenerator.generate(seed, CANARIES);
            default ->
                ScenarioGenerator.generate(
                        seed, prefersOverlap && ScenarioGenerator.isDegraded(seed) ? OVERLAPS : portfolio);
        };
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
