package dev.seaworthy.cli.zoo;

import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.scenario.Hazards;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.zoo.PatchableSimulator;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.PatchedRunner;
import dev.seaworthy.zoo.Reproducer;
import dev.seaworthy.zoo.SteeredScenarios;
import dev.seaworthy.zoo.ZooCorpus;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import dev.seaworthy.zoo.ZooResult;
import dev.seaworthy.zoo.ZooRow;
import dev.seaworthy.zoo.ZooSearch;
import dev.seaworthy.zoo.ZooShrink;
import java.util.Optional;

/** Searches seeds for a bug in each way that was requested, then shrinks and records what it has found. Thread safe. */
final class BugSearch {
    /** Faults at times that know nothing of the protocol: what a hunt at moments of the protocol is compared with. */
    private static final Portfolio RANDOM = new Portfolio(0, Profile.EVERYTHING, Hazards.ALL);

    private final Options options;
    private final ZooSearch inPortfolio;
    private final ZooSearch inGroups;
    private final ZooSearch atRandom;
    private final ZooSearch steered;

    /**
     * @param shrinkTriesMax 0 for no shrinking, which requires that there is no output
     * @param output where to record; null for nowhere
     * @param keepsProperty whether a new recording must violate the same property as the one that it replaces.
     *     Otherwise, another oracle could hide that this one no longer works.
     */
    record Options(
            long from,
            ZooSearch.Budget budget,
            boolean random,
            boolean steer,
            long shrinkTriesMax,
            ZooCorpus output,
            boolean keepsProperty) {}

    BugSearch(Options options) {
        this.options = options;
        Simulator good = new RaftSimulator();
        Runs judge = (scenario, trace) -> CrashViolation.orViolation(good, scenario, trace);
        long from = options.from();
        ZooSearch.Budget budget = options.budget();
        ZooSearch.Budget seedsOnly = new ZooSearch.Budget(budget.seedsMax(), budget.cpuNanosMax(), false);
        inPortfolio = new ZooSearch(nth -> good.scenario(from + nth - 1, Portfolio.DEFAULT), judge, budget);
        inGroups = new ZooSearch(nth -> good.scenario(from + nth - 1, Portfolio.GROUPS), judge, budget);
        atRandom = new ZooSearch(nth -> good.scenario(from + nth - 1, RANDOM), judge, seedsOnly);
        steered = new ZooSearch(new SteeredScenarios(from)::get, judge, seedsOnly);
    }

    ZooRow run(PatchedBuild build, PatchableSimulator simulator) throws ZooPatchException {
        ZooPatch patch = build.patch();
        Optional<Reproducer> previous =
                options.keepsProperty() ? options.output().read(patch) : Optional.empty();
        ZooSearch all = patch.needsGroups() ? inGroups : inPortfolio;
        ZooRow row = hunt(build, previous.map(all::replacing).orElse(all), simulator.with(build));
        ZooResult found = row.found();
        if (found.isFound() && options.output() != null) {
            options.output()
                    .write(
                            patch,
                            found.step()
                                    .map(step -> new Reproducer(
                                            null, step, found.violation().signature()))
                                    .orElseGet(() ->
                                            Reproducer.of(row.shrink().shrunk().scenario())));
        }
        return row;
    }

    private ZooRow hunt(PatchedBuild build, ZooSearch search, Runs reused) throws ZooPatchException {
        Runs fresh = new PatchedRunner(build);
        ZooResult found = search.hunt(build.patch(), reused, fresh);
        // The other searches have no hosts.
        boolean compares = !build.patch().needsGroups();
        return new ZooRow(
                found,
                compares && options.random() ? atRandom.hunt(build.patch(), reused, fresh) : null,
                compares && options.steer() ? steered.hunt(build.patch(), reused, fresh) : null,
                found.scenario() != null && options.shrinkTriesMax() > 0
                        ? ZooShrink.of(found, reused, fresh, options.shrinkTriesMax())
                        : null);
    }
}
