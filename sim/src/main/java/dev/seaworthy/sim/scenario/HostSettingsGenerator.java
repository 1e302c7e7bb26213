package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.sim.kernel.DrawSequence;
import java.util.ArrayList;
import java.util.List;

/** Draws the settings of a scenario with hosts. Times are upper bounds that only a fault exceeds. */
final class HostSettingsGenerator {
    private static final int DRIFT_MAX_PPM = 20_000;

    final Limits limits;
    final ReplicaSpec replica;
    final DiskSpec disk;
    final NetworkSpec network;
    final List<MachineSpec> machines = new ArrayList<>();

    private final long memoryBytesMax;
    private final long snapshotBytesPerSecond;
    private final int groupsPerHostMax;
    private final boolean balancesLeaders;
    private final long stalledNanos;
    private final long pollNanos;
    private final int packBytesMax;
    private final int groupsPerRunMax;
    private final int appliesPerTurnMax;
    private final long wakeNanos;
    private final long jobNanos;

    /** What the state machine needs. The memory of a host grows with its largest entry. */
    record Sizes(int entryBytesMax, int chunkBytesMin) {
        static final Sizes SMALL = new Sizes(2_048, 1);
    }

    /** @param details for the settings on which the steps do not depend */
    HostSettingsGenerator(
            DrawSequence draws, DrawSequence details, int hosts, int groups, boolean exactMarks, Sizes sizes) {
        limits = drawLimits(draws, sizes);
        long heartbeatNanos = limits.heartbeatNanos();
        replica = new ReplicaSpec(
                (int) draws.logUniform(2, 30), ReplicaSpec.PLAIN.logCacheBytesMax(), ReplicaSpec.NO_LEASES);
        memoryBytesMax = 3 * draws.logUniform(4L * sizes.entryBytesMax(), 8L * sizes.entryBytesMax());
        snapshotBytesPerSecond = limits.chunkBytesMax() * draws.logUniform(1, 40) * 500_000_000L / heartbeatNanos;
        groupsPerHostMax = draws.percent(10) ? 1 + draws.below(groups) : 1_000;
        balancesLeaders = draws.percent(70);
        stalledNanos = draws.between(heartbeatNanos, limits.diskStallNanos());
        long mergeBytesMax = draws.logUniform(100L * groups, 100_000);
        pollNanos = draws.between(heartbeatNanos / 2, 2 * heartbeatNanos);
        long markNanos = draws.logUniform(heartbeatNanos, 20 * heartbeatNanos);
        Long lateMarkNanos = exactMarks || draws.percent(30) ? null : markNanos;
        groupsPerRunMax = (int) draws.logUniform(1, 64);
        appliesPerTurnMax = (int) draws.logUniform(1, 64);
        wakeNanos = draws.percent(50) ? 0 : draws.logUniform(1_000, heartbeatNanos / 50);
        long frameNanos = draws.logUniform(20_000, heartbeatNanos / 10);
        jobNanos = draws.logUniform(50_000, heartbeatNanos / 8);
        network = new NetworkSpec(
                frameNanos / 4,
                frameNanos / 2,
                0,
                0,
                0,
                0,
                draws.percent(60),
                frameNanos,
                details.logUniform(memoryBytesMax, Math.max(memoryBytesMax, 1 << 20)));
        packBytesMax = details.percent(70) ? (int) details.logUniform(128, 1_024) : 0;
        for (int i = 0; i < hosts; i++) {
            machines.add(new MachineSpec(
                    details.between(0, 1L << 40), (int) details.between(-DRIFT_MAX_PPM, DRIFT_MAX_PPM), 0));
        }
        StoreSpec store = new StoreSpec((int) details.logUniform(50, 1_000), (int) details.logUniform(2_000, 200_000));
        disk = new DiskSpec(0, 0, 0, 0, mergeBytesMax, null, null, lateMarkNanos, store);
    }

    private static Limits drawLimits(DrawSequence draws, Sizes sizes) {
        long electionMinNanos = draws.logUniform(100_000_000, 500_000_000);
        long electionMaxNanos = electionMinNanos * draws.between(140, 200) / 100;
        long heartbeatNanos = electionMinNanos * draws.between(20, 40) / 100;
        boolean small = draws.percent(25);
        return new Limits(
                electionMinNanos,
                electionMaxNanos,
                heartbeatNanos,
                (int) draws.logUniform(200, 65_536),
                small ? 1 + draws.below(4) : 1_024,
                small ? 1 + draws.below(4) : 64,
                draws.logUniform(500, 1 << 20),
                draws.logUniform(2_000, 1 << 20),
                sizes.entryBytesMax(),
                Math.max(sizes.chunkBytesMin(), (int) draws.logUniform(40, 1_000)),
                draws.percent(70) ? draws.below(5) : draws.below(60),
                electionMaxNanos * draws.between(100, 300) / 100,
                draws.percent(50) ? draws.logUniform(1, heartbeatNanos) : 0);
    }

    HostSpec hosts(int fragileHost, long restNanos, List<HostStep> steps) {
        return new HostSpec(
                memoryBytesMax,
                snapshotBytesPerSecond,
                groupsPerHostMax,
                balancesLeaders,
                stalledNanos,
                pollNanos,
                packBytesMax,
                groupsPerRunMax,
                appliesPerTurnMax,
                wakeNanos,
                jobNanos,
                fragileHost,
                restNanos,
                steps);
    }
}
