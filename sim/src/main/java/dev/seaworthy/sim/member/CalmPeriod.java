package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.World;

/**
 * Knows since when a served cluster has been calm: no fault is active, all members run the newest release and follow
 * one leader closely, and neither the leader nor the configuration changes. Not thread safe.
 */
final class CalmPeriod {
    private final World world;
    private final MemberCluster cluster;
    private long sinceNanos = Long.MAX_VALUE;
    /** The leader's last index at the last check, and at the one before. */
    private long lastIndex;

    private long dueIndex;

    CalmPeriod(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
    }

    /** {@link Long#MAX_VALUE} if the cluster is not calm. */
    long sinceNanos() {
        return cluster.calm().hasFault() ? Long.MAX_VALUE : sinceNanos;
    }

    void disturb() {
        sinceNanos = Long.MAX_VALUE;
    }

    void onEvent(TriggerEvent event) {
        switch (event) {
            case BECAME_LEADER, STEPPED_DOWN, CONFIGURATION_APPENDED, TRANSFER_STARTED -> disturb();
            default -> {}
        }
    }

    /** Called twice per progress unit. */
    void check() {
        int leader = cluster.oracles().leader();
        boolean calm = leader != 0 && !cluster.calm().hasFault() && isSteady(cluster.node(leader));
        sinceNanos = calm ? Math.min(sinceNanos, world.now()) : Long.MAX_VALUE;
        dueIndex = lastIndex;
        lastIndex = leader == 0
                ? lastIndex
                : cluster.node(leader).core().lastEntry().index();
    }

    private boolean isSteady(SimNode leader) {
        Configuration configuration = leader.configuration();
        // During a transfer, the leader rejects writes. Other oracles bound how long it may take.
        if (configuration.isJoint()
                || leader.core().status().transferTarget() != null
                || leader.configurationIndex() != cluster.oracles().committedConfigurationIndex()) {
            return false;
        }
        for (Member member : configuration.members()) {
            SimNode node = member.nodeId() > world.scenario().nodes() ? null : cluster.node((int) member.nodeId());
            if (node == null || !node.member().equals(member)) {
                // A learner that does not exist delays nothing, unless the leader remembers that it ran an old release.
                if (configuration.isVoter(member) || node != null && beganWithOldRelease(node)) {
                    return false;
                }
            } else if (!node.isUp()
                    || !node.isNewest()
                    || node.isRecovering()
                    || node.core().leaderId() != leader.id()
                    || node.appliedIndex() < dueIndex) {
                return false;
            }
        }
        return true;
    }

    private boolean beganWithOldRelease(SimNode node) {
        return world.scenario().machines().get(node.id() - 1).capabilities() != Capabilities.ALL;
    }
}
