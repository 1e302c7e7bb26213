package dev.seaworthy.storage.group;

import dev.seaworthy.engine.group.ReplicaId;

/** The threads that work on a host's disk. Jobs may run concurrently and in any order. */
@FunctionalInterface
public interface HostWorkers {
    /** The kinds of jobs. A job must never wait for one of another kind. */
    enum Lane {
        /** Writes, syncs and reads of the shared log; one is submitted at a time. */
        LOG,
        /** Saving snapshots. */
        SAVE,
        /** Reading, storing and deleting snapshots for transfers, and other short jobs. */
        TRANSFER,
        /** Restoring state machines from the snapshots of their leaders. */
        LOAD
    }

    /**
     * Runs {@code work}, which does not throw, on another thread. Then runs {@code done} on the host's thread, and the
     * host after it.
     */
    void submit(Lane lane, Runnable work, Runnable done);

    /** A job has dropped a snapshot of so many bytes for lack of space. Called on its thread. */
    default void onSnapshotTooLarge(ReplicaId replica, long bytes) {}
}
