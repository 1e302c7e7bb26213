package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Draws the runs in which availability is judged strictly: the queues and windows of production, fast disks and links,
 * and clients that make every kind of request while a minority stays broken. Consecutive seeds go through all pairs of
 * lasting faults, as do all multiples of five. Only snapshots are more frequent than in production.
 *
 * <p>A few runs last longer than the backoffs of leaders, and keep as many entries as production does. Their broken
 * member is often the preferred leader. Not thread safe.
 */
@ApiStatus.Internal
public final class CanaryScenarios {
    /** The lasting faults that a healthy majority must tolerate. */
    public static final List<FaultKind> KINDS = List.of(
            FaultKind.BANDWIDTH,
            FaultKind.CRASH,
            FaultKind.FILE_SHORTAGE,
            FaultKind.FULL_DISK,
            FaultKind.LOSS,
            FaultKind.PARTITION,
            FaultKind.PAUSE,
            FaultKind.SLOW_DATABASE,
            FaultKind.SLOW_DISK,
            FaultKind.STALL_DATABASE,
            FaultKind.STALL_DISK,
            FaultKind.WIPE);

    /** Long enough for the faults to begin, for an election, and for calls after it. */
    private static final int TIMEOUTS = 34;

    private static final int LONG_TIMEOUTS = 300;
    private static final int UNSTABLE_TIMEOUTS = 12;
    /** Of the runs with one fault. */
    private static final int LONG_PERCENT = 25;

    private static final int SMALL_FORWARDING_PERCENT = 30;
    private static final int LONG_COMMAND_PERCENT = 20;
    private static final int OPERATIONS = 55;
    /** A member with one of these may be chosen as the leader, and then has to be replaced. */
    private static final FaultKind[] OF_PREFERRED = {
        FaultKind.SLOW_DISK,
        FaultKind.SLOW_DATABASE,
        FaultKind.BANDWIDTH,
        FaultKind.LOSS,
        FaultKind.CRASH,
        FaultKind.PAUSE
    };

    /** With a shorter election timeout, a run would spend most of its heartbeats on waiting for leases to end. */
    private static final long TIMEOUT_NANOS = 500_000_000;

    private final long seed;
    private final Dice dice;
    private final Hazards hazards;
    private final List<FaultKind> kinds;
    private final Limits limits;
    private final FaultPlan plan;
    private final boolean isLong;

    /** 0 if the priorities are drawn. */
    private int preferredNode;

    CanaryScenarios(long seed, Portfolio portfolio) {
        this.seed = seed;
        dice = new Dice(new KeyedRandom(seed), Dice.Part.LASTING_FAULTS);
        hazards = portfolio.hazards();
        // A row and a column of the table of pairs. Its other half gives the single faults, with three voters.
        int row = Math.floorMod(seed, KINDS.size());
        int column = Math.floorMod(seed, KINDS.size() + 1);
        isLong = column > row && new Dice(new KeyedRandom(seed), Dice.Part.DURATION).chance(LONG_PERCENT);
        kinds = column <= row
                ? List.of(KINDS.get(row), KINDS.get(column))
                : List.of(
                        isLong && dice.chance(60)
                                ? dice.oneOf(OF_PREFERRED)
                                : KINDS.get(dice.chance(50) ? row : column - 1));
        int voters = portfolio.nodes() == 0 ? 2 * kinds.size() + 1 : portfolio.nodes();
        int spares = portfolio.nodes() == 0 && voters == 3 && dice.chance(50) ? 1 : 0;
        limits = Limits.DEFAULT
                .withTimeoutsNanos(TIMEOUT_NANOS / 5, TIMEOUT_NANOS / 2, TIMEOUT_NANOS)
                .withTrailingEntries(isLong ? Limits.DEFAULT.trailingEntries() : dice.logUniform(3, 60))
                .withCommitDelayNanos(1_000_000);
        plan = new FaultPlan(
                voters + spares, voters, limits, (isLong ? LONG_TIMEOUTS : TIMEOUTS) * TIMEOUT_NANOS, hazards);
        addFaults();
    }

    private void addFaults() {
        int first = dice.between(0, plan.voters() - 1);
        long atNanos = dice.between(TIMEOUT_NANOS, 8 * TIMEOUT_NANOS);
        if (dice.chance(40)) {
            // The majority then needs a member that has yet to catch up.
            plan.at(
                    1 + atNanos / 4,
                    dice.oneOf(FaultKind.KILL, FaultKind.PAUSE),
                    null,
                    node(first - 1),
                    atNanos * dice.between(60, 90) / 100);
        } else if (plan.voters() > 2 && dice.chance(50)) {
            loseSuffixBehindLateReplies(node(first - 1));
        }
        preferredNode = isLong && dice.chance(70) ? node(first) : 0;
        int offset = dice.between(0, 1);
        for (int i = 0; i < Math.min(kinds.size(), (plan.voters() - 1) / 2); i++) {
            FaultKind kind = kinds.get((i + offset) % kinds.size());
            PartitionShape shape = kind == FaultKind.PARTITION
                    ? dice.oneOf(PartitionShape.MUTE, PartitionShape.DEAF, PartitionShape.ISOLATE_FROM_PEERS)
                    : null;
            if (preferredNode != 0 && (kind == FaultKind.CRASH || kind == FaultKind.PAUSE)) {
                // The preferred member is unstable.
                for (long nanos = atNanos; nanos < plan.healNanos(); nanos += UNSTABLE_TIMEOUTS * TIMEOUT_NANOS) {
                    plan.at(nanos, kind, null, preferredNode, 2 * TIMEOUT_NANOS);
                }
            } else if (i == 0 && preferredNode == 0 && dice.chance(40)) {
                plan.on(new Trigger(TriggerEvent.BECAME_LEADER, 0, 1, atNanos), kind, shape, plan.healNanos());
            } else {
                plan.at(i == 0 ? atNanos : dice.between(1, atNanos), kind, shape, node(first + i), plan.healNanos());
            }
        }
        if (dice.chance(40)) {
            // All must continue from what the degraded cluster has stored.
            plan.at(plan.healNanos() - 1, FaultKind.KILL, null, 0, 1);
        }
        if (dice.chance(30)) {
            plan.addAction(
                    dice.between(atNanos, plan.healNanos()),
                    ActionKind.TRANSFER,
                    Manner.HASTY,
                    dice.chance(50) ? node(first) : 0,
                    1);
        }
    }

    /** Old replies of a member arrive after it has lost their entries, and before it has got them again. */
    private void loseSuffixBehindLateReplies(int node) {
        plan.at(TIMEOUT_NANOS, FaultKind.STALE, null, node, TIMEOUT_NANOS);
        plan.at(2 * TIMEOUT_NANOS, FaultKind.LOSE_SUFFIX, null, node, dice.between(1, TIMEOUT_NANOS / 4));
        plan.on(
                new Trigger(TriggerEvent.LOSS_REPORTED, node, 1, 0),
                FaultKind.PARTITION,
                PartitionShape.DEAF,
                dice.between(TIMEOUT_NANOS, 4 * TIMEOUT_NANOS));
    }

    private int node(int position) {
        return Math.floorMod(position, plan.voters()) + 1;
    }

    Scenario plain() {
        List<MachineSpec> machines = new ArrayList<>();
        for (MachineSpec it : new SettingsGenerator(
                        new KeyedRandom(seed), Profile.CANARY, hazards, EnumSet.noneOf(TemplateRequirement.class))
                .machines(plan.nodes())) {
            int priority = preferredNode == 0 ? it.electionPriority() : preferredNode == machines.size() + 1 ? 0 : 1;
            machines.add(new MachineSpec(it.offsetNanos(), it.driftPpm(), priority));
        }
        int operations = isLong ? 3 * OPERATIONS : OPERATIONS;
        return new Scenario(
                Scenario.FORMAT,
                seed,
                Profile.CANARY.word() + ": "
                        + kinds.stream()
                                .map(Hazards::word)
                                .collect(Collectors.joining(", "))
                                .replace('-', ' '),
                plan.nodes(),
                plan.voters(),
                limits,
                new ReplicaSpec(
                                dice.logUniform(10, 60) * (isLong ? 5 : 1),
                                ReplicaSpec.PLAIN.logCacheBytesMax(),
                                ReplicaSpec.NO_LEASES)
                        .withDigestNanos(dice.chance(15) ? TIMEOUT_NANOS : null),
                new NetworkSpec(50_000, dice.logUniform(20_000, 200_000), 0, 0, 0, 0, true, null, 1L << 20),
                new DiskSpec(
                        100_000,
                        dice.logUniform(50_000, 500_000),
                        300_000,
                        5_000_000,
                        1L << 20,
                        null,
                        true,
                        null,
                        null),
                machines,
                SessionLimits.DEFAULT,
                new WorkloadSpec(
                        3,
                        operations,
                        dice.between(1, 4),
                        400_000,
                        500_000,
                        0,
                        plan.healNanos() / operations * 9 / 10,
                        4 * TIMEOUT_NANOS,
                        8 * TIMEOUT_NANOS),
                plan.actions(),
                plan.faults(),
                plan.healNanos(),
                null,
                null,
                null,
                null,
                null,
                null);
    }

    Scenario served() {
        Scenario plain = plain();
        ServerSpec server = new ServerSpecGenerator(dice, TIMEOUT_NANOS)
                .drawForCanaries(
                        plan.nodes(), kinds.size() == 1 && !isLong && hazards.allows(Hazards.Circumstance.MEMBERSHIP));
        if (kinds.contains(FaultKind.STALL_DATABASE) || kinds.contains(FaultKind.SLOW_DATABASE)) {
            server = new RecordDraft<>(server).set("application.durable", true).build();
        }
        if (isLong) {
            // The member stays broken, so no upgrade could be judged. The short runs have upgrades and repairs.
            List<Integer> all = IntStream.rangeClosed(1, plan.nodes()).boxed().toList();
            server = new RecordDraft<>(server).set("application.oldNodes", all).build();
        } else if (kinds.size() == 1) {
            Runbooks.addRepair(dice, plan, plain);
        }
        Coincidences.aimAtCalls(dice, plan, /* withFaults= */ false);
        if (dice.chance(SMALL_FORWARDING_PERCENT)) {
            // As if the requests and their results were large.
            server = new RecordDraft<>(server)
                    .set(
                            "limits.forwarding.windowBytes",
                            dice.chance(50) ? dice.logUniform(30L, 200L) : ServerSpec.AMPLE)
                    .set("limits.forwarding.chunkBytes", dice.logUniform(60, 500))
                    .build();
        }
        WorkloadSpec workload =
                plain.workload().with(150_000, dice.between(0, 1), dice.chance(60) ? 200_000 : null, 150_000);
        if (server.hasDurableApplication() && !isLong && dice.chance(LONG_COMMAND_PERCENT)) {
            // One long command stalls the databases of all members.
            plan.at(dice.between(10, 14) * TIMEOUT_NANOS, FaultKind.STALL_DATABASE, null, 0, 10 * TIMEOUT_NANOS);
        }
        return plain.served(workload, server, limits.entryBytesMax(), plain.profile(), plan);
    }
}
