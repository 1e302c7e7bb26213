package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.Arrays;

/** Judges the probes of each running process against what it can do, throughout a run. */
public final class ProbeMonitor {

    private final World world;
    private final Processes processes;
    private final long stalledNanos;

    /** By node, when it was last seen without a fault that it must report. */
    private final long[] ableNanos;

    /** By node, when it last had to be ready. */
    private final long[] readyNanos;

    /** @param stalledNanos after how long a write makes the disk count as stalled */
    public ProbeMonitor(World world, Processes processes, long stalledNanos) {
        this.world = world;
        this.processes = processes;
        this.stalledNanos = stalledNanos;
        ableNanos = new long[world.scenario().nodes() + 1];
        readyNanos = new long[ableNanos.length];
        world.disturbances()
                .onBegin(node -> Arrays.fill(
                        ableNanos, node, node == Disturbances.ALL ? ableNanos.length : node + 1, world.now()));
    }

    /** Called periodically. */
    public void check() {
        for (int node = 1; node < ableNanos.length; node++) {
            ProcessHealth health = processes.health(node);
            if (health == null) {
                ableNanos[node] = world.now();
            } else {
                check(node, health);
            }
        }
    }

    private void check(int node, ProcessHealth health) {
        String defect = defectToReport(node);
        boolean serves = processes.mustServe(
                node, readyNanos[node] > world.now() - world.disturbances().healthyNanos(node));
        readyNanos[node] = serves ? world.now() : readyNanos[node];
        if (!world.judges(Check.HEALTH_IS_TRUE, serves || defect != null ? null : "either answer may be true")) {
            return;
        }
        if (defect != null && processes.judgesCause(HealthOracle.FALSELY_READY)) {
            HealthOracle.requireUnready(node, health, defect, world);
        }
        if (processes.judgesCause(HealthOracle.FALSE_ALARM)) {
            if (serves) {
                HealthOracle.requireHealthy(node, health, world);
            } else {
                HealthOracle.requireLive(node, health, world);
            }
        }
    }

    /** Why the process must not be ready; null if it may be. */
    private String defectToReport(int node) {
        boolean stalled = world.faults().suffers(node, FaultKind.STALL_DISK::equals);
        long noticedNanos = TimeBound.DETECTION.nanos(world.scenario());
        String defect;
        if (stalled && processes.isWriting(node)) {
            defect = "its disk hangs";
            noticedNanos += stalledNanos;
        } else if (!stalled && world.machine(node).volume().usableBytes() < Long.MAX_VALUE) {
            defect = "its disk is full";
        } else {
            defect = "it hears from no other member";
            ableNanos[node] = Math.max(ableNanos[node], processes.heardNanos(node));
        }
        if (world.now() - ableNanos[node] > noticedNanos) {
            return defect;
        }
        return processes.awaitsPromotion(node) ? "it has yet to be promoted" : null;
    }
}
