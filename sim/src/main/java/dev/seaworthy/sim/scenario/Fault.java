package dev.seaworthy.sim.scenario;

/**
 * A fault to inject, either at a time or when a trigger fires.
 *
 * @param id identifies the fault within the scenario and keys every draw about it
 * @param kind the kind of fault
 * @param shape which links are cut; null unless {@code kind} is {@link FaultKind#PARTITION}
 * @param node the affected node; 0 for the node that fired the trigger or, if there is none, for all nodes
 * @param atNanos when the fault strikes, in virtual nanoseconds; ignored if there is a trigger
 * @param trigger what makes the fault strike; null for a fault with a time
 * @param forNanos how long the fault lasts, in virtual nanoseconds; it ends at the heal time at the latest
 * @param group with hosts, the group whose replica is damaged, and for whose leader node 0 stands; otherwise null
 */
public record Fault(
        int id,
        FaultKind kind,
        PartitionShape shape,
        long node,
        long atNanos,
        Trigger trigger,
        long forNanos,
        Long group) {
    /** A fault that concerns no particular group. */
    public Fault(
            int id, FaultKind kind, PartitionShape shape, long node, long atNanos, Trigger trigger, long forNanos) {
        this(id, kind, shape, node, atNanos, trigger, forNanos, null);
    }

    public Fault {
        if (kind == null) {
            throw new IllegalArgumentException("fault " + id + " has no kind");
        }
        if ((kind == FaultKind.PARTITION) != (shape != null)) {
            throw new IllegalArgumentException("fault " + id + ": exactly a partition has a shape");
        }
        if (atNanos < 0 || forNanos < 1 || node < 0) {
            throw new IllegalArgumentException("fault " + id + " needs atNanos >= 0, forNanos >= 1 and node >= 0");
        }
    }
}
