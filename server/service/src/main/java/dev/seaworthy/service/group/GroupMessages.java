package dev.seaworthy.service.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.placement.Topology;
import dev.seaworthy.etcd.groups.GroupMembersResponse;
import dev.seaworthy.etcd.groups.HostStatusRequest;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.groups.ReplicaPositionResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.server.group.CatalogCalls;
import dev.seaworthy.service.grpc.ReplicaMessages;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Converts the state of hosts and groups to responses. */
public final class GroupMessages {
    private static final int PAGE_REPLICAS_MAX = 500;

    private GroupMessages() {}

    static ListGroupsResponse page(CatalogCalls.Placements placements, Topology topology) {
        ListGroupsResponse.Builder page = ListGroupsResponse.newBuilder();
        placements
                .groups()
                .forEach(it -> page.addGroupsBuilder()
                        .setGroup(it.groupId())
                        .addAllHosts(it.hosts())
                        .addAllLostHosts(it.lostHosts(placements.hosts()))
                        .setCriticalZone(topology.criticalZoneOf(it))
                        .setMoving(it.moving()));
        return page.build();
    }

    static GroupMembersResponse hosts(Configuration hosts) {
        GroupMembersResponse.Builder response = GroupMembersResponse.newBuilder();
        hosts.members().stream()
                .sorted()
                .forEach(it -> add(
                        response,
                        it,
                        hosts.isVoter(it) ? GroupMembersResponse.Role.VOTER : GroupMembersResponse.Role.LEARNER));
        return response.build();
    }

    static GroupMembersResponse replicas(CatalogCalls.Placements one) {
        GroupPlacement placement = one.groups().get(0);
        GroupMembersResponse.Builder response =
                GroupMembersResponse.newBuilder().setMoving(placement.moving());
        placement.replicas().stream()
                .sorted(Comparator.comparing(GroupPlacement.Assignment::host))
                .forEach(it -> add(response, it.host(), roleOf(it, one.hosts())));
        return response.build();
    }

    private static GroupMembersResponse.Role roleOf(GroupPlacement.Assignment replica, Configuration hosts) {
        if (!replica.wanted()) {
            return GroupMembersResponse.Role.LEAVING;
        }
        return hosts.contains(replica.host()) ? GroupMembersResponse.Role.VOTER : GroupMembersResponse.Role.LOST;
    }

    private static void add(GroupMembersResponse.Builder response, Member host, GroupMembersResponse.Role role) {
        response.addMembersBuilder()
                .setNode(host.nodeId())
                .setDisk(host.diskId())
                .setRole(role);
    }

    /**
     * Called on the host's thread.
     *
     * @param group of a group that exists
     */
    static ReplicaStatusResponse status(HostCalls calls, GroupStatus group) {
        ReplicaStatusResponse.Builder response = ReplicaStatusResponse.newBuilder()
                .setNode(calls.nodeId())
                .setGroup(group.groupId())
                .setState(ReplicaStatusResponse.State.valueOf(group.state().name()))
                .setDetail(group.detail())
                .setHalt(group.halt() == null ? "" : group.halt().name());
        Status replica = group.replica();
        if (replica != null) {
            // A replica that starts knows only its snapshot to be committed.
            boolean provisional = replica.leaderId() == 0
                    && replica.commitIndex() == replica.snapshotIndex()
                    && replica.commitIndex() < replica.lastIndex();
            response.setProvisional(provisional)
                    .setLeader(replica.leaderId())
                    .setTerm(replica.term())
                    .setReplica(ReplicaMessages.details(
                            replica, group.condition(), calls.serviceLog(group.groupId()), provisional))
                    .setCommitIndex(replica.commitIndex())
                    .setAppliedIndex(group.appliedIndex())
                    .addAllVoters(nodeIds(replica.configuration().voters()));
        }
        return response.build();
    }

    private static ReplicaStatusResponse withPlacement(HostCalls calls, HostHealth health, GroupStatus group) {
        HostStatus host = health.status();
        ReplicaStatusResponse replica = status(calls, group).toBuilder()
                .setHealth(GroupHealth.of(group, host, Health.isDiskUsable(health.disk())))
                .build();
        return host.catalogLeaderId() == 0 || group.placement() == null
                ? replica
                : replica.toBuilder()
                        .addAllHosts(group.placement().hosts())
                        .addAllLostHosts(group.placement().lostHosts(host.hosts()))
                        .build();
    }

    /** Called on the host's thread. Needs no quorum, and wakes no group. */
    static HostStatusResponse status(HostHealth health, HostCalls calls, HostStatusRequest request) {
        GroupHost loop = calls.loop();
        HostStatus host = health.status();
        List<ReplicaStatusResponse> page =
                loop.groupIdsAfter(request.getAfter(), request.getWithReplicas() ? PAGE_REPLICAS_MAX : 0).stream()
                        .map(it -> withPlacement(calls, health, loop.status(it)))
                        .toList();
        return HostStatusResponse.newBuilder()
                .setCatalog(status(calls, loop.status(GroupCatalog.GROUP_ID)))
                .addAllReplicas(page)
                .setNode(host.self().nodeId())
                .setCatalogLeader(host.catalogLeaderId())
                .addAllHosts(nodeIds(host.hosts().members()))
                .addAllReachable(host.reachable())
                .setGroups(host.groups())
                .setDiskTrouble(
                        Health.isDiskUsable(health.disk())
                                ? ""
                                : health.disk().name().toLowerCase(Locale.ROOT))
                .setLeaders(host.leaders())
                .setLeaderless(host.leaderless())
                .setQuiet(host.quiet())
                .setHalted(host.halted())
                .setDegraded(host.degraded())
                .build();
    }

    private static List<Long> nodeIds(List<Member> members) {
        return members.stream().map(Member::nodeId).sorted().toList();
    }

    public static List<ReplicaPositionResponse.Voter> voters(List<Member> members) {
        return members.stream()
                .map(it -> ReplicaPositionResponse.Voter.newBuilder()
                        .setNode(it.nodeId())
                        .setReplica(it.diskId())
                        .build())
                .toList();
    }

    public static List<Member> members(List<ReplicaPositionResponse.Voter> voters) {
        return voters.stream()
                .map(it -> new Member(it.getNode(), it.getReplica()))
                .toList();
    }
}
