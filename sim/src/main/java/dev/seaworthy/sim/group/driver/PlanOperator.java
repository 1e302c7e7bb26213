package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.group.PlanCalls;
import dev.seaworthy.server.group.PlanCalls.Goal;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.group.PlanOracle;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.group.served.HostCall;
import dev.seaworthy.sim.group.served.InvalidCalls;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Begins, extends and cancels plans during the faults, and takes the power from whole zones. At rest, it begins plans
 * that must reach their goals.
 */
final class PlanOperator {
    private static final long CATALOG = GroupCatalog.GROUP_ID;

    /** Longer than a host waits for the catalog. */
    private static final int DEADLINE_TIMEOUTS = 15;

    private final World world;
    private final HostCluster cluster;
    private final GroupOperator operator;
    private final DrawSequence draws;
    private final DiscoveryOracle discovery;
    private int pending;

    /** Until then, a request with an unknown outcome may be executed. */
    private long undecidedNanos;

    PlanOperator(HostCluster cluster, GroupOperator operator) {
        this.cluster = cluster;
        this.operator = operator;
        world = cluster.world;
        draws = world.draws(RandomStream.OPERATOR, 3, 0);
        discovery = new DiscoveryOracle(cluster);
    }

    void start() {
        long healNanos = world.scenario().healNanos();
        if (cluster.plans.isEnabled()) {
            discovery.run();
        }
        long atNanos = 0;
        for (int left = cluster.plans.isEnabled() ? 2 + draws.below(5) : 0; left > 0; left--) {
            // Often while the plan before is in progress.
            atNanos = atNanos > 0 && draws.percent(60)
                    ? atNanos + draws.logUniform(1, 2 * world.timeoutNanos())
                    : draws.between(Math.min(healNanos, 2 * world.timeoutNanos()), healNanos);
            if (atNanos < healNanos) {
                world.after(atNanos, this::act);
            }
        }
    }

    private void act() {
        SimHost host = cluster.host(1 + draws.below(cluster.hosts.size()));
        switch (draws.below(10)) {
            case 0, 1, 2 -> plan(Goal.REBALANCE, 0, this::followUp);
            case 3, 4, 6 -> plan(Goal.DRAIN, host.id, this::followUp);
            case 5 -> replace(host, outcome -> {});
            case 7 -> undrain(host.id, () -> {});
            case 8 -> yieldLeaderships(host);
            default -> loseZoneOf(host);
        }
    }

    /** Plans are short, so a call at a random time would rarely meet one. */
    private void followUp(RequestOutcome begun) {
        int choice = world.now() < world.scenario().healNanos() ? draws.below(3) : 0;
        if (choice == 1) {
            call("a cancellation", (port, done) -> port.core().plans().cancel(ignoringValue(done)), outcome -> {});
        } else if (choice == 2) {
            plan(Goal.REBALANCE, 0, outcome -> {});
        }
    }

    /** Returns whether the cluster can do without the host. */
    boolean replace(SimHost host, Consumer<RequestOutcome> then) {
        boolean isLeft = operator.leaveToPlan(host);
        if (isLeft) {
            plan(Goal.REPLACE, host.id, then);
        }
        return isLeft;
    }

    private void plan(Goal goal, long nodeId, Consumer<RequestOutcome> then) {
        long successorId = draws.percent(40) ? 1 + draws.below(cluster.hosts.size()) : 0;
        PlanCalls.Request request =
                new PlanCalls.Request(goal, nodeId, successorId, draws.oneOf(List.of(1, 1, 2, 3, 32)), false);
        call(request.toString(), (port, done) -> port.core().plans().plan(request, ignoringValue(done)), then);
    }

    private void undrain(long nodeId, Runnable then) {
        call(
                "the end of n" + nodeId + "'s drain",
                (port, done) -> port.core().plans().undrain(nodeId, ignoringValue(done)),
                outcome -> then.run());
    }

    private static <T> Consumer<GroupReply<T>> ignoringValue(Consumer<GroupReply<Object>> done) {
        return reply -> done.accept(reply.withValue(true));
    }

    private void call(String name, HostCall.Start<Object> start, Consumer<RequestOutcome> then) {
        cluster.trace(0, CATALOG, () -> "the operator asks for " + name);
        pending++;
        HostCall<Object> call = new HostCall<>(CATALOG, true, name, (port, done) -> {
            cluster.onActivity(CATALOG);
            start.at(port, done);
        });
        long deadlineNanos = world.now() + DEADLINE_TIMEOUTS * world.timeoutNanos();
        new SimGroupClient(cluster.clients, 0)
                .call(CATALOG, call, RetryPolicy.WRITE, new SimGroupClient.Caller(deadlineNanos, outcome -> {
                    pending--;
                    undecidedNanos = outcome instanceof RequestOutcome.Unknown
                            ? world.now() + DEADLINE_TIMEOUTS * world.timeoutNanos()
                            : undecidedNanos;
                    then.accept(outcome);
                }));
    }

    private void yieldLeaderships(SimHost host) {
        HostProcess process = host.process;
        for (boolean yields : process == null ? List.<Boolean>of() : List.of(true, false)) {
            world.after(yields ? 0 : world.untilHeal(draws.logUniform(1, 2 * world.timeoutNanos())), () -> {
                cluster.liveGroups().forEach(GroupGhost::onChange);
                process.execute(it -> process.port.core().plans().yieldLeaderships(host.id, yields, reply -> {}));
            });
        }
    }

    private void loseZoneOf(SimHost any) {
        String zone = cluster.plans.zoneOf(any.id);
        long forNanos = world.untilHeal(draws.logUniform(world.timeoutNanos(), 10 * world.timeoutNanos()));
        for (SimHost host : cluster.hosts) {
            if (host.process != null
                    && (host == any || !zone.isEmpty() && zone.equals(cluster.plans.zoneOf(host.id)))) {
                host.crash();
                host.startAfter(forNanos);
            }
        }
    }

    /**
     * After the heal, lets the hosts have replicas again when the last plan has ended. Returns whether that is done.
     */
    boolean inspect() {
        if (!cluster.plans.isEnabled()) {
            return true;
        } else if (world.now() < world.scenario().healNanos() || !isIdle()) {
            return false;
        }
        operator.onPlansEnded();
        Optional<Member> drained = cluster.catalogGroup.oracles.committedConfiguration().members().stream()
                .filter(it -> cluster.plans.table().drainOf(it) != null)
                .findFirst();
        drained.ifPresent(it -> undrain(it.nodeId(), () -> {}));
        return drained.isEmpty();
    }

    private boolean isIdle() {
        return pending == 0
                && world.now() >= undecidedNanos
                && cluster.plans.table().plan() == null;
    }

    /** @param awaitRest runs an action when the cluster is at rest again */
    void checkAtRest(Consumer<Runnable> awaitRest, Runnable then) {
        SimHost host = cluster.host(1 + draws.below(cluster.hosts.size()));
        Member member = host.member();
        boolean replaces = draws.percent(50);
        Consumer<RequestOutcome> check = outcome -> awaitRest.accept(() -> {
            if (outcome instanceof RequestOutcome.Returned) {
                cluster.plans.checkEmptied(member, replaces);
            }
            create(() -> rebalance(awaitRest, then));
        });
        if (!cluster.plans.isEnabled()) {
            then.run();
        } else if (!replaces) {
            plan(Goal.DRAIN, host.id, check);
        } else if (!replace(host, check)) {
            create(() -> rebalance(awaitRest, then));
        }
    }

    private void create(Runnable then) {
        List<Member> candidates = cluster.plans.candidates();
        int replicas = 1 + draws.below(4);
        call(
                "a group with " + replicas + " replicas",
                (port, done) -> port.core().catalog().create(PlanOracle.PLACED_GROUP, replicas, reply -> {
                    if (reply instanceof GroupReply.Done<List<Long>> placed) {
                        cluster.plans.checkPlaced(candidates, placed.value());
                    }
                    done.accept(reply.withValue(true));
                }),
                outcome -> then.run());
    }

    private void rebalance(Consumer<Runnable> awaitRest, Runnable then) {
        int any = (int) cluster.catalogGroup
                .oracles
                .committedConfiguration()
                .voters()
                .get(0)
                .nodeId();
        new InvalidCalls(cluster.clients).makeAboutPlans(any);
        PlanCalls.Request dryRun = new PlanCalls.Request(Goal.REPLACE, any, 0, 1, true);
        call(dryRun.toString(), (port, done) -> port.core().plans().plan(dryRun, ignoringValue(done)), outcome -> {});
        call("the hosts", (port, done) -> port.core().plans().layout(false, ignoringValue(done)), outcome -> {});
        call(
                "the leaderships of n" + any,
                (port, done) -> port.core().plans().yieldLeaderships(any, false, ignoringValue(done)),
                outcome -> {});
        plan(
                Goal.REBALANCE,
                0,
                outcome -> awaitRest.accept(() -> {
                    if (outcome instanceof RequestOutcome.Returned) {
                        cluster.plans.checkBalanced();
                        discovery.checkAtRest();
                    }
                    then.run();
                }));
    }
}
