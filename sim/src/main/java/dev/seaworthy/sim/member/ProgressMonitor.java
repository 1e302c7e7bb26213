package dev.seaworthy.sim.member;

import dev.seaworthy.sim.oracle.conformance.CalmOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.service.ElectionMonitor;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/** Shows a healthy majority to the {@link ElectionMonitor} and, when it has a leader, to the {@link CalmOracle}. */
final class ProgressMonitor {

    private final World world;
    private final MemberCluster cluster;
    private final CalmOracle oracle;
    private final ElectionMonitor elections;
    private final PriorityMonitor priorities;

    /** The healthy machines at the last check. */
    private List<SimNode> healthy = List.of();

    ProgressMonitor(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        oracle = new CalmOracle(world.scenario(), world);
        elections = new ElectionMonitor(world, cluster.service());
        priorities = new PriorityMonitor(cluster);
        world.disturbances().onBegin(this::onDisturbed);
    }

    /** What happens to a machine that is broken already changes nothing. */
    private void onDisturbed(int node) {
        if (node == Disturbances.ALL || healthy.contains(cluster.node(node))) {
            oracle.onDisturbed();
        }
    }

    void onEvent(TriggerEvent event) {
        elections.onEvent(event);
    }

    void onSlowLeaderReplaced(int follower) {
        elections.onSlowLeaderReplaced(follower);
        priorities.onSlowLeaderReplaced(cluster.node(follower).core().leaderId());
    }

    void onTransferForPriority(SimNode leader) {
        priorities.onTransfer(leader);
        cluster.onEvent(TriggerEvent.TRANSFER_STARTED, leader.id());
    }

    /** A leader that was elected at this time steps down because of its disk. */
    void steppedDownForItsDisk(int node, long electedNanos) {
        if (world.disturbances().calmNanos() > world.now() - electedNanos && cluster.judgesCauses()) {
            oracle.steppedDownForItsDisk(node);
        }
    }

    /** A read has timed out that arrived at this time, when the log was committed up to this index. */
    void readTimedOut(SimNode node, long askedNanos, long committedIndex) {
        int leader = cluster.oracles().leader();
        // The last look was before the heal, and a change of members in between may have cut the node off.
        if (leader != 0
                && healthy.contains(node)
                && world.now() < world.scenario().healNanos()
                && cluster.node(leader).configuration().contains(node.member())
                && cluster.node(leader).configurationIndex() < committedIndex
                && node.appliedIndex() >= committedIndex) {
            oracle.readTimedOut(node.id(), cluster.node(leader).core().term(), askedNanos);
        }
    }

    /** Checks the cluster now, and twice per election timeout. */
    void checkUntilHeal() {
        check();
        if (world.now() + world.timeoutNanos() / 2 < world.scenario().healNanos()) {
            world.checkAfter(world.timeoutNanos() / 2, this::checkUntilHeal);
        }
    }

    private void check() {
        int id = cluster.oracles().leader();
        List<SimNode> before = healthy;
        healthy = cluster.nodes().stream()
                .filter(node -> cluster.service().isHealthy(node.id()))
                .toList();
        elections.check();
        if (id != 0) {
            priorities.check(cluster.node(id));
        }
        if (!healthy.equals(before)) {
            oracle.onDisturbed();
        }
        if (!cluster.judgesCauses() || !world.judges(Check.REPLICATION_PROGRESSES, progressExcuse(id))) {
            oracle.onDisturbed();
            return;
        }
        SimNode leader = cluster.node(id);
        List<CalmOracle.NodeProgress> followers = new ArrayList<>();
        for (SimNode node : healthy) {
            if (node.id() != id && leader.configuration().contains(node.member())) {
                followers.add(progressOf(node));
            }
        }
        oracle.check(world.now(), leader.core().term(), progressOf(leader), followers);
    }

    private String progressExcuse(int leader) {
        if (leader == 0 || !healthy.contains(cluster.node(leader))) {
            return "no healthy member leads";
        }
        return healthy.size() == cluster.nodes().size()
                        || cluster.service()
                                .hasHealthyQuorum(cluster.node(leader).configuration())
                ? null
                : "no majority is healthy";
    }

    private CalmOracle.NodeProgress progressOf(SimNode node) {
        return new CalmOracle.NodeProgress(
                node.id(),
                node.appliedIndex(),
                node.core().lastEntry(),
                node.monitor().chunks(),
                node.isRecovering(),
                world.outcomes().owesSince(node.id()));
    }
}
