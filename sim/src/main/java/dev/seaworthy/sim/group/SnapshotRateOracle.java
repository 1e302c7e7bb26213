package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.sim.event.Sentence;

/** Checks the snapshot bytes that one process sends against a token bucket. */
final class SnapshotRateOracle {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The clock of a host may run fast. */
    private static final double DRIFT = 1.03;

    private final GroupWorld world;
    private final int node;
    private final double bytesPerNano;
    private final long burstNanos;
    private double excessBytes;
    private long sentNanos;

    SnapshotRateOracle(GroupWorld world, int node) {
        this.world = world;
        this.node = node;
        sentNanos = world.now();
        Limits limits = world.spec.limits();
        bytesPerNano = DRIFT * (double) world.spec.options().snapshotBytesPerSecond() / NANOS_PER_SECOND;
        // The time that the throttle carries over, and that for which it keeps a reservation.
        burstNanos = 2 * limits.heartbeatNanos() + limits.electionTimeoutMinNanos();
    }

    void onSent(int bytes) {
        excessBytes -= bytesPerNano * (double) (world.now() - sentNanos);
        // The limit applies when a chunk is read. A pause or a slow disk holds the reads up, and they then end
        // together.
        if (world.disturbances.calmNanos() >= world.timeoutNanos) {
            excessBytes = Math.max(0, excessBytes);
        }
        sentNanos = world.now();
        if (excessBytes > bytesPerNano * (double) burstNanos) {
            world.report(
                    "SnapshotRate",
                    "EXCEEDED",
                    Sentence.node(node),
                    " has sent ",
                    (long) excessBytes,
                    " bytes of snapshots more than its rate limit allows");
        }
        excessBytes += bytes;
    }
}
