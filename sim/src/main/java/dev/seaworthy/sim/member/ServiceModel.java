package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.sim.oracle.ServiceBounds;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which members must serve, and since when. Every bound on time before the end of a run refers to this.
 *
 * <p>A member is <em>healthy</em> if it runs the newest release and no fault affects it. It <em>serves</em> if it also
 * has all its data and follows the leader closely, as a majority does, and neither the leader nor the configuration
 * changes. The other members do not matter. {@link ProgressMonitor} checks that a healthy majority gets there.
 */
final class ServiceModel {
    private static final long NEVER = Long.MAX_VALUE;

    /** A leader with these faults may stay, and then has to let the others serve. */
    private static final Set<FaultKind> TOLERABLE = EnumSet.of(FaultKind.SLOW_DISK, FaultKind.FILE_SHORTAGE);

    /** For how many progress units the frames that another fault has delayed may still arrive. */
    private static final int AFTEREFFECT_UNITS = 4;

    private final World world;
    private final MemberCluster cluster;
    private final ServiceBounds bounds;

    /** By node, since when it has been healthy and has followed the leader closely. */
    private final long[] followsSinceNanos;

    /** Since when that holds for a majority. */
    private long sinceNanos = NEVER;

    private int leader;

    /** The leader's last index at the last check, and at the one before. */
    private long lastIndex;

    private long dueIndex;

    ServiceModel(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        bounds = ServiceBounds.of(world.scenario());
        followsSinceNanos = new long[world.scenario().nodes() + 1];
        Arrays.fill(followsSinceNanos, NEVER);
        world.disturbances().onBegin(this::disturb);
    }

    ServiceBounds bounds() {
        return bounds;
    }

    boolean isHealthy(SimNode node) {
        return node.isUp() && node.isNewest() && world.disturbances().healthyNanos(node.id()) > 0;
    }

    /** Whether the healthy members that have all their data are a quorum. */
    boolean hasHealthyQuorum(Configuration configuration) {
        return isQuorum(configuration, node -> isHealthy(node) && !node.isRecovering());
    }

    private boolean isQuorum(Configuration configuration, Predicate<SimNode> counts) {
        return configuration.isQuorum(member -> {
            SimNode node = member.nodeId() > world.scenario().nodes() ? null : cluster.node((int) member.nodeId());
            return node != null && node.member().equals(member) && counts.test(node);
        });
    }

    /** Since when a majority has served; {@link Long#MAX_VALUE} if none does. */
    long servingSinceNanos() {
        return sinceNanos;
    }

    /** The same for one member. */
    long servingSinceNanos(int node) {
        return Math.max(sinceNanos, followsSinceNanos[node]);
    }

    /** Why a call that has arrived at this time need not succeed; null if it must. */
    String excuse(int node, long arrivedNanos) {
        if (servingSinceNanos(node) <= arrivedNanos - bounds.settleNanos()) {
            // Members are checked only periodically.
            return cluster.node(node).core().leaderId() == 0
                            && world.network().hasStalled(arrivedNanos - bounds.settleNanos())
                    ? "a delayed message holds up a link"
                    : null;
        } else if (!cluster.oracles().isMember(node)) {
            return "the process is no member";
        } else if (!isHealthy(cluster.node(node))) {
            return "the process has a fault";
        } else if (!hasHealthyQuorum(cluster.oracles().committedConfiguration())) {
            return "no majority is healthy";
        }
        return leader != 0 && !isHealthy(cluster.node(leader)) ? "the leader has a fault" : "the majority is settling";
    }

    /** Something may hold up a member for a while, or {@linkplain Disturbances#ALL all}. */
    void disturb(int node) {
        if (node == Disturbances.ALL || node == leader) {
            Arrays.fill(followsSinceNanos, NEVER);
        }
        followsSinceNanos[node] = NEVER;
        updateMajority();
    }

    void onEvent(TriggerEvent event, int node) {
        switch (event) {
            case BECAME_LEADER -> disturb(Disturbances.ALL);
            case STEPPED_DOWN, CONFIGURATION_APPENDED, TRANSFER_STARTED -> disturb(node);
            default -> {}
        }
    }

    /** Called twice per progress unit. */
    void check() {
        leader = cluster.oracles().leader();
        boolean isLed = leader != 0 && isSteady(cluster.node(leader));
        for (SimNode node : cluster.nodes()) {
            followsSinceNanos[node.id()] =
                    isLed && follows(node) ? Math.min(followsSinceNanos[node.id()], world.now()) : NEVER;
        }
        updateMajority();
        dueIndex = lastIndex;
        lastIndex = leader == 0
                ? lastIndex
                : cluster.node(leader).core().lastEntry().index();
    }

    /** During a transfer, the leader rejects writes. Other oracles bound how long it may take. */
    private boolean isSteady(SimNode leading) {
        return (isHealthy(leading) || leadsInSpiteOfItsDisk(leading))
                && !leading.configuration().isJoint()
                && leading.core().status().transferTarget() == null
                && leading.configurationIndex() == cluster.oracles().committedConfigurationIndex();
    }

    /** The others commit without the leader's disk, as long as it has their entries in memory. */
    private boolean leadsInSpiteOfItsDisk(SimNode leading) {
        return leading.isNewest()
                && !leading.hasDatabase()
                && world.faults()
                        .hasSufferedOnly(
                                leading.id(),
                                TOLERABLE,
                                AFTEREFFECT_UNITS * world.scenario().progressUnitNanos());
    }

    private boolean follows(SimNode node) {
        return isHealthy(node)
                && cluster.oracles().isMember(node.id())
                && !node.isRecovering()
                && node.core().leaderId() == leader
                && node.appliedIndex() >= dueIndex;
    }

    private void updateMajority() {
        sinceNanos = NEVER;
        for (long nanos : followsSinceNanos) {
            if (nanos < sinceNanos
                    && isQuorum(
                            cluster.oracles().committedConfiguration(),
                            node -> followsSinceNanos[node.id()] <= nanos)) {
                sinceNanos = nanos;
            }
        }
    }
}
