package dev.seaworthy.sim.network;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;

/**
 * A period in which more messages than usual are lost, duplicated, delayed, held back, damaged or queued. Its strength
 * is drawn from the fault's id.
 *
 * @param faultId the id of the fault
 * @param kind the kind of the fault
 * @param node the node whose links are affected; 0 for all links
 * @param endNanos when it ends at the latest, in virtual nanoseconds
 * @param ppm the share of messages affected, in parts per million
 * @param delayMaxNanos the greatest extra delay of a message, or the longest wait for a bandwidth-limited link; 0 for
 *     other kinds
 * @param bytesPerSecond the bandwidth of a limited link; 0 for other kinds
 */
record NetworkFaultBurst(
        int faultId, FaultKind kind, int node, long endNanos, int ppm, long delayMaxNanos, long bytesPerSecond) {
    private static final long SHARE = 1;
    private static final long STRENGTH = 2;

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int SHARE_MIN_PPM = 50_000;
    private static final int SHARE_MAX_PPM = 600_000;
    private static final int DELAYED_MIN_PPM = 200_000;
    /** From less than heartbeats need to more than entries need. */
    private static final long RATE_MIN = 1_000;

    private static final long RATE_MAX = 100_000;
    private static final long DELAY_MIN_NANOS = 5_000_000;
    /** Long enough for a message to arrive two terms after its own. */
    private static final int DELAY_ELECTION_TIMEOUTS = 4;

    static NetworkFaultBurst of(Fault fault, int node, long endNanos, long electionTimeoutMaxNanos, KeyedRandom draws) {
        if (fault.kind() == FaultKind.BANDWIDTH) {
            long bytesPerSecond = draws.logUniform(RATE_MIN, RATE_MAX, RandomStream.STORM, fault.id(), SHARE, 0);
            long waitMaxNanos = strength(fault, draws, electionTimeoutMaxNanos / 10, electionTimeoutMaxNanos * 3);
            return new NetworkFaultBurst(fault.id(), fault.kind(), node, endNanos, 0, waitMaxNanos, bytesPerSecond);
        }
        if (fault.kind() == FaultKind.ECHO) {
            return new NetworkFaultBurst(fault.id(), fault.kind(), node, endNanos, SHARE_MAX_PPM, 0, 0);
        }
        if (fault.kind() != FaultKind.DELAY) {
            int ppm = (int) draws.logUniform(SHARE_MIN_PPM, SHARE_MAX_PPM, RandomStream.STORM, fault.id(), SHARE, 0);
            return new NetworkFaultBurst(fault.id(), fault.kind(), node, endNanos, ppm, 0, 0);
        }
        int ppm =
                (int) draws.between(DELAYED_MIN_PPM, KeyedRandom.CERTAIN_PPM, RandomStream.STORM, fault.id(), SHARE, 0);
        long longestNanos = Math.max(DELAY_MIN_NANOS, DELAY_ELECTION_TIMEOUTS * electionTimeoutMaxNanos);
        long delayMaxNanos = strength(fault, draws, DELAY_MIN_NANOS, longestNanos);
        return new NetworkFaultBurst(fault.id(), fault.kind(), node, endNanos, ppm, delayMaxNanos, 0);
    }

    private static long strength(Fault fault, KeyedRandom draws, long minNanos, long maxNanos) {
        return draws.logUniform(minNanos, maxNanos, RandomStream.STORM, fault.id(), STRENGTH, 0);
    }

    /** How long a bandwidth-limited link needs for so many bytes. */
    long transmissionNanos(long bytes) {
        return bytes * NANOS_PER_SECOND / bytesPerSecond;
    }

    boolean affects(int from, int to) {
        return node == 0 || from == node || to == node;
    }
}
