package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.List;

/**
 * The setup of every replica, apart from its limits.
 *
 * @param snapshotEntries how many entries a replica applies between two snapshots
 * @param logCacheBytesMax the maximum payload bytes of the log kept in memory; older entries are read from the disk
 * @param leaseDriftPpm the declared bound on clock drift that lets leases serve reads, in parts per million; -1 for no
 *     leases
 * @param slowTurnsPpm how many of a replica's turns leave work on a slow state machine to the next one, in parts per
 *     million; null for none
 * @param loadedBytesMax the memory for the entries that a start loads; older ones are replayed from the disk. Null for
 *     no limit
 * @param snapshotLogBytesMax spaces snapshots by their cost, as in {@link dev.seaworthy.engine.host.ReplicaOptions};
 *     null if {@code snapshotEntries} alone decides
 * @param internalLimits null for the defaults
 * @param digestNanos the interval at which replicas compare digests; null if they do not
 * @param otherDigestNode the node whose code computes the digest of its state in another way, as during an upgrade;
 *     null for none
 * @param variations what ports and state machines do beyond the usual; null for nothing
 */
public record ReplicaSpec(
        int snapshotEntries,
        long logCacheBytesMax,
        int leaseDriftPpm,
        Integer slowTurnsPpm,
        Long loadedBytesMax,
        Long snapshotLogBytesMax,
        InternalLimits internalLimits,
        Long digestNanos,
        Integer otherDigestNode,
        List<Variation> variations) {
    /** The value of {@code leaseDriftPpm} for no leases. */
    public static final int NO_LEASES = -1;

    /** No snapshots, because the interval is never reached, the whole log in memory, and no leases. */
    public static final ReplicaSpec PLAIN = new ReplicaSpec(1_000_000, 1L << 26, NO_LEASES);

    private static final int DRIFT_BOUND_PPM = 1_000_000;
    private static final int ALL_PPM = 1_000_000;

    /** A setup without any of the optional behaviors. */
    public ReplicaSpec(int snapshotEntries, long logCacheBytesMax, int leaseDriftPpm) {
        this(snapshotEntries, logCacheBytesMax, leaseDriftPpm, null, null, null, null, null, null, null);
    }

    public ReplicaSpec {
        variations = variations == null ? null : List.copyOf(variations);
        if (digestNanos != null && digestNanos < 1) {
            throw new IllegalArgumentException("digestNanos is at least 1, not " + digestNanos);
        }
        if (snapshotLogBytesMax != null && snapshotLogBytesMax < 1) {
            throw new IllegalArgumentException("snapshotLogBytesMax is at least 1, not " + snapshotLogBytesMax);
        }
        if (loadedBytesMax != null && loadedBytesMax < 0) {
            throw new IllegalArgumentException("loadedBytesMax is not negative, got " + loadedBytesMax);
        }
        if (snapshotEntries < 1) {
            throw new IllegalArgumentException("snapshotEntries is at least 1, not " + snapshotEntries);
        }
        if (logCacheBytesMax < 0) {
            throw new IllegalArgumentException("logCacheBytesMax is not negative, got " + logCacheBytesMax);
        }
        if (leaseDriftPpm < NO_LEASES || leaseDriftPpm >= DRIFT_BOUND_PPM) {
            throw new IllegalArgumentException(
                    "leaseDriftPpm lies between 0 and 999999, or is -1 for no leases, not " + leaseDriftPpm);
        }
        if (slowTurnsPpm != null && (slowTurnsPpm < 0 || slowTurnsPpm > ALL_PPM)) {
            throw new IllegalArgumentException("slowTurnsPpm lies between 0 and 1000000, not " + slowTurnsPpm);
        }
    }

    /** A copy with another {@code digestNanos}. */
    public ReplicaSpec withDigestNanos(Long nanos) {
        return new RecordDraft<>(this).set("digestNanos", nanos).build();
    }

    /** Whether the run has this variation. */
    public boolean has(Variation variation) {
        return variations != null && variations.contains(variation);
    }

    /** Whether leases serve reads. */
    public boolean hasLeases() {
        return leaseDriftPpm != NO_LEASES;
    }
}
