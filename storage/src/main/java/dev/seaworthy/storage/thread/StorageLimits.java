package dev.seaworthy.storage.thread;

import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;

/**
 * The limits of a replica's storage.
 *
 * <p>A batch that would touch the store's reserve waits, and so does every vote behind it, because writes are
 * acknowledged in order. {@code FULL} therefore begins {@code fullBytes} earlier. A node's own snapshots let the log be
 * compacted, so they may use half of that margin, as may a checkpoint for a backup or for leaving a full disk. A
 * transfer from the leader begins only if the disk does not become {@code FULL} by it, and its receiver deletes the
 * parts if that happens later.
 *
 * @param mergeBytesMax maximum size of a merged batch, which is one atomic write; a single batch may be larger
 * @param queueBatchesMax number of batches that may wait before the disk is {@code BUSY} and the replica accepts no
 *     more entries
 * @param queueBytesMax number of bytes that may wait, in batches and in received snapshot pieces, before the disk is
 *     {@code BUSY}. What the replica submits before it learns of that is still accepted
 * @param slowNanos a write that has waited longer makes the disk {@code SLOW}
 * @param stalledNanos a write that has waited longer makes the disk {@code STALLED}
 * @param fullBytes with less free space than this, beyond what the store itself needs ({@link SpaceGauge}), the disk is
 *     {@code FULL} and the replica accepts no more entries. The remaining space is for what was submitted before. It
 *     has to be more than twice {@code queueBytesMax}, because every byte written reduces the free space by one and,
 *     once it is in a table, increases what the store needs by one
 * @param spaceAgainBytes with this much free space the disk is no longer {@code FULL}; more than {@code fullBytes}, so
 *     that the condition does not change with every file
 * @param pollNanos how often the disk is checked while requests are outstanding or it is not {@code OK}
 * @param markNanos how long marks may stay unsynced under continuous load, if they are synced
 *     {@linkplain dev.seaworthy.storage.MarkSync#LATER later}; they are also synced when no request has arrived for
 *     {@code pollNanos}
 * @param closePatienceNanos how long closing waits for each thread if the disk does not respond. The directory then
 *     stays locked until the process ends, as it does if the replica halts while a write is blocked in LevelDB. While a
 *     snapshot is loaded or LevelDB compacts, closing waits for as long as the disk does
 */
public record StorageLimits(
        long mergeBytesMax,
        int queueBatchesMax,
        long queueBytesMax,
        long slowNanos,
        long stalledNanos,
        long fullBytes,
        long spaceAgainBytes,
        long pollNanos,
        long markNanos,
        long closePatienceNanos) {

    /**
     * Batches are merged up to 4 MiB; 10,000 batches or 64 MiB may wait. The disk is slow after 100 ms and stalled
     * after a second. It is full with less than 256 MiB beyond what the store needs, until there are 320 MiB again. It
     * is checked every 100 ms. Marks are synced once a second. Closing waits for up to a minute per thread.
     */
    public static final StorageLimits DEFAULT = new StorageLimits(
            4L << 20,
            10_000,
            64L << 20,
            100_000_000L,
            1_000_000_000L,
            256L << 20,
            320L << 20,
            100_000_000L,
            1_000_000_000L,
            60_000_000_000L);

    public StorageLimits {
        if (mergeBytesMax <= 0 || queueBatchesMax <= 0 || queueBytesMax <= 0 || pollNanos <= 0 || markNanos <= 0) {
            throw new IllegalArgumentException("sizes and intervals must be positive");
        }
        if (slowNanos <= 0 || stalledNanos < slowNanos || closePatienceNanos <= 0) {
            throw new IllegalArgumentException("need 0 < slow <= stalled and 0 < closePatience, got " + slowNanos + ", "
                    + stalledNanos + " and " + closePatienceNanos + " ns");
        }
        if (fullBytes < 0 || spaceAgainBytes < fullBytes) {
            throw new IllegalArgumentException(
                    "need 0 <= full <= spaceAgain, got " + fullBytes + " and " + spaceAgainBytes + " bytes");
        }
    }

    /** The same limits with other thresholds for space, for disks that are small or have a larger reserve. */
    public StorageLimits withSpace(long full, long spaceAgain) {
        return new StorageLimits(
                mergeBytesMax,
                queueBatchesMax,
                queueBytesMax,
                slowNanos,
                stalledNanos,
                full,
                spaceAgain,
                pollNanos,
                markNanos,
                closePatienceNanos);
    }

    /** The same limits with another {@code queueBytesMax}. */
    public StorageLimits withQueueBytesMax(long bytes) {
        return new StorageLimits(
                mergeBytesMax,
                queueBatchesMax,
                bytes,
                slowNanos,
                stalledNanos,
                fullBytes,
                spaceAgainBytes,
                pollNanos,
                markNanos,
                closePatienceNanos);
    }

    /** The free space that snapshots have to leave for batches that were already submitted. */
    long snapshotFloorBytes() {
        return fullBytes / 2;
    }

    /** Whether a write has failed only because the disk is full or there is no file descriptor. */
    boolean isTransient(StoreException failure, SpaceGauge space) {
        return space.usableBytes() < fullBytes || ShortageException.isCauseOf(failure);
    }

    /** The free space that even the entries that lead to more space have to leave, so that a small snapshot fits. */
    public long headroomFloorBytes() {
        return snapshotFloorBytes() + fullBytes / 8;
    }
}
