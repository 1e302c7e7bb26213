package dev.seaworthy.engine.condition;

import dev.seaworthy.engine.core.Member;
import java.util.List;

/**
 * The faults that a running replica knows of, beyond its consensus state. Immutable.
 *
 * @param stalled whether it knows of committed entries, but has applied none of them for three of the longest election
 *     timeouts, or for eight commit latencies if that is longer. Readiness, status, metrics and open streams all use
 *     this measure
 * @param unresponsive if it leads, the members that have not answered it for three such timeouts
 * @param divergences the members that differ from others, as far as a leader has reported them; may include this one
 * @param splitBrain the members that have notified it that they halt with a split brain, and have been silent since
 * @param cloned the members of which two processes have competed for a connection to it within the last minute
 * @param damaged whether its database, the last checkpoint of that, or its snapshot has proved damaged, and has not
 *     been replaced yet
 * @param snapshotWasDamaged whether its snapshot has proved damaged within the last hour. It is usually replaced at
 *     once
 */
public record ReplicaCondition(
        boolean stalled,
        List<Member> unresponsive,
        List<Divergence> divergences,
        List<Member> splitBrain,
        List<Member> cloned,
        boolean damaged,
        boolean snapshotWasDamaged) {
    /** No fault is known. */
    public static final ReplicaCondition NORMAL =
            new ReplicaCondition(false, List.of(), List.of(), List.of(), List.of(), false, false);

    public ReplicaCondition {
        unresponsive = List.copyOf(unresponsive);
        divergences = List.copyOf(divergences);
        splitBrain = List.copyOf(splitBrain);
        cloned = List.copyOf(cloned);
    }
}
