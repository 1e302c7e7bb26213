package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.World;
import java.util.List;

/**
 * Notices what the healthy members of a healthy leader have yet to do. At the end of a run, the next leader or a
 * client's retry may have masked a stall.
 */
final class ProgressMonitor {
    private final World world;
    private final ServiceModel service;
    private final ServiceMonitor seen;
    private final ReplicaSet replicas;

    /** By node, up to where its log has to be compacted. */
    private final long[] compactionIndexes;

    ProgressMonitor(World world, ServiceModel service) {
        this.world = world;
        this.service = service;
        seen = service.monitor();
        replicas = service.replicas;
        compactionIndexes = new long[world.scenario().nodes() + 1];
    }

    void check() {
        int leader = service.leader();
        if (!world.judges(Check.REPLICATION_PROGRESSES, excuse(leader))) {
            return;
        }
        boolean allHaveNextEntry = true;
        for (Member member : seen.configuration(leader).members()) {
            int node = (int) member.nodeId();
            if (isHealthy(member)) {
                checkMember(node, leader);
                checkService(node, leader);
                checkCompaction(node, leader);
                allHaveNextEntry &= seen.lastIndex(node) > seen.appliedIndex(leader)
                        && lastTerm(node) == lastTerm(leader)
                        && !replicas.isRecovering(node);
            }
        }
        if (allHaveNextEntry) {
            awaitStep(Obligation.COMMIT, leader, 0, 0);
        }
    }

    private String excuse(int leader) {
        if (leader == 0 || !service.isHealthy(leader)) {
            return "no healthy member leads";
        }
        Configuration members = seen.configuration(leader);
        return service.hasHealthyQuorum(members) || members.members().stream().allMatch(this::isHealthy)
                ? null
                : "no majority is healthy";
    }

    private boolean isHealthy(Member member) {
        return service.runs(member) && service.isHealthy((int) member.nodeId());
    }

    private long lastTerm(int node) {
        return replicas.oracles().ghost().lastEntry(node).term();
    }

    private void checkMember(int node, int leader) {
        if (seen.appliedIndex(node) < seen.appliedIndex(leader)
                || seen.lastIndex(node) != seen.lastIndex(leader)
                || replicas.isRecovering(node)) {
            awaitStep(
                    Obligation.REPLICATION,
                    node,
                    seen.lastIndex(node) + seen.chunks(node),
                    replicas.rateLimitNanos(leader) + loadNanos(node) + correctionNanos(node, leader));
        } else if (world.scenario().hosts() == null
                && world.outcomes().owesSince(node) != Long.MAX_VALUE
                && seen.appliedIndex(node) == seen.lastIndex(node)) {
            // After a slow commit, a leader waits longer for a transfer or a roll call.
            boolean wasFast = service.callNanos() == world.timeoutNanos()
                    && replicas.oracles()
                            .committedConfiguration()
                            .isQuorum(it -> service.runs(it)
                                    && world.disturbances().healthyNanos((int) it.nodeId())
                                            >= world.now() - seen.electedNanos())
                    && world.disturbances().healthyNanos(leader) >= world.now() - seen.electedNanos();
            boolean isExact = wasFast && service.isStrict();
            boolean mayPromote = world.outcomes().owesChange(node)
                    && !replicas.oracles().committedConfiguration().learners().isEmpty();
            long firstUseNanos = firstUseNanos(world.outcomes().owesSince(node));
            service.pending(
                    Obligation.OUTCOME,
                    List.of(node, world.outcomes().owesSince(node), service.disturbances(node), firstUseNanos),
                    null,
                    // A replica notices a timeout at its next heartbeat.
                    (isExact
                                    ? 3 * world.scenario().limits().heartbeatNanos() / 2
                                    : TimeBound.ANSWER.nanos(world.scenario()))
                            + (mayPromote ? DivergenceOracle.promotionNanos(world.scenario()) : 0)
                            + firstUseNanos,
                    Sentence.node(node),
                    " has applied its whole log, but owes the outcome of ",
                    world.outcomes().oldestPendingRequest(node));
        }
    }

    /** Before an application's first command, the leader waits a while for a member that it has not heard from. */
    private long firstUseNanos(long arrivedNanos) {
        return replicas.awaitsFirstUse() && !service.allServe(arrivedNanos)
                ? world.scenario().server().firstUseNanos()
                : 0;
    }

    /** A learner that differs gets no entries until its leader has ended the current save, and made a new snapshot. */
    private long correctionNanos(int node, int leader) {
        boolean differs = seen.configuration(leader).learners().stream()
                .anyMatch(it -> it.nodeId() == node && service.divergences().awaitsCorrection(it));
        return differs ? replicas.twoSavesNanos(leader) : 0;
    }

    /** The time that a member gets for loading its snapshot, unless it has done that. */
    private long loadNanos(int node) {
        SnapshotMeta snapshot = replicas.replica(node).core().snapshot();
        return snapshot != null && seen.appliedIndex(node) < snapshot.last().index() ? replicas.loadNanos(node) : 0;
    }

    private void awaitStep(Obligation obligation, int node, long position, long ownNanos) {
        long faults = world.disturbances().count(node) + world.disturbances().count(service.leader());
        long noiseNanos = world.scenario().network().hasNoNoise() ? 0 : TimeBound.BACKGROUND.nanos(world.scenario());
        service.pending(
                obligation,
                List.of(node, position, seen.appliedIndex(node), seen.electedNanos(), faults),
                null,
                ownNanos + noiseNanos,
                Sentence.node(node),
                " does not get beyond ",
                Sentence.index(seen.appliedIndex(node)));
    }

    private void checkService(int node, int leader) {
        String excuse = service.isStrict() && replicas.rateLimitNanos(leader) == 0
                ? null
                : "the limits are tiny, or the network is noisy";
        if (service.follows(node)) {
            world.judges(Check.MEMBER_CATCHES_UP, excuse);
        } else {
            boolean hasTinyChunks = world.scenario().limits().chunkBytesMax() < Limits.DEFAULT.chunkBytesMax();
            service.pending(
                    Obligation.SERVICE,
                    List.of(node, service.disturbances(node), hasTinyChunks ? seen.chunkNanos() : 0),
                    excuse,
                    0,
                    Sentence.node(node),
                    " does not begin to serve");
        }
    }

    private void checkCompaction(int node, int leader) {
        String excuse = service.excuse(node, world.now());
        if (excuse == null
                && node == leader
                && replicas.hasDatabase(node)
                && seen.chunkNanos() > world.now() - TimeBound.REMEDY.nanos(world.scenario())) {
            excuse = "it keeps its log for a checkpoint";
        }
        if (replicas.firstIndex(node) > compactionIndexes[node] || excuse != null) {
            compactionIndexes[node] = replicas.compactableIndex(node);
        }
        if (replicas.firstIndex(node) > compactionIndexes[node]) {
            world.judges(Check.DISK_IS_BOUNDED, excuse);
        } else {
            service.pending(
                    Obligation.COMPACTION,
                    List.of(node, compactionIndexes[node]),
                    excuse,
                    Obligation.COMPACTION.bound.units()
                            * world.scenario().disk().snapshotMeanNanos(),
                    Sentence.node(node),
                    " serves, but does not compact its log beyond ",
                    Sentence.index(compactionIndexes[node]));
        }
    }
}
