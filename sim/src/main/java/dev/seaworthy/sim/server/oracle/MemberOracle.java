package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the outcomes of requests about members against the committed configurations. Not thread safe. */
final class MemberOracle {
    static final String MEMBER_REQUESTS = "MemberRequests";

    private final ClusterFacts cluster;
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();
    private final TreeSet<Long> assigned = new TreeSet<>();
    /** No server knows that these ids were used, unless they have had a record. */
    private final TreeSet<Long> removedByOperator = new TreeSet<>();

    MemberOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    void committed(long index, Configuration configuration) {
        if (!configurations.isEmpty() && !cluster.wasAskedByServer(configuration)) {
            for (Member member : configurations.lastEntry().getValue().members()) {
                if (!has(configuration.members(), member.nodeId())) {
                    removedByOperator.add(member.nodeId());
                }
            }
        }
        configurations.put(index, configuration);
    }

    /** The configurations that were in force during a call. */
    Collection<Configuration> since(CallRecord<?> call) {
        return configurations
                .tailMap(configurations.floorKey(call.appliedIndex))
                .values();
    }

    void ended(CallRecord<?> call) {
        if (call.done() != null
                && call.request() instanceof MaintenanceRequest.MoveLeader move
                && cluster.leaderKnownTo(call.node) != move.nodeId()) {
            call.report(MEMBER_REQUESTS, "NOT_TRANSFERRED", "succeeded, but its target does not lead");
        }
        if (call.done() == null || !(call.done().value() instanceof MemberList list)) {
            return;
        }
        Long from = configurations.floorKey(call.committedIndex);
        if (call.request() instanceof MemberRequest.Change change
                && configurations.tailMap(from).values().stream().noneMatch(it -> reflects(it, change, list))) {
            call.report(MEMBER_REQUESTS, "NOT_CHANGED", "succeeded, but no committed configuration shows it");
        }
        if (call.request() instanceof MemberRequest.Join join) {
            checkJoin(call, new Member(list.members().get(0).member().nodeId(), join.diskId()), from);
        }
        long added = list.addedNodeId();
        boolean wasMember = !removedByOperator.contains(added)
                && configurations.headMap(from, true).values().stream().anyMatch(it -> has(it.members(), added));
        if (added != 0 && (!assigned.add(added) || wasMember)) {
            call.report(MEMBER_REQUESTS, "ID_REUSED", "got node id ", added, " a second time");
        }
    }

    private void checkJoin(CallRecord<?> call, Member joined, long from) {
        if (configurations.tailMap(from).values().stream()
                .noneMatch(it -> it.learners().contains(joined))) {
            call.report(MEMBER_REQUESTS, "NOT_CHANGED", "was admitted, but is no committed learner");
        }
    }

    private static boolean reflects(Configuration configuration, MemberRequest.Change change, MemberList list) {
        return switch (change) {
            case MemberRequest.Add _ -> has(configuration.learners(), list.addedNodeId());
            case MemberRequest.Remove remove -> !has(configuration.members(), remove.nodeId());
            case MemberRequest.Promote promote ->
                has(configuration.voters(), promote.nodeId()) && !has(configuration.voters(), promote.replaces());
            case MemberRequest.Rebind rebind ->
                configuration.learners().contains(new Member(rebind.nodeId(), rebind.diskId()));
            default -> true;
        };
    }

    static boolean has(List<Member> members, long nodeId) {
        return members.stream().anyMatch(member -> member.nodeId() == nodeId);
    }
}
