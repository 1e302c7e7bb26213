package dev.seaworthy.sim.member;

import dev.seaworthy.sim.durable.NodeHost;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.service.LogCacheOracle;
import dev.seaworthy.sim.service.LogLengthOracle;
import dev.seaworthy.sim.service.ProbeMonitor;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.StorageLimits;

/** Judges the probes and the use of disk and memory of each running member, throughout a run. */
final class StatusMonitor {
    private final World world;
    private final MemberCluster cluster;
    private final ProbeMonitor probes;
    private final LogLengthOracle logs;
    private final long logEntriesMax;

    /** @param logEntriesMax how many applied entries a log has at rest */
    StatusMonitor(MemberCluster cluster, long logEntriesMax) {
        this.cluster = cluster;
        world = cluster.world();
        this.logEntriesMax = logEntriesMax;
        logs = new LogLengthOracle(world, cluster.service());
        probes = new ProbeMonitor(world, cluster.processes(), StorageLimits.DEFAULT.stalledNanos());
    }

    /** Called twice per progress unit. */
    void check() {
        probes.check();
        long cacheBytesMax = world.scenario().replica().logCacheBytesMax();
        for (SimNode node : cluster.nodes()) {
            if (node.isUp() && !node.process().isPaused()) {
                logs.check(
                        node.id(),
                        node.storage().firstIndex(),
                        node.appliedIndex() - logEntriesMax,
                        sendsCheckpoint(node));
                if (cacheBytesMax < ReplicaSpec.PLAIN.logCacheBytesMax()
                        && cluster.service().excuse(node.id(), world.now()) == null) {
                    LogCacheOracle.check(cluster.processes(), node.id(), cacheBytesMax);
                }
            }
        }
    }

    /** Checks the members that have lost data now, and twice per election timeout. */
    void checkRecovering() {
        for (SimNode node : cluster.nodes()) {
            if (node.isUp()
                    && cluster.oracles().isRecovering(node.id())
                    && cluster.judgesCause(HealthOracle.FALSELY_READY)) {
                HealthOracle.requireUnready(
                        node.id(), node.process().health(), "it has not recovered its lost entries", world);
            }
        }
        world.checkAfter(world.timeoutNanos() / 2, this::checkRecovering);
    }

    private boolean sendsCheckpoint(SimNode node) {
        long sinceNanos = world.now()
                - NodeHost.CHECKPOINT_RETRY_TIMEOUTS * world.scenario().progressUnitNanos();
        return node.isLeader()
                && cluster.nodes().stream().anyMatch(it -> it.monitor().hasFetchedSince(sinceNanos));
    }
}
