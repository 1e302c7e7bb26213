package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.sim.oracle.conformance.CalmOracle;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/** Shows one group to the {@link CalmOracle} while no host or link has a fault, and all its replicas are running. */
final class GroupCalmMonitor {
    private final World world;
    private final GroupGhost group;
    private final CalmOracle oracle;
    private long disturbances;

    GroupCalmMonitor(HostCluster cluster, GroupGhost group) {
        world = cluster.world();
        this.group = group;
        long delayNanos = cluster.spec.hosts().wakeNanos()
                + cluster.spec.frameNanos()
                + cluster.spec.hosts().jobNanos();
        oracle = new CalmOracle(group.nodes(), cluster.spec.limits(), delayNanos, group);
    }

    /** Checks the group from now on, once per election timeout, until it is deleted. */
    void start() {
        world.after(world.timeoutNanos(), () -> {
            if (!group.isDeleted()) {
                check();
                start();
            }
        });
    }

    /** A leader that was elected at this time steps down because of its disk. */
    void onSteppedDownForItsDisk(int node, long electedNanos) {
        if (world.disturbances().calmNanos() > world.now() - electedNanos + world.timeoutNanos()) {
            oracle.steppedDownForItsDisk(node);
        }
    }

    private void check() {
        boolean calm = world.disturbances().calmNanos() > 0
                && disturbances == world.disturbances().count();
        disturbances = world.disturbances().count();
        int node = group.oracles.leader();
        ReplicaMonitor leader = calm && node != 0 ? group.running(group.member(node)) : null;
        if (leader == null) {
            oracle.onDisturbed();
            return;
        }
        List<CalmOracle.NodeProgress> followers = new ArrayList<>();
        for (Member member : leader.core().configuration().members()) {
            ReplicaMonitor replica = group.running(member);
            if (replica == null || replica.core() == null) {
                oracle.onDisturbed();
                return;
            }
            if (member.nodeId() != node) {
                followers.add(progressOf(replica, leader));
            }
        }
        oracle.check(world.now(), leader.core().term(), progressOf(leader, leader), followers);
    }

    /**
     * A member that needs a snapshot shares the rate limit of the leader's host, so the chunks for any group count as
     * its progress. {@link TimingOracle} has a stricter bound on outcomes.
     */
    private CalmOracle.NodeProgress progressOf(ReplicaMonitor replica, ReplicaMonitor leader) {
        RaftCore core = replica.core();
        int node = replica.process.machine.id;
        return new CalmOracle.NodeProgress(
                node,
                replica.appliedIndex(),
                core.lastEntry(),
                leader.process.snapshotRate.chunks(),
                group.oracles.isRecovering(node),
                Long.MAX_VALUE);
    }
}
