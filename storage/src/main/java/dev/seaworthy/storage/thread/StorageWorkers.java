package dev.seaworthy.storage.thread;

import dev.seaworthy.engine.group.ReplicaId;
import org.jetbrains.annotations.ApiStatus;

/**
 * The threads that work on the disk of a member or a host. Jobs may run concurrently and in any order. Not part of the
 * supported API.
 */
@FunctionalInterface
@ApiStatus.Internal
public interface StorageWorkers {
    /** The kinds of jobs. A job must never wait for one of another kind. */
    enum Lane {
        /** Writes, syncs and reads of the log; one is submitted at a time. */
        LOG,
        /** Measuring the free space and asking the store for failures, also while a write is blocked. */
        CHECK,
        /** Saving snapshots. */
        SAVE,
        /** Reading, storing and deleting snapshots for transfers. */
        TRANSFER,
        /** Restoring state machines from the snapshots of their leaders. */
        LOAD
    }

    /**
     * Runs {@code work}, which does not throw, on another thread. Then runs {@code done} in turn with the scheduler's
     * other calls, and flushes the scheduler.
     */
    void submit(Lane lane, Runnable work, Runnable done);

    /** A job has dropped a snapshot of so many bytes for lack of space. Called on its thread. */
    default void onSnapshotTooLarge(ReplicaId replica, long bytes) {}
}
