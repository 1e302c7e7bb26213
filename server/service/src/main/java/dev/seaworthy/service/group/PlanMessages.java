package dev.seaworthy.service.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostRegistry;
import dev.seaworthy.engine.placement.MovePlan;
import dev.seaworthy.etcd.groups.DrainLeadersResponse;
import dev.seaworthy.etcd.groups.HostsResponse;
import dev.seaworthy.etcd.groups.PlanRequest;
import dev.seaworthy.etcd.groups.PlanResponse;
import dev.seaworthy.server.group.PlanCalls;
import java.util.List;

/** Converts the requests and responses about the placement of replicas. Stateless. */
final class PlanMessages {
    private static final int NAMED_MAX = 1_000;

    private PlanMessages() {}

    /** @throws IllegalArgumentException if it has the goal of a later release */
    static PlanCalls.Request requestOf(PlanRequest request) {
        if (request.getGoal() == PlanRequest.Goal.UNRECOGNIZED) {
            throw new IllegalArgumentException("this release does not know the goal " + request.getGoalValue());
        }
        return new PlanCalls.Request(
                PlanCalls.Goal.valueOf(request.getGoal().name()),
                request.getNode(),
                request.getSuccessor(),
                request.getMovesMax() == 0 ? PlanCalls.MOVES_DEFAULT : request.getMovesMax(),
                request.getDryRun());
    }

    static PlanResponse plan(MovePlan plan) {
        PlanResponse.Builder response =
                PlanResponse.newBuilder().setMoves(plan.moves().size()).setCriticalGroups(plan.criticalGroups());
        plan.loads()
                .forEach(it -> response.addLoadsBuilder()
                        .setNode(it.host().nodeId())
                        .setBefore(it.before())
                        .setAfter(it.after()));
        plan.moves().stream()
                .limit(NAMED_MAX)
                .forEach(it -> response.addFirstMovesBuilder()
                        .setGroup(it.from().groupId())
                        .addAllFrom(it.from().hosts())
                        .addAllTo(it.to().stream().map(Member::nodeId).sorted().toList()));
        return response.build();
    }

    static HostsResponse layout(long nodeId, PlanCalls.Layout layout) {
        HostsResponse.Builder response =
                HostsResponse.newBuilder().setNode(nodeId).setCriticalZone(layout.criticalZone());
        for (HostRegistry.Host host : layout.hosts()) {
            HostsResponse.Host.Builder row = response.addHostsBuilder()
                    .setNode(host.member().nodeId())
                    .setVoter(host.isVoter())
                    .setReachable(host.isReachable())
                    .setDegraded(host.isDegraded())
                    .setDrained(host.isDrained())
                    .setReplicas(host.replicas());
            if (host.record() != null) {
                row.setPeerAddress(host.record().peerAddress())
                        .setClientAddress(host.record().clientAddress())
                        .setZone(host.record().zone());
            }
        }
        if (layout.plan() != null) {
            response.getPlanBuilder()
                    .setMovesPlanned(layout.plan().movesPlanned())
                    .setMovesDone(layout.plan().movesDone())
                    .addAllMovingGroups(layout.movingGroups());
        }
        return response.build();
    }

    static DrainLeadersResponse leaders(List<Long> groupIds) {
        return DrainLeadersResponse.newBuilder()
                .setLeaders(groupIds.size())
                .addAllFirstGroups(groupIds.subList(0, Math.min(groupIds.size(), NAMED_MAX)))
                .build();
    }
}
