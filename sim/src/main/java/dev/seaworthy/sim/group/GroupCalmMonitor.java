package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.sim.oracle.conformance.CalmOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.TreeMap;

/** Shows one group to the {@link CalmOracle} while a majority of its replicas is healthy. */
final class GroupCalmMonitor {
    /**
     * A member's position, which has not changed since its leader's host had sent so many chunks.
     *
     * @param ownChunks those that the member has been sent
     */
    private record Wait(long appliedIndex, EntryId last, long ownChunks, long hostChunks) {}

    private final World world;
    private final HostCluster cluster;
    private final GroupGhost group;
    private final CalmOracle oracle;

    /** By node, for the members that were behind the leader at the last check. */
    private final TreeMap<Integer, Wait> waits = new TreeMap<>();

    /** The healthy members at the last check. */
    private List<Member> healthy = List.of();

    private ReplicaMonitor checkedLeader;

    GroupCalmMonitor(HostCluster cluster, GroupGhost group) {
        this.cluster = cluster;
        world = cluster.world();
        this.group = group;
        long delayNanos = cluster.spec.hosts().wakeNanos()
                + cluster.spec.frameNanos()
                + cluster.spec.hosts().jobNanos();
        oracle = new CalmOracle(group.nodes(), cluster.spec.limits(), delayNanos, group);
    }

    /** Checks the group from now on, once per election timeout, until it is deleted. */
    void start() {
        world.checkAfter(world.timeoutNanos(), () -> {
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
        int node = group.oracles.leader();
        ReplicaMonitor leader = node == 0 ? null : group.running(group.member(node));
        List<Member> before = healthy;
        healthy = leader == null
                ? List.of()
                : leader.core().configuration().members().stream()
                        .filter(this::isHealthy)
                        .toList();
        if (!healthy.equals(before) || leader != checkedLeader) {
            onDisturbed();
        }
        if (world.judges(Check.REPLICATION_PROGRESSES, excuse(leader))) {
            List<CalmOracle.NodeProgress> followers = healthy.stream()
                    .filter(member -> member.nodeId() != node)
                    .map(member -> progressOf(group.running(member), leader))
                    .toList();
            oracle.check(world.now(), leader.core().term(), progressOf(leader, leader), followers);
        } else {
            onDisturbed();
        }
        checkedLeader = leader;
    }

    private void onDisturbed() {
        oracle.onDisturbed();
        waits.clear();
    }

    /** It may still lack data that it has lost. */
    private boolean isHealthy(Member member) {
        ReplicaMonitor replica = group.running(member);
        return replica != null
                && replica.core() != null
                && world.disturbances().healthyNanos((int) member.nodeId()) >= world.timeoutNanos();
    }

    private String excuse(ReplicaMonitor leader) {
        if (leader == null || !isHealthy(leader.id.member())) {
            return "no healthy member leads";
        }
        Configuration members = leader.core().configuration();
        return healthy.size() == members.members().size() || group.service.model.hasHealthyQuorum(members)
                ? null
                : "no majority is healthy";
    }

    /** {@link TimingOracle} has a stricter bound on outcomes. */
    private CalmOracle.NodeProgress progressOf(ReplicaMonitor replica, ReplicaMonitor leader) {
        RaftCore core = replica.core();
        int node = replica.process.machine.id;
        return new CalmOracle.NodeProgress(
                node,
                replica.appliedIndex(),
                core.lastEntry(),
                chunksOf(replica, leader),
                group.oracles.isRecovering(node),
                Long.MAX_VALUE);
    }

    /**
     * The transfers of a host share its rate limit, and take turns. The chunks for others therefore count as a member's
     * progress, but only as many as one round has.
     */
    private long chunksOf(ReplicaMonitor replica, ReplicaMonitor leader) {
        int node = replica.process.machine.id;
        long hostChunks = leader.process.snapshotRate.chunks();
        Wait before = waits.remove(node);
        if (replica.appliedIndex() >= leader.appliedIndex()) {
            return 0;
        }
        long since = before == null ? hostChunks : before.hostChunks();
        Wait wait = new Wait(replica.appliedIndex(), replica.core().lastEntry(), group.chunks[node], since);
        if (!wait.equals(before)) {
            wait = new Wait(wait.appliedIndex(), wait.last(), wait.ownChunks(), hostChunks);
        }
        waits.put(node, wait);
        return Math.min(hostChunks, wait.hostChunks() + (long) cluster.groups.size() * group.nodes());
    }
}
