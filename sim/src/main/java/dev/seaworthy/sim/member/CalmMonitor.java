package dev.seaworthy.sim.member;

import dev.seaworthy.sim.oracle.conformance.CalmOracle;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/** Knows when a run is calm, and shows the cluster to the {@link CalmOracle} then. Not thread safe. */
final class CalmMonitor {
    private final World world;
    private final MemberCluster cluster;
    private final CalmOracle oracle;

    CalmMonitor(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        oracle = new CalmOracle(world.scenario(), world);
        world.disturbances().onBegin(oracle::onDisturbed);
    }

    /** Whether a fault is active, or work that one has delayed is still under way. */
    boolean hasFault() {
        return world.disturbances().calmNanos() == 0;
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
        // An older release may lack the means to bring a member up to date.
        if (hasFault() || id == 0 || !cluster.nodes().stream().allMatch(node -> node.isUp() && node.isNewest())) {
            oracle.onDisturbed();
            return;
        }
        SimNode leader = cluster.node(id);
        List<CalmOracle.NodeProgress> followers = new ArrayList<>();
        for (SimNode node : cluster.nodes()) {
            if (node.id() != id && leader.configuration().contains(node.member())) {
                followers.add(progressOf(node));
            }
        }
        oracle.check(world.now(), leader.core().term(), progressOf(leader), followers);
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
