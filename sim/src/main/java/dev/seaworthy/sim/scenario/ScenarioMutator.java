package dev.seaworthy.sim.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * Varies a scenario of the corpus, because new bugs are often found near old ones. Faults strike earlier or later, last
 * shorter or longer, hit another node or are replaced by similar ones; some are dropped. Not thread safe.
 */
final class ScenarioMutator {
    private static final int DROPPED_PERCENT = 10;
    private static final int CHANGED_PERCENT = 35;
    private static final int PATIENCE_TIMEOUTS = 10;
    private static final int STORM_MIN_TIMEOUTS = 20;
    private static final int STORM_MAX_TIMEOUTS = 44;

    private final Scenario parent;
    private final Dice random;
    private final boolean busy;
    private final long healNanos;

    ScenarioMutator(Scenario parent, Dice random) {
        this.parent = parent;
        this.random = random;
        busy = parent.operations() == null || random.chance(60);
        long electionNanos = parent.limits().electionTimeoutMaxNanos();
        long storm =
                electionNanos * (busy ? random.between(STORM_MIN_TIMEOUTS, STORM_MAX_TIMEOUTS) : PATIENCE_TIMEOUTS);
        healNanos = Math.max(parent.healNanos(), storm);
    }

    /** Whether clients run a whole workload rather than only the parent's remaining operations. */
    boolean isBusy() {
        return busy;
    }

    /** When everything is healed; never earlier than in the parent. */
    long healNanos() {
        return healNanos;
    }

    /** Adds the parent's faults and actions, varied. */
    void addTo(FaultPlan plan) {
        for (Fault fault : parent.faults()) {
            if (!random.chance(DROPPED_PERCENT)) {
                add(fault, plan);
            }
        }
        for (MembershipAction action : parent.actions()) {
            if (action.trigger() == null) {
                plan.addAction(
                        sometime(action.atNanos()), action.kind(), action.manner(), action.node(), action.count());
            } else {
                plan.actOn(moved(action.trigger()), action.kind(), action.manner());
            }
        }
    }

    private void add(Fault fault, FaultPlan plan) {
        FaultKind kind = isChanged() ? similarKind(fault.kind()) : fault.kind();
        long node = fault.node() > 0 && isChanged() ? random.between(1, parent.nodes()) : fault.node();
        long forNanos = isChanged()
                ? Math.max(1, fault.forNanos() / 4 + random.between(0, 4) * (fault.forNanos() / 2))
                : fault.forNanos();
        if (fault.trigger() == null) {
            plan.at(sometime(fault.atNanos()), kind, fault.shape(), node, forNanos);
        } else {
            plan.on(moved(fault.trigger()), kind, fault.shape(), node, forNanos);
        }
    }

    /** A fault kind with a similar effect. */
    private FaultKind similarKind(FaultKind kind) {
        return switch (kind) {
            case ECHO, IDLE, READ_ONLY, LULL -> kind;
            case CRASH, KILL, PAUSE, REBOOT, SUSPEND ->
                random.oneOf(FaultKind.CRASH, FaultKind.KILL, FaultKind.PAUSE, FaultKind.REBOOT, FaultKind.SUSPEND);
            case LOSS, DUPLICATION, DELAY, CLOG, BANDWIDTH, BIT_FLIP, RESET, STALE ->
                random.oneOf(
                        FaultKind.LOSS,
                        FaultKind.DUPLICATION,
                        FaultKind.DELAY,
                        FaultKind.CLOG,
                        FaultKind.RESET,
                        FaultKind.STALE);
            case SLOW_DISK, STALL_DISK -> random.oneOf(FaultKind.SLOW_DISK, FaultKind.STALL_DISK);
            case WIPE, LOSE_SUFFIX, HOLE, BIT_ROT ->
                random.oneOf(FaultKind.WIPE, FaultKind.LOSE_SUFFIX, FaultKind.HOLE, FaultKind.BIT_ROT);
            case PARTITION,
                    UPGRADE,
                    READ_ERROR,
                    WRITE_ERROR,
                    FULL_DISK,
                    CLOCK_JUMP,
                    SNAPSHOT_ERROR,
                    FILE_SHORTAGE,
                    MALFORMED_COMMANDS,
                    STALL_DATABASE,
                    SLOW_DATABASE,
                    LOSE_FILES,
                    ROLLBACK,
                    DIVERGE,
                    DAMAGED_BLOCK,
                    SPLIT_BRAIN,
                    LOW_SPACE -> kind;
        };
    }

    private Trigger moved(Trigger trigger) {
        int nth = isChanged() ? Math.max(1, trigger.nth() + random.between(-2, 3)) : trigger.nth();
        long delayNanos = isChanged()
                ? Math.min(
                        parent.limits().electionTimeoutMaxNanos(),
                        trigger.delayNanos() / 2 + RandomDuration.soon(random))
                : trigger.delayNanos();
        return new Trigger(trigger.event(), trigger.node(), nth, delayNanos);
    }

    private long sometime(long atNanos) {
        long most = healNanos - 1;
        long reach = parent.limits().electionTimeoutMaxNanos();
        long at = isChanged() ? Math.max(1, atNanos + random.between(-reach, reach)) : atNanos;
        return Math.min(most, at);
    }

    private boolean isChanged() {
        return random.chance(CHANGED_PERCENT);
    }

    /** The parent's machines, without the peculiarities that {@code hazards} excludes. */
    List<MachineSpec> machines(Hazards hazards) {
        List<MachineSpec> machines = new ArrayList<>();
        for (MachineSpec machine : parent.machines()) {
            boolean drifts = hazards.allows(Hazards.Circumstance.DRIFT);
            machines.add(new MachineSpec(
                    drifts ? machine.offsetNanos() : 0, drifts ? machine.driftPpm() : 0, machine.electionPriority()));
        }
        return machines;
    }
}
