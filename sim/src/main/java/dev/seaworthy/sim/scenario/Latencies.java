package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.sim.kernel.RecordDraft;

/** The network and the disks of a scenario, without faults. */
record Latencies(NetworkSpec network, DiskSpec disk) {
    private static final long SLOW_MERGE_BYTES_MIN = 2048;

    private static final int SYNC_TIMEOUTS_MAX = 8;
    private static final int DELAY_TIMEOUTS_MAX = 3;

    /** Raises the time of every sync, the delay of every message, or both, to the order of the election timeout. */
    Latencies slowerThan(Limits limits, Dice dice) {
        long leastNanos = limits.electionTimeoutMinNanos() / 2;
        long timeoutNanos = limits.electionTimeoutMaxNanos();
        long syncNanos = dice.logUniform(leastNanos, SYNC_TIMEOUTS_MAX * timeoutNanos);
        long delayNanos = dice.logUniform(leastNanos / 2, DELAY_TIMEOUTS_MAX * timeoutNanos);
        boolean slowDisks = dice.chance(70);
        boolean slowNetwork = !slowDisks || dice.chance(30);
        return new Latencies(
                new RecordDraft<>(network)
                        .set("delayMinNanos", slowNetwork ? delayNanos : network.delayMinNanos())
                        .build(),
                slowDisks ? slowed(syncNanos) : disk);
    }

    /** If each slow sync served only a few entries, the clients' retries would outgrow the disk without any fault. */
    private DiskSpec slowed(long syncNanos) {
        Long mergeBytesMax = disk.mergeBytesMax();
        return new RecordDraft<>(disk)
                .set("syncMinNanos", syncNanos)
                .set("syncMeanNanos", syncNanos / 16)
                .set("mergeBytesMax", mergeBytesMax == null ? null : Math.max(SLOW_MERGE_BYTES_MIN, mergeBytesMax))
                .build();
    }

    /** These limits with timeouts that are longer by a sync and a round trip. */
    Limits stretch(Limits limits) {
        long roundNanos = disk.syncMinNanos() + 2 * network.delayMinNanos();
        return limits.withTimeoutsNanos(
                limits.heartbeatNanos(),
                limits.electionTimeoutMinNanos() + roundNanos,
                limits.electionTimeoutMaxNanos() + roundNanos);
    }
}
