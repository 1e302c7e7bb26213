package dev.seaworthy.sim.group.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.thread.StorageLimits;

/**
 * The bounds and the speed of every host of a run. Times are upper bounds that only a fault exceeds.
 *
 * @param groupsPerRunMax how many groups have their turn in one run of a host
 * @param appliesPerTurnMax how many commands a group applies in its turn, and how many queries it answers
 * @param wakeNanos how long an input waits for the host's thread; inputs within that time share a run
 * @param frameNanos how long a frame is in flight
 * @param jobNanos how long a job of the disk takes
 * @param inOrder whether links keep the order of their frames, as one TCP connection does
 */
public record HostSpec(
        HostOptions options,
        StorageLimits storage,
        MarkSync markSync,
        int groupsPerRunMax,
        int appliesPerTurnMax,
        long wakeNanos,
        long frameNanos,
        long jobNanos,
        boolean inOrder) {

    static HostSpec draw(DrawSequence draws, int groups, boolean exactMarks) {
        Limits limits = drawLimits(draws);
        long heartbeatNanos = limits.heartbeatNanos();
        HostOptions options = new HostOptions(
                limits,
                (int) draws.logUniform(2, 30),
                3 * draws.logUniform(8_192, 16_384),
                limits.chunkBytesMax() * draws.logUniform(1, 40) * 500_000_000L / heartbeatNanos,
                draws.percent(10) ? 1 + draws.below(groups) : 1_000,
                draws.percent(70));
        long stalledNanos = draws.between(heartbeatNanos, limits.diskStallNanos());
        StorageLimits storage = new StorageLimits(
                draws.logUniform(100L * groups, 100_000),
                StorageLimits.DEFAULT.queueBatchesMax(),
                options.memoryPartBytes(),
                stalledNanos,
                stalledNanos,
                StorageLimits.DEFAULT.fullBytes(),
                StorageLimits.DEFAULT.spaceAgainBytes(),
                draws.between(heartbeatNanos / 2, 2 * heartbeatNanos),
                draws.logUniform(heartbeatNanos, 20 * heartbeatNanos),
                StorageLimits.DEFAULT.closePatienceNanos());
        return new HostSpec(
                options,
                storage,
                exactMarks || draws.percent(30) ? MarkSync.BEFORE_ACKNOWLEDGING : MarkSync.LATER,
                (int) draws.logUniform(1, 64),
                (int) draws.logUniform(1, 64),
                draws.percent(50) ? 0 : draws.logUniform(1_000, heartbeatNanos / 50),
                draws.logUniform(20_000, heartbeatNanos / 10),
                draws.logUniform(50_000, heartbeatNanos / 8),
                draws.percent(60));
    }

    private static Limits drawLimits(DrawSequence draws) {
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
                2_048,
                (int) draws.logUniform(40, 1_000),
                draws.percent(70) ? draws.below(5) : draws.below(60),
                electionMaxNanos * draws.between(100, 300) / 100,
                draws.percent(50) ? draws.logUniform(1, heartbeatNanos) : 0);
    }

    /** The limits of each group. */
    public Limits limits() {
        return options.limits();
    }
}
