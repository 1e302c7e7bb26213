package dev.seaworthy.engine.host;

import dev.seaworthy.engine.entry.LogEntry;

/**
 * Decides when the next snapshot is due. A snapshot costs as much as the state is large, and saves as much as the log
 * has grown, so the two are weighed against each other. The last snapshot stands for the size of the state. Not thread
 * safe.
 *
 * @see ReplicaOptions#snapshotLogBytesMax
 */
final class SnapshotSchedule {
    /** The log may grow to this many times the state. Snapshots are then a third of all that is written. */
    private static final int EXPANSION = 2;

    /** About what an entry takes beyond its payload, on disk and in memory. */
    static final long ENTRY_OVERHEAD_BYTES = 64;

    /** So much log is worth a snapshot, however few entries it has. */
    private static final long LARGE_LOG_BYTES = 256L << 20;

    private final int entriesMin;
    private final long logBytesMax;
    private long stateBytes;
    private long logBytes;

    SnapshotSchedule(ReplicaOptions options) {
        entriesMin = options.snapshotEntries();
        logBytesMax = options.snapshotLogBytesMax();
    }

    void onApplied(LogEntry entry) {
        logBytes += ENTRY_OVERHEAD_BYTES + entry.payload().length;
    }

    /** A snapshot covers everything that has been applied. */
    void onSnapshotTaken() {
        logBytes = 0;
    }

    /** The newest snapshot has this size. */
    void onSnapshotSize(long bytes) {
        stateBytes = bytes;
    }

    /** The newest snapshot and the entries that were applied after it. */
    long bytes() {
        return stateBytes + logBytes;
    }

    /** @param entries how many were applied since the last snapshot */
    boolean isDue(long entries) {
        boolean isLong = entries >= entriesMin || logBytesMax > 0 && logBytes >= Math.min(LARGE_LOG_BYTES, logBytesMax);
        return isLong && logBytes >= Math.min(EXPANSION * stateBytes, logBytesMax);
    }
}
