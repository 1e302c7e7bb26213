package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.availability.LogCacheOracle;
import dev.seaworthy.sim.availability.ReplicaSet;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.disk.SharedDisk;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import java.util.List;

/**
 * Checks that the healthy majority of a group elects a leader, serves and moves, whatever happens to the other hosts
 * and groups.
 */
public final class GroupServiceOracle implements ReplicaSet {

    private static final String EXHAUSTED = "a queue or a budget is exhausted";

    public final ServiceModel model;
    final FailoverOracle failover;

    private final World world;
    private final HostCluster cluster;
    private final GroupGhost group;

    /** The leader that a command has reached while its disk was full; 0 for none. */
    private int calledWhileFull;

    /** Since when the group must have raised its version, because all members had served. It never falls. */
    private long negotiatedNanos = Long.MAX_VALUE;

    GroupServiceOracle(HostCluster cluster, GroupGhost group) {
        this.cluster = cluster;
        this.group = group;
        world = cluster.world;
        model = new ServiceModel(world, this);
        failover = new FailoverOracle(cluster, group);
    }

    /** Called twice per election timeout. */
    public void check() {
        int leader = group.oracles.leader();
        calledWhileFull = leader == calledWhileFull && isFull(leader) ? leader : 0;
        model.check();
        failover.check();
        if (negotiatedNanos == Long.MAX_VALUE && isWhollySettled(world.now())) {
            negotiatedNanos = world.now();
        }
        checkMove();
        checkCaches(leader);
    }

    /** On a host, only leaders keep applied entries in memory. */
    private void checkCaches(int leader) {
        for (SimHost host : cluster.hosts) {
            if (replica(host.id) != null && (host.id == leader || isSettled(host.id, world.now()))) {
                boolean leads = model.monitor().leaderOf(host.id) == host.id;
                LogCacheOracle.check(
                        this, host.id, leads ? cluster.spec.options().memoryPartBytes() : 0);
            }
        }
    }

    /** Whether a replica had served for a while at this time, as part of a majority, and has done so since. */
    boolean isSettled(int node, long nanos) {
        return model.servingSinceNanos(node) <= nanos - TimeBound.REACTION.nanos(world.scenario());
    }

    /** The same for all members, and without a flood. */
    public boolean isWhollySettled(long nanos) {
        return group.flooders == 0
                && group.oracles.committedConfiguration().members().stream()
                        .allMatch(it -> isSettled((int) it.nodeId(), nanos) && model.runs(it));
    }

    private void checkMove() {
        if (group.placement() != null && group.placement().moving()) {
            String excuse = moveExcuse();
            long chunkNanos = excuse == null
                    ? cluster.host(group.oracles.leader()).process.snapshotRate.sentNanos()
                    : 0;
            model.pending(
                    Obligation.MOVE,
                    List.of(group.placement(), group.oracles.committedConfigurationIndex(), chunkNanos),
                    excuse,
                    0,
                    "the move to the healthy hosts ",
                    group.placement().hosts(),
                    " does not go on");
        }
    }

    private String moveExcuse() {
        ServiceModel catalog = cluster.catalogGroup.service.model;
        if (model.servingSinceNanos() > world.now()
                || group.oracles.leader() == 0
                || catalog.excuse(group.oracles.leader(), world.now()) != null) {
            return "the group or the catalog does not serve";
        } else if (!model.divergences().blockingPromotions().isEmpty()) {
            return "a learner or every voter has a wrong state";
        }
        return group.placement().target().stream()
                        .allMatch(it -> catalog.excuse((int) it.nodeId(), world.now()) == null
                                && (model.runs(it) || awaitsCreation(it)))
                ? null
                : "a new host has a fault";
    }

    private boolean awaitsCreation(Member replica) {
        SharedDisk disk = cluster.host(replica.nodeId()).disk;
        return group.placement().replicaOn(disk.member) != null
                && !disk.owners(StoredReplica.REGISTRY).contains(new ReplicaId(group.id, replica));
    }

    private boolean isFull(int node) {
        return world.faults().suffers(node, FaultKind.FULL_DISK::equals);
    }

    /** A host has passed a command to its replica. */
    void onProposed(int node) {
        calledWhileFull = node == group.oracles.leader() && isFull(node) ? node : calledWhileFull;
    }

    /** @param reply null if there is none within the bound */
    void onCallEnded(int node, long arrivedNanos, boolean isProposal, GroupReply<?> reply) {
        boolean redirected = reply instanceof GroupReply.Failed<?> failed
                && failed.failure() == GroupReply.Failure.NOT_LEADER
                && failed.nextNodeId() == group.oracles.leader()
                && failed.nextNodeId() != node;
        boolean awaitsVersions = reply instanceof GroupReply.Failed<?> failed
                && failed.message().contains("runs version")
                && (arrivedNanos < negotiatedNanos && !model.allServe(arrivedNanos - world.timeoutNanos())
                        || cluster.upgrades() && arrivedNanos < group.history.upgradedNanos + world.timeoutNanos());
        String excuse = isFlooded(node) || isProposal && group.history.isOverloaded(arrivedNanos)
                ? EXHAUSTED
                : model.excuseOfCall(node, arrivedNanos);
        long fullNanos = world.faults().diskFullNanos();
        if (excuse == null
                && reply instanceof GroupReply.Failed<?> failed
                && failed.message().contains("disk is full")
                && fullNanos >= 0
                && fullNanos < arrivedNanos
                && arrivedNanos < fullNanos + cluster.spec.storage().pollNanos() + world.timeoutNanos()) {
            // A host notices free space at its next poll. Its last notice is valid for a timeout, if the next is lost.
            excuse = "a disk was full a moment ago";
        }
        if (awaitsVersions) {
            excuse = "a broken member may run a release without the feature";
        }
        if (world.judges(Check.CALL_SUCCEEDS, excuse, "a group")
                && !redirected
                && !(reply instanceof GroupReply.Done)) {
            group.report(
                    Obligation.AVAILABILITY,
                    "NOT_SERVED",
                    "a majority is healthy, but ",
                    Sentence.node(node),
                    reply instanceof GroupReply.Failed<?> failed
                            ? " fails a call: " + failed.message()
                            : " does not answer a call");
        }
    }

    /** Why a call that has arrived at this time need not succeed; null if it must. */
    public String excuse(int node, long arrivedNanos) {
        return isFlooded(node) ? EXHAUSTED : model.excuse(node, arrivedNanos);
    }

    private boolean isFlooded(int node) {
        return group.flooders > 0
                || cluster.port(node) != null && cluster.port(node).isOutOfBudget();
    }

    @Override
    public Oracles oracles() {
        return group.oracles;
    }

    @Override
    public Replica replica(int node) {
        HostProcess process = cluster.host(node).process;
        ReplicaMonitor running = process == null ? null : process.running(group.id);
        return running == null ? null : running.replica();
    }

    @Override
    public boolean isRecovering(int node) {
        return group.oracles.isRecovering(node);
    }

    @Override
    public boolean hasDatabase(int node) {
        return group.durable != null;
    }

    /** A quiet group learns of a full disk with its next request. */
    @Override
    public boolean suffersFromFullDisk(int node) {
        return node == calledWhileFull;
    }

    @Override
    public void report(FailureSignature failure, Object... story) {
        group.report(failure, story);
    }

    @Override
    public boolean isPaused(int node) {
        return cluster.host(node).isPaused();
    }

    @Override
    public long firstIndex(int node) {
        return cluster.host(node).process.running(group.id).firstIndex();
    }

    @Override
    public long compactableIndex(int node) {
        return cluster.host(node).process.running(group.id).turns.compactableIndex();
    }

    /** The transfers of a host take turns, and each replica has at most one. */
    @Override
    public long rateLimitNanos(int node) {
        long bytes = (long) cluster.groups.size()
                * group.nodes()
                * cluster.spec.limits().chunkBytesMax();
        boolean sends = world.now() - cluster.host(node).process.snapshotRate.sentNanos()
                < TimeBound.REACTION.nanos(world.scenario());
        return sends ? bytes * 1_000_000_000L / cluster.spec.options().snapshotBytesPerSecond() : 0;
    }
}
