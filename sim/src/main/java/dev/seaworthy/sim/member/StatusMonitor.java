package dev.seaworthy.sim.member;

import dev.seaworthy.sim.durable.NodeHost;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.service.LogCacheOracle;
import dev.seaworthy.sim.service.ProbeMonitor;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.StorageLimits;

/** Judges the probes and the use of disk and memory of each running member, throughout a run. */
final class StatusMonitor {
    private static final FailureSignature UNBOUNDED = new FailureSignature("Disk", "GROWS_WITHOUT_BOUND");

    /** For how many progress units a member that serves may keep what it no longer needs. */
    private static final int RETAINED_UNITS = 15;

    private final World world;
    private final MemberCluster cluster;
    private final ProbeMonitor probes;
    private final long logEntriesMax;

    /** By node, up to where its log has to be compacted, and since when. */
    private final long[] compactableIndex;

    private final long[] compactableNanos;

    /** @param logEntriesMax how many applied entries a log has at rest */
    StatusMonitor(MemberCluster cluster, long logEntriesMax) {
        this.cluster = cluster;
        world = cluster.world();
        this.logEntriesMax = logEntriesMax;
        compactableIndex = new long[world.scenario().nodes() + 1];
        compactableNanos = new long[compactableIndex.length];
        probes = new ProbeMonitor(world, cluster.processes(), StorageLimits.DEFAULT.stalledNanos());
    }

    /** Called twice per progress unit. */
    void check() {
        probes.check();
        long cacheBytesMax = world.scenario().replica().logCacheBytesMax();
        for (SimNode node : cluster.nodes()) {
            if (node.isUp() && !node.process().isPaused()) {
                String excuse = cluster.service().excuse(node.id(), world.now());
                checkDisk(node, excuse == null && sendsCheckpoint(node) ? "it keeps its log for a checkpoint" : excuse);
                if (excuse == null && cacheBytesMax < ReplicaSpec.PLAIN.logCacheBytesMax()) {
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

    /** The receiver needs the entries after it, and gets some time to catch up with them. */
    private boolean sendsCheckpoint(SimNode node) {
        long sinceNanos = world.now()
                - NodeHost.CHECKPOINT_RETRY_TIMEOUTS * world.scenario().progressUnitNanos();
        return node.isLeader()
                && cluster.nodes().stream().anyMatch(it -> it.monitor().hasFetchedSince(sinceNanos));
    }

    private void checkDisk(SimNode node, String excuse) {
        int id = node.id();
        if (!world.judges(Check.DISK_IS_BOUNDED, excuse) || node.storage().firstIndex() > compactableIndex[id]) {
            compactableIndex[id] = node.appliedIndex() - logEntriesMax;
            compactableNanos[id] = world.now();
        } else if (world.now() - compactableNanos[id] > retainedNanos() && cluster.judgesCause(UNBOUNDED)) {
            world.report(
                    UNBOUNDED.property(),
                    UNBOUNDED.culprit(),
                    Sentence.node(id),
                    " serves, but has not compacted its log beyond ",
                    Sentence.index(compactableIndex[id]),
                    " for ",
                    (world.now() - compactableNanos[id]) / 1_000_000,
                    " ms");
        }
    }

    private long retainedNanos() {
        return RETAINED_UNITS
                * (world.scenario().progressUnitNanos()
                        + world.scenario().disk().snapshotMeanNanos());
    }
}
