package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.core.DiskCondition;

/** Notified of every write of a replica's log that became durable, by the thread that writes it. Must not block. */
@FunctionalInterface
public interface SyncObserver {
    /** Does nothing. */
    SyncObserver NONE = (nanos, batches, bytes) -> {};

    /**
     * Called when a write and its sync are done.
     *
     * @param nanos how long both took together, not counting the time that the batches waited
     * @param batches number of batches that shared the write
     * @param bytes their approximate size
     */
    void onSynced(long nanos, int batches, long bytes);

    /**
     * Called, on any thread but in order, when {@link StorageStatistics#condition} changes. Unlike the condition that
     * the replica gets, that is {@code STALLED} also for a hung disk whose queue is full.
     */
    default void onCondition(DiskCondition condition) {}

    /**
     * Called, on any thread, when a snapshot from the leader is dropped because so many bytes do not fit on the disk.
     */
    default void onSnapshotTooLarge(long bytes) {}
}
