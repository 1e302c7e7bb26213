package dev.seaworthy.service.group;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse.Health;
import java.util.List;

/** Summarizes what one host knows about a group, without asking the others. Pure functions. */
final class GroupHealth {
    private GroupHealth() {}

    static Health of(GroupStatus group, HostStatus host, boolean isDiskUsable) {
        Status replica = group.replica();
        // Without a leader of the catalog, this host's copy may be outdated.
        GroupPlacement placement = host.catalogLeaderId() == 0 ? null : group.placement();
        if (group.state() == GroupStatus.State.HALTED) {
            return Health.REPLICA_HALTED;
        } else if (replica != null && replica.leaderId() == 0) {
            return Health.LEADERLESS;
        } else if (replica != null && (!isDiskUsable || hasFault(group, host))) {
            return Health.DEGRADED;
        } else if (placement != null
                && (!placement.lostHosts(host.hosts()).isEmpty() || isAnySilent(placement.hosts(), host))) {
            return Health.DEGRADED;
        } else if (placement != null && placement.moving()) {
            return Health.MOVING;
        }
        return replica == null ? Health.ELSEWHERE : Health.HEALTHY;
    }

    private static boolean hasFault(GroupStatus group, HostStatus host) {
        List<Member> voters = group.replica().configuration().voters();
        return group.replica().recovering()
                || !group.condition().equals(ReplicaCondition.NORMAL)
                || isAnySilent(voters.stream().map(Member::nodeId).toList(), host);
    }

    private static boolean isAnySilent(List<Long> nodes, HostStatus host) {
        return nodes.stream()
                .anyMatch(it -> it != host.self().nodeId() && !host.reachable().contains(it));
    }
}
