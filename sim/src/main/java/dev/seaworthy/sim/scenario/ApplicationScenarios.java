package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/** Adapts scenarios to a state machine that is durable, or is upgraded during the run. Deterministic. */
@ApiStatus.Internal
public final class ApplicationScenarios {
    /** The beginning of the profile of a scenario for a user's state machine. */
    public static final String OF_USER = "own state machine";

    /** The beginning of the profile of a scenario for the simulator's own typed service. */
    public static final String OF_TYPED_SERVICE = "typed service";

    /** The files of real databases have 100 kB even with little data. */
    static final int USER_BLOCK_BYTES_MIN = 64 << 10;

    private static final int STORE_BLOCK_BYTES_MIN = 1_000;
    private static final int STORE_UPGRADE_PERCENT = 30;

    private final Scenario drawn;
    private final Dice dice;
    private final FaultPlan plan;

    private ApplicationScenarios(Scenario drawn, Hazards hazards) {
        this.drawn = drawn;
        dice = new Dice(new KeyedRandom(drawn.seed()), Dice.Part.DATABASE_FAULTS);
        plan = FaultPlan.of(drawn, hazards);
    }

    /** Whether a scenario runs the simulator's own typed service. */
    public static boolean isOfTypedService(Scenario scenario) {
        return scenario.profile().startsWith(OF_TYPED_SERVICE);
    }

    /** Whether a scenario runs the key-value store. */
    public static boolean isOfStore(Scenario scenario) {
        return !isOfTypedService(scenario) && !scenario.profile().startsWith(OF_USER);
    }

    /** The scenario for a user's state machine. */
    public static Scenario forUser(Scenario drawn, Portfolio portfolio, boolean durable, boolean upgrades) {
        ApplicationScenarios scenarios = new ApplicationScenarios(
                drawn, portfolio.profile() == Profile.CALM ? Hazards.NONE : portfolio.hazards());
        if (durable) {
            scenarios.addDatabaseFaults();
        }
        if (upgrades) {
            scenarios.addUpgrades();
        }
        return scenarios.build(durable ? USER_BLOCK_BYTES_MIN : 1, null);
    }

    /** The scenario with a server around a user's state machine, unless it lacks sessions. */
    public static Scenario behindServer(Scenario scenario) {
        if (scenario.sessions() == null) {
            return scenario;
        }
        Dice dice = new Dice(new KeyedRandom(scenario.seed()), Dice.Part.SERVER);
        return scenario.served(
                scenario.workload(),
                new ServerSpecGenerator(dice, scenario.progressUnitNanos()).drawForApplication(),
                scenario.limits().entryBytesMax(),
                scenario.profile(),
                new ApplicationScenarios(scenario, Hazards.NONE).plan);
    }

    /** Changes the draft of a scenario so that it fits another state machine than the store, and returns it. */
    public static RecordDraft<Scenario> withoutStore(RecordDraft<Scenario> draft, Scenario drawn, int clients) {
        return draft.set("workload", drawn.workload().with(null, null, null))
                .set("server", null)
                .set("durable", null)
                .set("sessions", usableSessions(drawn, clients))
                // As in a server, an entry holds the largest command with its session.
                .set("limits.entryBytesMax", HostOptions.DEFAULT.limits().entryBytesMax());
    }

    /** The client library opens sessions until one lasts for a command, so it would wait forever if none could. */
    private static SessionLimits usableSessions(Scenario drawn, int clients) {
        SessionLimits limits = drawn.sessions();
        return limits == null
                ? null
                : new SessionLimits(
                        Math.max(clients, limits.sessionsMax()),
                        limits.outstandingMax(),
                        limits.resultBytesMax(),
                        Math.max(drawn.progressUnitNanos(), limits.sessionTtlNanos()));
    }

    /** The scenario for the store on disk. */
    static Scenario forDurableStore(Scenario drawn, Hazards hazards) {
        ApplicationScenarios scenarios = new ApplicationScenarios(drawn, hazards);
        scenarios.addDatabaseFaults();
        if (scenarios.dice.chance(STORE_UPGRADE_PERCENT)) {
            scenarios.addUpgrades();
        }
        return scenarios.build(STORE_BLOCK_BYTES_MIN, true);
    }

    /** The scenario with sessions, which an application always has. */
    public static Scenario withSessions(Scenario scenario) {
        return scenario.sessions() != null
                ? scenario
                : new ApplicationScenarios(scenario, Hazards.NONE).build(1, scenario.durable());
    }

    private void addDatabaseFaults() {
        if (drawn.profile().contains(Profile.DEGRADED.word())
                && dice.chance(50)
                && plan.allows(FaultKind.STALL_DATABASE)) {
            plan.faults().clear();
            impairDatabase(drawn.healNanos());
            return;
        }
        if (dice.chance(30)) {
            impairDatabase(dice.between(1_000_000, 8 * plan.electionNanos()));
        }
        if (dice.chance(30)) {
            Coincidences.loseFiles(dice, plan);
        }
        if (drawn.voters() > 2 && dice.chance(60)) {
            ServerTemplate.leaveRunningMemberBehind(dice, plan);
        }
        endProcesses(TriggerEvent.DATABASE_WRITING, dice.between(0, 4), 200);
        endProcesses(TriggerEvent.CHECKPOINT_FETCHING, dice.between(0, 1), 12);
        endProcesses(TriggerEvent.CHECKPOINT_INSTALLING, dice.between(0, 2), 3);
        if (dice.chance(40)) {
            Trigger fetching = new Trigger(TriggerEvent.CHECKPOINT_FETCHING, 0, dice.between(1, 8), 0);
            plan.on(
                    fetching,
                    FaultKind.PARTITION,
                    PartitionShape.ISOLATE_FROM_PEERS,
                    dice.between(1, 4 * plan.electionNanos()));
        }
        if (dice.chance(30)) {
            // Until the leader has given the member up, and has deleted its checkpoint.
            plan.on(
                    new Trigger(TriggerEvent.CHECKPOINT_FETCHING, 0, 1, 0),
                    FaultKind.PAUSE,
                    null,
                    11 * plan.electionNanos());
        }
        if (dice.chance(25)) {
            // The leader may change before the snapshot is durable.
            plan.on(
                    new Trigger(TriggerEvent.CHUNK_STORED, 0, dice.between(1, 2), 0),
                    FaultKind.STALL_DISK,
                    null,
                    3 * plan.electionNanos());
        }
        if (dice.chance(50)) {
            plan.on(
                    new Trigger(TriggerEvent.DATABASE_WRITING, 0, dice.between(1, 60), 0),
                    FaultKind.DAMAGED_BLOCK,
                    null,
                    SilentFaults.SHORTEST_NANOS);
        }
    }

    private void impairDatabase(long forNanos) {
        plan.on(
                new Trigger(TriggerEvent.DATABASE_WRITING, 0, dice.between(1, 20), 0),
                dice.oneOf(FaultKind.STALL_DATABASE, FaultKind.SLOW_DATABASE),
                null,
                forNanos);
    }

    private void endProcesses(TriggerEvent event, int count, int nthMax) {
        for (int i = 0; i < count; i++) {
            plan.on(
                    new Trigger(event, 0, dice.between(1, nthMax), 0),
                    dice.oneOf(FaultKind.KILL, FaultKind.CRASH),
                    null,
                    downtimeNanos());
        }
    }

    /** Early enough that clients use both versions. */
    private void addUpgrades() {
        for (int node = 1; node <= drawn.nodes(); node++) {
            plan.at(1 + dice.between(0, drawn.healNanos() / 2), FaultKind.UPGRADE, null, node, downtimeNanos());
        }
    }

    private long downtimeNanos() {
        return dice.logUniform(1_000_000, plan.electionNanos());
    }

    private Scenario build(int blockBytesMin, Boolean durable) {
        return new RecordDraft<>(drawn)
                .set(
                        "limits.chunkBytesMax",
                        Math.max(blockBytesMin, drawn.limits().chunkBytesMax()))
                .set("sessions", Objects.requireNonNullElse(drawn.sessions(), SessionLimits.DEFAULT))
                .set("faults", plan.faults())
                .set("durable", durable)
                .build();
    }
}
