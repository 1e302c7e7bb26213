package dev.seaworthy.client;

import dev.seaworthy.etcd.groups.CancelPlanRequest;
import dev.seaworthy.etcd.groups.DrainLeadersRequest;
import dev.seaworthy.etcd.groups.DrainLeadersResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostRequest;
import dev.seaworthy.etcd.groups.HostsRequest;
import dev.seaworthy.etcd.groups.PlanRequest;
import dev.seaworthy.retry.RetryPolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Moves the replicas of a cluster of hosts as a whole; get it from {@link GroupClient#plans}. A <i>plan</i> empties
 * some hosts, or evens out all of them. The hosts carry it out, also across crashes, and no move gives a group fewer
 * replicas or zones. A call during a plan adds its goal to that plan, so every call may be repeated.
 *
 * <p>The futures complete when the plan has begun, and fail with a {@link StateMachineException}. All hosts need
 * release 0.6.0. Immutable and thread safe.
 */
public final class HostPlans {
    private static final int MOVES_CEILING = 1_000;

    private final ClientRequests catalog;
    private final Duration timeout;
    private final PlanRequest options;

    /**
     * The moves of a plan. Immutable.
     *
     * @param moves how many groups move
     * @param replicasAfter the replicas that each host will have, by node id
     * @param criticalGroups how many groups the loss of one zone would then stop
     */
    public record Plan(int moves, Map<Long, Integer> replicasAfter, int criticalGroups) {
        /** Copies the map. */
        public Plan {
            replicasAfter = Collections.unmodifiableMap(new TreeMap<>(replicasAfter));
        }
    }

    /**
     * How far a plan is. Immutable.
     *
     * @param movesPlanned an estimate, which includes those that are done
     * @param movingGroups those that move now
     */
    public record Progress(int movesPlanned, int movesDone, List<Long> movingGroups) {
        /** Copies the list. */
        public Progress {
            movingGroups = List.copyOf(movingGroups);
        }
    }

    HostPlans(ClientRequests catalog, Duration timeout, PlanRequest options) {
        this.catalog = catalog;
        this.timeout = timeout;
        this.options = options;
    }

    /**
     * A view whose plans are only computed. Its methods that change something without a plan, such as {@link #cancel},
     * throw {@link IllegalStateException}.
     */
    public HostPlans dryRun() {
        return new HostPlans(
                catalog, timeout, options.toBuilder().setDryRun(true).build());
    }

    /**
     * A view whose plans move at most so many groups at a time; by default 32.
     *
     * @throws IllegalArgumentException unless it is from 1 to 1,000
     */
    public HostPlans withMovesMax(int groups) {
        if (groups < 1 || groups > MOVES_CEILING) {
            throw new IllegalArgumentException(
                    "a plan moves 1 to " + MOVES_CEILING + " groups at a time, not " + groups);
        }
        return new HostPlans(
                catalog, timeout, options.toBuilder().setMovesMax(groups).build());
    }

    /** Evens out the hosts, spreads each group over the zones, and replaces the replicas of removed hosts. */
    public CompletableFuture<Plan> rebalance() {
        return begin(PlanRequest.Goal.REBALANCE, 0, 0);
    }

    /**
     * Moves all replicas off a host, which then gets no new ones until it is {@linkplain #undrain undrained}. Refused
     * if a group would have fewer replicas or zones.
     */
    public CompletableFuture<Plan> drain(long nodeId) {
        return begin(PlanRequest.Goal.DRAIN, nodeId, 0);
    }

    /**
     * Drains a host, which may be down, and then removes it from the cluster.
     *
     * @param successorId the host that gets its replicas where the zones allow that; 0 to spread them over all hosts
     */
    public CompletableFuture<Plan> replace(long nodeId, long successorId) {
        return begin(PlanRequest.Goal.REPLACE, nodeId, successorId);
    }

    private CompletableFuture<Plan> begin(PlanRequest.Goal goal, long nodeId, long successorId) {
        PlanRequest request = options.toBuilder()
                .setGoal(goal)
                .setNode(nodeId)
                .setSuccessor(successorId)
                .build();
        return catalog.call(GroupsGrpc.getPlanMethod(), request, RetryPolicy.WRITE, timeout, plan -> {
            Map<Long, Integer> loads = new TreeMap<>();
            plan.getLoadsList().forEach(it -> loads.put(it.getNode(), it.getAfter()));
            return new Plan(plan.getMoves(), loads, plan.getCriticalGroups());
        });
    }

    /** Empty if no plan is in progress. */
    public CompletableFuture<Optional<Progress>> progress() {
        return catalog.call(
                GroupsGrpc.getHostsMethod(),
                HostsRequest.getDefaultInstance(),
                RetryPolicy.READ,
                timeout,
                hosts -> Optional.of(hosts.getPlan())
                        .filter(any -> hosts.hasPlan())
                        .map(it -> new Progress(it.getMovesPlanned(), it.getMovesDone(), it.getMovingGroupsList())));
    }

    /** Ends the plan. Moves that have begun go on, and drained hosts stay drained. */
    public CompletableFuture<Void> cancel() {
        refuseDryRun("cancel");
        return catalog.call(
                GroupsGrpc.getCancelPlanMethod(),
                CancelPlanRequest.getDefaultInstance(),
                RetryPolicy.WRITE,
                timeout,
                done -> null);
    }

    /** Lets a drained host get new groups again. Only a {@link #rebalance} moves existing ones to it. */
    public CompletableFuture<Void> undrain(long nodeId) {
        refuseDryRun("undrain");
        HostRequest request = HostRequest.newBuilder().setNode(nodeId).build();
        return catalog.call(GroupsGrpc.getUndrainMethod(), request, RetryPolicy.WRITE, timeout, done -> null);
    }

    /**
     * Makes a host give away its leaderships until its next start. Repeat it until the result is 0, and then restart
     * the host.
     *
     * @return how many groups with another voter it still leads
     */
    public CompletableFuture<Integer> drainLeaders(long nodeId) {
        refuseDryRun("drainLeaders");
        return setDrainsLeaders(nodeId, true, DrainLeadersResponse::getLeaders);
    }

    /** Ends {@link #drainLeaders} without a restart, so that the host takes leaderships again. */
    public CompletableFuture<Void> undrainLeaders(long nodeId) {
        refuseDryRun("undrainLeaders");
        return setDrainsLeaders(nodeId, false, done -> null);
    }

    private <T> CompletableFuture<T> setDrainsLeaders(
            long nodeId, boolean drains, Function<DrainLeadersResponse, T> result) {
        DrainLeadersRequest request = DrainLeadersRequest.newBuilder()
                .setNode(nodeId)
                .setResume(!drains)
                .build();
        return catalog.call(GroupsGrpc.getDrainLeadersMethod(), request, RetryPolicy.IDEMPOTENT_WRITE, timeout, result);
    }

    private void refuseDryRun(String method) {
        if (options.getDryRun()) {
            throw new IllegalStateException(method + " has no dry run; call it without dryRun()");
        }
    }
}
