package dev.seaworthy.storage;

/**
 * When the mark of an acknowledged batch becomes durable. The mark distinguishes an acknowledged batch that was lost
 * without a trace from one that was never completely written. If a lost batch has left any trace, the loss is detected
 * without the mark.
 */
public enum MarkSync {
    /**
     * Before the batch is acknowledged. This is exact, but adds the sync of one sector to every batch, which reduces
     * the number of batches per second by a third to a half.
     */
    BEFORE_ACKNOWLEDGING,
    /**
     * On {@link DurableLogStore#syncMark}, which the scheduler calls when the log is idle and once a second under load,
     * and on closing. A process kill loses no mark. After a power failure:
     *
     * <ul>
     *   <li>If the disk loses batches that it had synced, without a trace, and no mark was synced after them, the loss
     *       goes undetected: they are taken for batches that were never written.
     *   <li>On a disk that tears sectors, a batch whose write was interrupted may look like one that was acknowledged
     *       and damaged later. It is reported as damage, the worse case. If the disk writes every sector of 512 bytes
     *       completely or not at all, as disks promise, this cannot happen with segments, and happens to about one of
     *       ten thousand interrupted batches with LevelDB.
     * </ul>
     */
    LATER
}
