package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the faults and operator actions of a scenario under construction, and provides what drawing them requires:
 * the number of machines and of initial voters, and the election timeout as the unit of time. Not thread safe.
 */
final class FaultPlan {
    private final int nodes;
    private final int voters;
    private final Limits limits;
    private final long healNanos;
    private final Hazards hazards;
    private final List<Fault> faults;
    private final List<MembershipAction> actions = new ArrayList<>();

    FaultPlan(int nodes, int voters, Limits limits, long healNanos, Hazards hazards) {
        this(nodes, voters, limits, healNanos, hazards, new ArrayList<>());
    }

    private FaultPlan(int nodes, int voters, Limits limits, long healNanos, Hazards hazards, List<Fault> faults) {
        this.faults = faults;
        this.nodes = nodes;
        this.voters = voters;
        this.limits = limits;
        this.healNanos = healNanos;
        this.hazards = hazards;
    }

    /** A view that adds its faults to this plan, and lets them begin before this time. */
    FaultPlan until(long nanos) {
        return new FaultPlan(nodes, voters, limits, nanos, hazards, faults);
    }

    boolean allows(FaultKind kind) {
        return hazards.allows(kind);
    }

    int nodes() {
        return nodes;
    }

    int voters() {
        return voters;
    }

    long healNanos() {
        return healNanos;
    }

    /** The shortest election timeout. */
    long electionTimeoutMinNanos() {
        return limits.electionTimeoutMinNanos();
    }

    /** The longest election timeout. */
    long electionNanos() {
        return limits.electionTimeoutMaxNanos();
    }

    /** How long a disk may acknowledge nothing before it counts as stalled. */
    long stallNanos() {
        return limits.diskStallNanos();
    }

    List<Fault> faults() {
        return faults;
    }

    List<MembershipAction> actions() {
        return actions;
    }

    /** Adds a fault that strikes at a time. */
    void at(long atNanos, FaultKind kind, PartitionShape shape, long node, long forNanos) {
        add(new Fault(faults.size() + 1, kind, shape, node, atNanos, null, forNanos));
    }

    /** Adds a fault that strikes the node that fires the trigger. */
    void on(Trigger trigger, FaultKind kind, PartitionShape shape, long forNanos) {
        on(trigger, kind, shape, 0, forNanos);
    }

    /** Adds a fault that strikes {@code node} when the trigger fires, whichever node fires it. */
    void on(Trigger trigger, FaultKind kind, PartitionShape shape, long node, long forNanos) {
        add(new Fault(faults.size() + 1, kind, shape, node, 0, trigger, forNanos));
    }

    private void add(Fault fault) {
        if (hazards.allows(fault.kind())) {
            faults.add(fault);
        }
    }

    /** Adds an operator action that begins at a time, on a machine that the operator picks. */
    void addAction(long atNanos, ActionKind kind, Manner manner) {
        addAction(atNanos, kind, manner, 0, 1);
    }

    /** Adds an operator action that begins at a time. */
    void addAction(long atNanos, ActionKind kind, Manner manner, long node, int count) {
        add(new MembershipAction(actions.size() + 1, kind, manner, node, count, atNanos, null));
    }

    /** Adds an operator action that begins when a trigger fires, on a machine that the operator picks. */
    void actOn(Trigger trigger, ActionKind kind, Manner manner) {
        add(new MembershipAction(actions.size() + 1, kind, manner, 0, 1, 0, trigger));
    }

    private void add(MembershipAction action) {
        if (hazards.allows(Hazards.Circumstance.MEMBERSHIP)) {
            actions.add(action);
        }
    }
}
