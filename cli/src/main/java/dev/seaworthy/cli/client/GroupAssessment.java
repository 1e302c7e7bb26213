package dev.seaworthy.cli.client;

import dev.seaworthy.etcd.groups.ListGroupsResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The health of a group, as {@code seaworthy group list} prints it.
 *
 * @param faults what is known to be wrong with its voters, and with the replicas that a move adds, by host
 * @param differs whether a running replica has another state than the others
 */
record GroupAssessment(State state, Map<Long, ReplicaFault> faults, boolean differs) {
    /** The first that applies is the group's. */
    enum State {
        NO_QUORUM,
        NO_LEADER,
        DEGRADED,
        STUCK,
        MOVING,
        IMPAIRED,
        PLACED
    }

    /** @param known the hosts that are silent or lost */
    static GroupAssessment of(ListGroupsResponse.Group group, QuorumAssessment quorum, Map<Long, ReplicaFault> known) {
        Map<Long, ReplicaFault> faults = new TreeMap<>(quorum.lastingFaults());
        List<Long> newcomers =
                group.getHostsList().stream().filter(it -> !quorum.isVoter(it)).toList();
        newcomers.forEach(
                node -> faults.computeIfAbsent(node, it -> known.getOrDefault(it, quorum.faultOfLearner(it))));
        // A replica that receives a large snapshot is stalled, although its move advances.
        List<Long> blocking = group.getHostsList().stream()
                .filter(it -> faults.containsKey(it) && faults.get(it) != ReplicaFault.STALLED)
                .toList();
        boolean isBlocked =
                newcomers.stream().anyMatch(blocking::contains) || 2 * blocking.size() >= group.getHostsCount();

        State state;
        if (!quorum.hasMajorityWithout(faults.keySet())) {
            state = State.NO_QUORUM;
        } else if (quorum.isLeaderless()) {
            state = State.NO_LEADER;
        } else if (group.getLostHostsCount() > 0) {
            state = State.DEGRADED;
        } else if (group.getMoving()) {
            state = isBlocked ? State.STUCK : State.MOVING;
        } else {
            boolean isSound = faults.isEmpty()
                    && !quorum.hasDifferingStates()
                    && quorum.damaged().isEmpty();
            state = isSound ? State.PLACED : State.IMPAIRED;
        }
        return new GroupAssessment(state, faults, quorum.hasDifferingStates());
    }

    boolean isHealthy() {
        return (state == State.PLACED || state == State.MOVING) && faults.isEmpty() && !differs;
    }
}
