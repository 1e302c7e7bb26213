package dev.seaworthy.sim.scenario;

/**
 * An action of the cluster's operator, begun either at a time or when a trigger fires. The operator carries out its
 * {@linkplain ActionKind#isDirect direct} actions one after the other.
 *
 * @param id identifies the action within the scenario and keys every draw about it
 * @param kind the kind of action
 * @param manner how the operator carries it out
 * @param node the machine it concerns; 0 lets the operator pick one: a spare or a learner to add or promote, the leader
 *     to demote, remove or swap out, the best target for a transfer
 * @param count the maximum number of machines that a {@link ActionKind#SWAP} exchanges; 1 for every other kind
 * @param atNanos when the action begins, in virtual nanoseconds; ignored if there is a trigger
 * @param trigger what makes the action begin, and the node to ask first; null for an action with a time
 */
public record MembershipAction(
        int id, ActionKind kind, Manner manner, long node, int count, long atNanos, Trigger trigger) {
    public MembershipAction {
        if (kind == null || manner == null) {
            throw new IllegalArgumentException("action " + id + " needs a kind and a manner");
        }
        if (atNanos < 0 || count < 1 || node < 0) {
            throw new IllegalArgumentException("action " + id + " needs atNanos >= 0, count >= 1 and node >= 0");
        }
    }
}
