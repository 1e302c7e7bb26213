package dev.seaworthy.sim.member;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.Arrays;

/** Judges the probes and the use of the disk of each running member, throughout a run. */
final class StatusMonitor {
    private static final FailureSignature UNBOUNDED = new FailureSignature("Disk", "GROWS_WITHOUT_BOUND");

    /** Within how many progress units a process must report that it cannot serve. */
    private static final int NOTICED_UNITS = 6;

    /** For how many of them a member that serves may keep what it no longer needs. */
    private static final int RETAINED_UNITS = 15;

    private final World world;
    private final MemberCluster cluster;
    private final long logEntriesMax;

    /** By node, when it was last seen without a fault that it must report. */
    private final long[] ableNanos;

    /** By node, up to where its log has to be compacted, and since when. */
    private final long[] compactableIndex;

    private final long[] compactableNanos;

    /** @param logEntriesMax how many applied entries a log has at rest */
    StatusMonitor(MemberCluster cluster, long logEntriesMax) {
        this.cluster = cluster;
        world = cluster.world();
        this.logEntriesMax = logEntriesMax;
        ableNanos = new long[world.scenario().nodes() + 1];
        compactableIndex = new long[ableNanos.length];
        compactableNanos = new long[ableNanos.length];
        world.disturbances()
                .onBegin(node -> Arrays.fill(
                        ableNanos, node, node == Disturbances.ALL ? ableNanos.length : node + 1, world.now()));
    }

    /** Called twice per progress unit. */
    void check() {
        for (SimNode node : cluster.nodes()) {
            if (node.isUp() && !node.process().isPaused()) {
                String excuse = cluster.service().excuse(node.id(), world.now());
                checkProbes(node, excuse == null && !mayStallWithoutFault());
                checkDisk(node, excuse);
            } else {
                ableNanos[node.id()] = world.now();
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

    /** In the slow profile, writes wait for so long that the disk is rightly reported as stalled. */
    private boolean mayStallWithoutFault() {
        return world.scenario().disk().syncMinNanos()
                > world.scenario().limits().heartbeatNanos();
    }

    private void checkProbes(SimNode node, boolean serves) {
        String defect = defectToReport(node);
        if (!world.judges(Check.HEALTH_IS_TRUE, serves || defect != null ? null : "either answer may be true")) {
            return;
        }
        if (defect != null && cluster.judgesCause(HealthOracle.FALSELY_READY)) {
            HealthOracle.requireUnready(node.id(), node.process().health(), defect, world);
        }
        if (cluster.judgesCause(HealthOracle.FALSE_ALARM)) {
            if (serves) {
                HealthOracle.requireHealthy(node.id(), node.process().health(), world);
            } else if (!node.core().isHalted()) {
                HealthOracle.requireLive(node.id(), node.process().health(), world);
            }
        }
    }

    /** Why the process must not be ready; null if it may be. */
    private String defectToReport(SimNode node) {
        String defect = null;
        if (node.storage().usableBytes() < Long.MAX_VALUE
                && !world.faults().suffers(node.id(), FaultKind.STALL_DISK::equals)) {
            defect = "its disk is full";
        } else if (isDeaf(node)) {
            defect = "it hears from no other member";
            ableNanos[node.id()] = Math.max(ableNanos[node.id()], node.monitor().heardNanos());
        } else {
            ableNanos[node.id()] = world.now();
        }

        return world.now() - ableNanos[node.id()]
                        > NOTICED_UNITS * world.scenario().progressUnitNanos()
                ? defect
                : null;
    }

    /** After many elections, a leader waits longer for its first commit. Until then, the probe's read fails. */
    private boolean isDeaf(SimNode node) {
        boolean awaitsFirstCommit = node.isLeader()
                && node.core().termAt(node.core().commitIndex()) < node.core().term();
        return !awaitsFirstCommit
                && !node.configuration().isQuorum(node.member()::equals)
                && world.now() - node.monitor().heardNanos() > world.timeoutNanos();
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
