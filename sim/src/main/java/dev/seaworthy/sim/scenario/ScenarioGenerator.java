package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;

/**
 * Generates a scenario from a seed. Seeds are spread over several profiles, because no single distribution finds every
 * kind of bug:
 *
 * <ul>
 *   <li><b>everything</b> (25 %): every kind of fault, with the usual timeouts;
 *   <li><b>swarm</b> (33 %): each kind of fault present or absent by a coin toss, and all settings drawn over orders of
 *       magnitude; the absence of one kind often lets the others get further;
 *   <li><b>slow</b> (2 %): all disks or all links slower than the election timeout, also after the heal;
 *   <li><b>triggered</b> (40 %): faults and changes at the moments of the protocol at which they hurt most, see
 *       {@link Template} and {@link ServerTemplate}.
 * </ul>
 *
 * <p>A quarter of all seeds are <b>degraded</b> instead: after a few faults, a minority stays broken.
 *
 * <p>More than half of the seeds take their profile from a random {@link Recipe} instead, which adds four to twelve
 * templates. Rare bugs need several faults at once, and such a run has many.
 *
 * <p>A {@link Portfolio} may select a single profile, among them <b>canary</b>, <b>overlap</b>, <b>calm</b> and
 * <b>corpus</b>, which are not in the mixture, and may exclude hazards. Excluding a hazard leaves the other settings of
 * a scenario unchanged.
 *
 * <p>All times are proportional to the election timeout, so that the number of events in a run hardly depends on it. In
 * the slow profile, the times of faults and clients are proportional to the latency instead.
 */
@ApiStatus.Internal
public final class ScenarioGenerator {
    private static final int EVERYTHING_PERCENT = 25;
    private static final int SWARM_PERCENT = 33;
    private static final int SLOW_PERCENT = 2;

    /** Of the mixture's seeds that have no recipe and are not slow. */
    private static final int DEGRADED_PERCENT = 55;

    /** Of the degraded ones. These last twice as long, so that a slow leader that stays has to serve. */
    private static final int SLOW_LEADER_PERCENT = 8;

    /** Of the other degraded ones that tolerate two broken voters. */
    private static final int FAILED_HANDOVER_PERCENT = 30;

    /** Of the triggered ones without a recipe, in which few other faults interfere. */
    private static final int RESTARTED_TRANSFER_PERCENT = 40;

    /** The storm before the lasting faults takes this part of a run. */
    private static final int STORM_PART = 6;

    private static final int RECIPE_PERCENT = 55;

    /** Of the mixture's seeds without a server, those in which the store is a durable state machine. */
    private static final int DURABLE_PERCENT = 8;

    private static final int NODES_MAX = 9;

    private static final int LEASED_PERCENT = 27;
    private static final int WATCHED_PERCENT = 22;
    private static final int LOCKED_PERCENT = 30;
    private static final int USERS_PERCENT = 20;
    private static final int SERVER_TEMPLATE_PERCENT = 50;
    private static final int LAGGING_MEMBER_PERCENT = 60;
    private static final int SMALL_ENTRIES_PERCENT = 20;
    private static final int LONG_WORKLOAD_PERCENT = 25;
    private static final int SERVED_OPERATIONS_PERCENT = 60;
    private static final int PATIENT_PERCENT = 70;
    private static final int PATIENCE_FACTOR = 4;
    private static final int CALM_WORKLOAD_UNITS = 20;
    private static final long LEASED_STORM_NANOS_MIN = 3_000_000_000L;

    private final long seed;
    private final KeyedRandom draws;
    private final Profile profile;
    private final boolean durable;
    private final Hazards hazards;
    private final Recipe recipe;
    private final List<Template> templates = new ArrayList<>();
    private final EnumSet<TemplateRequirement> requirements = EnumSet.noneOf(TemplateRequirement.class);

    private ScenarioGenerator(long seed, Portfolio portfolio) {
        this.seed = seed;
        this.draws = new KeyedRandom(seed);
        Dice random = randomFor(Dice.Part.PROFILE);
        int percent = random.between(0, 99);
        durable = portfolio.profile() == Profile.DURABLE;
        boolean mixed = portfolio.recipe() == null && (portfolio.profile() == null || durable);
        boolean slow = percent >= 100 - SLOW_PERCENT;
        recipe = mixed && !slow && random.chance(RECIPE_PERCENT) ? Recipe.draw(seed) : portfolio.recipe();
        if (recipe != null) {
            profile = recipe.profile();
        } else if (!mixed) {
            profile = portfolio.profile();
        } else if (!slow && randomFor(Dice.Part.DEGRADED).chance(DEGRADED_PERCENT)) {
            profile = Profile.DEGRADED;
        } else if (percent < EVERYTHING_PERCENT) {
            profile = Profile.EVERYTHING;
        } else if (percent < EVERYTHING_PERCENT + SWARM_PERCENT) {
            profile = Profile.SWARM;
        } else {
            profile = slow ? Profile.SLOW : Profile.TRIGGERED;
        }
        hazards = profile == Profile.CALM ? Hazards.NONE : portfolio.hazards();
        if (recipe != null) {
            templates.addAll(recipe.templates());
        } else if (profile == Profile.TRIGGERED) {
            for (int left = random.between(1, 3); left > 0; left--) {
                templates.add(random.oneOf(Template.values()));
            }
        }
        templates.forEach(template -> requirements.addAll(template.requirements()));
    }

    /**
     * The scenario of a seed in the mixture of profiles. Deterministic.
     *
     * @param nodes the number of machines including spares, from 1 to 9; 0 draws it, mostly 3 or 5 voters and some
     *     spares
     */
    public static Scenario generate(long seed, int nodes) {
        return generate(seed, Portfolio.ofNodes(nodes));
    }

    /** The scenario of a seed in a portfolio. Deterministic. */
    public static Scenario generate(long seed, Portfolio portfolio) {
        if (portfolio.profile() == Profile.GROUPS) {
            return GroupScenarioGenerator.generate(seed, GroupScenarioGenerator.GROUPS_MAX, Profile.GROUPS.word());
        }
        if (portfolio.profile() == Profile.CANARY) {
            return new CanaryScenarios(seed, portfolio).served();
        }
        ScenarioGenerator generator = new ScenarioGenerator(seed, portfolio);
        Scenario drawn = generateWithoutServer(seed, portfolio);
        boolean overlaps = portfolio.profile() == Profile.OVERLAP;
        boolean mayBeDurable = (portfolio.profile() == null || overlaps)
                && portfolio.recipe() == null
                && drawn.effectiveServer() == null;
        return generator.durable
                        || mayBeDurable
                                && generator
                                        .randomFor(Dice.Part.DATABASE)
                                        .chance(overlaps ? 5 * DURABLE_PERCENT : DURABLE_PERCENT)
                ? ApplicationScenarios.forDurableStore(drawn, generator.hazards)
                : generator.withServer(drawn);
    }

    /** Whether the mixture of profiles makes this seed a degraded run. */
    public static boolean isDegraded(long seed) {
        return new ScenarioGenerator(seed, Portfolio.DEFAULT).profile == Profile.DEGRADED;
    }

    /** The scenario of a seed before a server is drawn, for a state machine other than the store. Deterministic. */
    public static Scenario generateWithoutServer(long seed, Portfolio portfolio) {
        if (portfolio.profile() == Profile.GROUPS) {
            return generate(seed, portfolio);
        } else if (portfolio.profile() == Profile.CANARY) {
            return new CanaryScenarios(seed, portfolio).plain();
        }
        ScenarioGenerator generator = new ScenarioGenerator(seed, portfolio);
        return generator.profile == Profile.CORPUS ? generator.mutant() : generator.scenario(portfolio.nodes());
    }

    /** Draws a server for a scenario that needs one, about every second, and lets more of its features meet. */
    private Scenario withServer(Scenario scenario) {
        if (scenario.effectiveServer() == null || scenario.server() != null) {
            return scenario;
        }
        Dice random = randomFor(Dice.Part.SERVED_WORKLOAD);
        WorkloadSpec drawn = scenario.workload();
        Integer leasePpm = drawn.hasLeases() || random.chance(40) ? random.logUniform(60_000, 300_000) : null;
        // An operation of a server's client takes several calls, and so costs more.
        int percent = scenario.operations() == null ? SERVED_OPERATIONS_PERCENT : 100;
        int operations = Math.max(1, drawn.operationsPerClient() * percent / 100);
        // Some oracles need a long calm period, so some workloads go on after the heal.
        long thinkMeanNanos = random.chance(LONG_WORKLOAD_PERCENT)
                ? (scenario.healNanos() + CALM_WORKLOAD_UNITS * scenario.progressUnitNanos()) / operations
                : drawn.thinkMeanNanos() * 100 / percent;
        // A call whose timeout is below its bound proves nothing about availability.
        int patientPercent = profile == Profile.DEGRADED ? PATIENT_PERCENT : PATIENT_PERCENT / 2;
        int patience = profile != Profile.SLOW && random.chance(patientPercent) ? PATIENCE_FACTOR : 1;
        WorkloadSpec workload = new WorkloadSpec(
                drawn.clients(),
                operations,
                drawn.keys(),
                drawn.getPpm(),
                drawn.anywherePpm(),
                drawn.localPpm(),
                thinkMeanNanos,
                patience * drawn.retryNanos(),
                Math.max(patience * drawn.retryNanos(), drawn.giveUpNanos()),
                leasePpm,
                drawn.watchers() != null || random.chance(30) ? random.between(1, 3) : null,
                drawn.hasUsers() || random.chance(30) ? random.logUniform(50_000, 400_000) : null,
                leasePpm != null && random.chance(50) ? random.logUniform(100_000, 400_000) : null);
        ServerSpecGenerator settings =
                new ServerSpecGenerator(randomFor(Dice.Part.SERVER), scenario.progressUnitNanos());
        ServerSpec server = settings.draw(
                scenario.nodes(),
                hazards.allows(Hazards.Circumstance.MEMBERSHIP),
                profile == Profile.DEGRADED ? 20 : profile == Profile.OVERLAP ? 80 : 50);
        return withServerFaults(scenario, workload, server);
    }

    private Scenario withServerFaults(Scenario scenario, WorkloadSpec workload, ServerSpec server) {
        Dice random = randomFor(Dice.Part.SERVER_FAULTS);
        // Large enough for one put and for the server's own commands, but not for every transaction.
        int entryBytesMax = random.chance(SMALL_ENTRIES_PERCENT)
                ? server.valueBytesMax() + random.logUniform(250, 1_000)
                : scenario.limits().entryBytesMax();
        FaultPlan plan = FaultPlan.of(scenario, hazards);
        String name = scenario.profile();
        if (profile == Profile.TRIGGERED && random.chance(SERVER_TEMPLATE_PERCENT)) {
            ServerTemplate template = random.oneOf(ServerTemplate.values());
            template.add(random, plan);
            name += ", " + Hazards.word(template).replace('-', ' ');
        }
        if (profile != Profile.SLOW
                && profile != Profile.DEGRADED
                && scenario.voters() > 2
                && random.chance(LAGGING_MEMBER_PERCENT)) {
            ServerTemplate.leaveRunningMemberBehind(random, plan);
        }
        if (profile == Profile.DEGRADED) {
            Runbooks.addRepair(randomFor(Dice.Part.SERVED_MAINTENANCE), plan, scenario);
        }
        Coincidences.aimAtCalls(
                randomFor(Dice.Part.COINCIDENCES), plan, profile != Profile.DEGRADED && profile != Profile.SLOW);
        if (profile != Profile.DEGRADED) {
            Runbooks.addDisaster(randomFor(Dice.Part.DISASTER), plan);
        }
        return scenario.served(workload, server, entryBytesMax, name, plan);
    }

    private Scenario scenario(int wantedNodes) {
        SettingsGenerator settings = settings();
        int voters = recipe == null || wantedNodes != 0 ? settings.voters(wantedNodes) : recipe.voters();
        int nodes = wantedNodes == 0 ? Math.min(NODES_MAX, voters + settings.spares(voters)) : wantedNodes;
        Limits limits = settings.limits();
        List<MachineSpec> machines = settings.machines(nodes);
        Latencies latencies = new Latencies(settings.network(limits), settings.disk(limits, seed));
        Limits timeouts = limits;
        if (profile == Profile.SLOW) {
            latencies = latencies.slowerThan(limits, randomFor(Dice.Part.LATENCY));
            timeouts = latencies.stretch(limits);
        }
        long healNanos = timeoutsBeforeHeal() * timeouts.electionTimeoutMaxNanos();
        FaultPlan plan = new FaultPlan(nodes, voters, timeouts, healNanos, hazards);
        addFaults(plan);
        if (profile != Profile.SLOW) {
            Runbooks.addRollingRestart(randomFor(Dice.Part.MAINTENANCE), plan);
        }
        SilentFaults silent = new SilentFaults(seed, plan.electionNanos());
        if (profile != Profile.DEGRADED) {
            Coincidences.addLostFiles(randomFor(Dice.Part.LOST_FILES), plan);
            new TimedFaults(randomFor(Dice.Part.PHASES), plan).addPhases();
            silent.draw(0, plan.voters(), plan.voters(), healNanos)
                    .forEach(it -> plan.at(it.atNanos(), it.kind(), null, it.node(), it.forNanos()));
        }
        if (profile != Profile.DEGRADED && plan.allows(FaultKind.RESET)) {
            Coincidences.loseFramesInFlight(seed, plan.faults());
        }
        Dice transfer = randomFor(Dice.Part.RESTARTED_TRANSFER);
        if (profile == Profile.TRIGGERED && recipe == null && transfer.chance(RESTARTED_TRANSFER_PERCENT)) {
            Coincidences.restartTransfer(transfer, plan);
            // Even a small snapshot then has many chunks.
            limits = new RecordDraft<>(limits)
                    .set("chunkBytesMax", transfer.between(30, 100))
                    .build();
        }
        WorkloadSpec workload = workload(timeouts, healNanos, profile == Profile.SLOW);
        return new Scenario(
                Scenario.FORMAT,
                seed,
                profileName(),
                nodes,
                voters,
                limits,
                silent.configure(settings.replica(machines)),
                latencies.network(),
                latencies.disk(),
                machines,
                settings.sessions(workload.clients(), healNanos),
                workload,
                plan.actions(),
                plan.faults(),
                healNanos,
                null,
                null,
                null,
                /* transferAtRest= */ true,
                null,
                null);
    }

    private long timeoutsBeforeHeal() {
        return profile == Profile.OVERLAP
                ? 2L + Overlaps.EPISODES * Overlaps.EPISODE_TIMEOUTS
                : randomFor(Dice.Part.DURATION).between(profile == Profile.DEGRADED ? 26L : 14L, 30L)
                        * (hasSlowLeader() ? 2 : 1);
    }

    /** A variation of a corpus scenario, with a few additional faults at random times. */
    private Scenario mutant() {
        Dice random = randomFor(Dice.Part.MUTATION);
        List<Corpus.Entry> corpus = Corpus.entries();
        Corpus.Entry entry = corpus.get(random.between(0, corpus.size() - 1));
        Scenario parent = entry.scenario();
        ScenarioMutator mutation = new ScenarioMutator(parent, random);
        Limits limits = parent.limits();
        // The timeouts of a slow parent's server and clients fit only its latencies.
        boolean slow = parent.progressUnitNanos() > limits.electionTimeoutMaxNanos();
        Limits timeouts = slow ? new Latencies(parent.network(), parent.disk()).stretch(limits) : limits;
        FaultPlan plan = new FaultPlan(parent.nodes(), parent.voters(), limits, mutation.healNanos(), hazards);
        mutation.addTo(plan);
        if (!hazards.briefKinds().isEmpty()) {
            new TimedFaults(random, plan).add(random.between(1, 3), someKinds(random));
        }
        new TimedFaults(randomFor(Dice.Part.PHASES), plan).addPhases();
        boolean noisy = hazards.allows(Hazards.Circumstance.NOISE);
        boolean sameNetwork = parent.network().hasNoNoise() || noisy;
        NetworkSpec network = sameNetwork && (slow || random.chance(60))
                ? parent.network()
                : settings().network(limits);
        return new RecordDraft<>(parent)
                .set("seed", seed)
                .set("profile", Profile.CORPUS.word() + ": " + entry.name())
                .set("network", network)
                .set(
                        "disk",
                        slow || random.chance(60) ? parent.disk() : settings().disk(limits, seed))
                .set("machines", mutation.machines(hazards))
                .set("workload", mutation.isBusy() ? workload(timeouts, mutation.healNanos(), slow) : parent.workload())
                .set("actions", plan.actions())
                .set("faults", plan.faults())
                .set("healNanos", mutation.healNanos())
                .set("operations", mutation.isBusy() ? null : parent.operations())
                .set("expect", null)
                .set("durable", null)
                .build();
    }

    private SettingsGenerator settings() {
        return new SettingsGenerator(draws, profile, hazards, requirements);
    }

    private String profileName() {
        StringBuilder name = new StringBuilder(durable ? Profile.DURABLE + ": " : "").append(profile.name());
        for (int i = 0; i < templates.size(); i++) {
            name.append(i == 0 ? ": " : ", ").append(templates.get(i).name());
        }
        return name.toString().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private boolean hasSlowLeader() {
        return profile == Profile.DEGRADED && randomFor(Dice.Part.SLOW_LEADER).chance(SLOW_LEADER_PERCENT);
    }

    private WorkloadSpec workload(Limits limits, long healNanos, boolean slow) {
        Dice random = randomFor(Dice.Part.WORKLOAD);
        int operations = slow ? random.between(10, 30) : random.logUniform(profile == Profile.DEGRADED ? 130 : 40, 160);
        operations *= hasSlowLeader() ? 2 : 1;
        long electionNanos = limits.electionTimeoutMaxNanos();
        int clients = random.between(2, 4);
        int keys = random.between(1, 4);
        int getPpm = requirements.contains(TemplateRequirement.MANY_READS)
                ? random.between(500_000, 750_000)
                : random.between(200_000, 700_000);
        long thinkMeanNanos = healNanos * random.between(profile == Profile.DEGRADED ? 85 : 50, 90) / 100 / operations;
        // Clients that retry faster than a slow cluster commits would fill its log with retries.
        long retryNanos = random.logUniform(slow ? electionNanos * 2 : electionNanos / 4, electionNanos * 2);
        long giveUpNanos = random.logUniform(Math.max(electionNanos, retryNanos), electionNanos * 6);
        int anywherePpm = random.chance(50) ? random.logUniform(10_000, 500_000) : 50_000;
        int localPpm = random.chance(30) ? random.logUniform(10_000, 300_000) : 0;
        Dice store = randomFor(Dice.Part.STORE);
        // Leases live for a second at least, and some have to end during the storm.
        boolean leased = store.chance(LEASED_PERCENT) && healNanos > LEASED_STORM_NANOS_MIN && !durable;
        boolean watched = store.chance(WATCHED_PERCENT) && !durable;
        Dice users = randomFor(Dice.Part.USERS);
        boolean withUsers = users.chance(USERS_PERCENT);
        Dice locks = randomFor(Dice.Part.LOCKS);
        return new WorkloadSpec(
                clients,
                operations,
                keys,
                getPpm,
                anywherePpm,
                localPpm,
                thinkMeanNanos,
                retryNanos,
                giveUpNanos,
                leased ? store.logUniform(30_000, 200_000) : null,
                watched ? store.between(1, 3) : null,
                withUsers ? users.logUniform(50_000, 400_000) : null,
                leased && locks.chance(LOCKED_PERCENT) ? locks.logUniform(100_000, 400_000) : null);
    }

    private void addFaults(FaultPlan plan) {
        Dice acting = randomFor(Dice.Part.ACTIONS);
        TimedActions actions = new TimedActions(acting, plan);
        if (hazards.briefKinds().isEmpty()) {
            actions.add(acting.between(2, 8));
            return;
        }
        Dice random = randomFor(Dice.Part.TIMED_FAULTS);
        TimedFaults timed = new TimedFaults(random, plan);
        Dice triggers = randomFor(Dice.Part.TRIGGERED_FAULTS);
        templates.forEach(template -> template.add(triggers, plan));
        switch (profile) {
            case EVERYTHING -> {
                List<FaultKind> all = hazards.briefKinds();
                Collections.rotate(all, random.between(0, all.size() - 1));
                timed.add(random.between(12, 24), all);
                actions.add(acting.between(2, 6));
                actions.addRepairs(acting.between(1, 3));
            }
            case SWARM -> {
                timed.add(random.between(4, 16), someKinds(random));
                if (acting.chance(60)) {
                    actions.add(acting.between(1, 8));
                }
                if (acting.chance(60)) {
                    actions.addRepairs(acting.between(1, 3));
                }
            }
            case TRIGGERED -> {
                if (random.chance(40) || plan.faults().isEmpty() && !hazards.areAll()) {
                    timed.add(random.between(1, 3), someKinds(random));
                }
                if (acting.chance(30)) {
                    actions.add(acting.between(1, 3));
                }
                if (acting.chance(30)) {
                    actions.addRepairs(1);
                }
            }
            case SLOW -> {
                timed.add(random.between(1, 4), someKinds(random));
                if (acting.chance(30)) {
                    actions.add(acting.between(1, 3));
                }
            }
            case DEGRADED -> {
                FaultPlan storm = plan.until(plan.healNanos() / STORM_PART);
                LastingFaults lasting = new LastingFaults(randomFor(Dice.Part.LASTING_FAULTS), plan);
                if (hasSlowLeader()) {
                    lasting.slowDownLeader();
                } else if (plan.voters() >= 5
                        && randomFor(Dice.Part.FAILED_HANDOVER).chance(FAILED_HANDOVER_PERCENT)) {
                    lasting.failHandover();
                } else {
                    new TimedFaults(random, storm).add(random.between(0, 3), someKinds(random));
                    lasting.add(storm.healNanos());
                }
                if (acting.chance(30)) {
                    actions.add(1);
                }
            }
            case OVERLAP -> Overlaps.addTo(plan, seed);
            case CALM, CORPUS, DURABLE, GROUPS, CANARY ->
                throw new IllegalStateException(profile + " has no faults of its own");
        }
    }

    /** Each kind by a coin toss; at least one. */
    private List<FaultKind> someKinds(Dice random) {
        List<FaultKind> all = hazards.briefKinds();
        List<FaultKind> kinds = new ArrayList<>();
        for (FaultKind kind : all) {
            if (random.chance(50)) {
                kinds.add(kind);
            }
        }
        if (kinds.isEmpty()) {
            kinds.add(all.get(random.between(0, all.size() - 1)));
        }
        // The order is drawn too, because there may be fewer faults than kinds.
        Collections.rotate(kinds, random.between(0, kinds.size() - 1));
        return kinds;
    }

    private Dice randomFor(Dice.Part part) {
        return new Dice(draws, part);
    }
}
