package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.RecordDraft;

/**
 * The latencies of a disk without faults. After a crash, some prefix of the unsynced writes survives.
 *
 * @param syncMinNanos the shortest sync
 * @param syncMeanNanos mean of the exponentially distributed time added to it
 * @param readMeanNanos mean time to read old entries or a chunk of a snapshot
 * @param snapshotMeanNanos mean time to write a snapshot, before it is synced
 * @param mergeBytesMax the size up to which waiting batches are merged, by the log queue of production. Null for a log
 *     without a queue, which writes each batch at once
 * @param queueBatchesMax how many batches may wait in that queue before the disk is busy; null for the default
 * @param snapshotsNeedSpace true if a full disk also affects snapshots; null or false if it affects only the log
 * @param markNanos how long the mark of a batch may stay unsynced, as in production; null if it is synced before the
 *     batch is acknowledged
 * @param store with it, {@link FaultKind#BIT_ROT} also damages the files of the store; null if only single records
 */
public record DiskSpec(
        long syncMinNanos,
        long syncMeanNanos,
        long readMeanNanos,
        long snapshotMeanNanos,
        Long mergeBytesMax,
        Integer queueBatchesMax,
        Boolean snapshotsNeedSpace,
        Long markNanos,
        StoreSpec store) {
    /** Every operation takes no time. */
    public static final DiskSpec PLAIN = new DiskSpec(0, 0, 0, 0);

    /** A disk whose log has no queue. */
    public DiskSpec(long syncMinNanos, long syncMeanNanos, long readMeanNanos, long snapshotMeanNanos) {
        this(syncMinNanos, syncMeanNanos, readMeanNanos, snapshotMeanNanos, null, null, null, null, null);
    }

    public DiskSpec {
        if (markNanos != null && (markNanos < 1 || mergeBytesMax == null)) {
            throw new IllegalArgumentException("markNanos is at least 1, and requires mergeBytesMax");
        }
        if (mergeBytesMax != null && mergeBytesMax < 1) {
            throw new IllegalArgumentException("mergeBytesMax is at least 1, not " + mergeBytesMax);
        }
        if (queueBatchesMax != null && (queueBatchesMax < 1 || mergeBytesMax == null)) {
            throw new IllegalArgumentException("queueBatchesMax is at least 1, and requires mergeBytesMax");
        }
        if (syncMinNanos < 0 || syncMeanNanos < 0 || readMeanNanos < 0 || snapshotMeanNanos < 0) {
            throw new IllegalArgumentException("a disk's times are not negative");
        }
    }

    /** This disk with other latencies and the same queue. */
    public DiskSpec withTimes(long syncMin, long syncMean, long readMean, long snapshotMean) {
        return new RecordDraft<>(this)
                .set("syncMinNanos", syncMin)
                .set("syncMeanNanos", syncMean)
                .set("readMeanNanos", readMean)
                .set("snapshotMeanNanos", snapshotMean)
                .build();
    }

    /** Whether a full disk also affects snapshots. */
    public boolean limitsSnapshots() {
        return Boolean.TRUE.equals(snapshotsNeedSpace);
    }
}
