package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the faults and operator actions of a scenario under construction, and provides what drawing them requires:
 * the number of machines and of initial voters, and the election timeout as the unit of time. Not thread safe.
 */
record FaultPlan(
        int nodes,
        int voters,
        Limits limits,
        long healNanos,
        Hazards hazards,
        List<Fault> faults,
        List<MembershipAction> actions) {

    FaultPlan(int nodes, int voters, Limits limits, long healNanos, Hazards hazards) {
        this(nodes, voters, limits, healNanos, hazards, new ArrayList<>(), new ArrayList<>());
    }

    /** A plan that begins with the faults and actions of a scenario. */
    static FaultPlan of(Scenario drawn, Hazards hazards) {
        FaultPlan plan = new FaultPlan(drawn.nodes(), drawn.voters(), drawn.limits(), drawn.healNanos(), hazards);
        plan.faults.addAll(drawn.faults());
        plan.actions.addAll(drawn.actions());
        return plan;
    }

    /** A view that adds its faults to this plan, and lets them begin before this time. */
    FaultPlan until(long nanos) {
        return new FaultPlan(nodes, voters, limits, nanos, hazards, faults, new ArrayList<>());
    }

    boolean allows(FaultKind kind) {
        return hazards.allows(kind);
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
