package dev.seaworthy.engine.condition;

import dev.seaworthy.engine.core.Member;
import java.util.List;

/**
 * The faults that a running replica knows of, beyond its consensus state. Immutable.
 *
 * @param stalled whether it knows of committed entries, but has applied none of them for three of the longest election
 *     timeouts. Readiness, status, metrics and open streams all use this measure
 * @param unresponsive if it leads, the members that have not answered it for that long
 * @param divergences the members that differ from others, as far as a leader has reported them; may include this one
 */
public record ReplicaCondition(boolean stalled, List<Member> unresponsive, List<Divergence> divergences) {
    /** No fault is known. */
    public static final ReplicaCondition NORMAL = new ReplicaCondition(false, List.of(), List.of());

    public ReplicaCondition {
        unresponsive = List.copyOf(unresponsive);
        divergences = List.copyOf(divergences);
    }
}
