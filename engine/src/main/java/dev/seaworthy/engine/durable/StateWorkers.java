package dev.seaworthy.engine.durable;

/** The threads that work on a durable state machine and its files. Jobs may run concurrently and in any order. */
@FunctionalInterface
public interface StateWorkers {
    /** The kinds of jobs. A job must never wait for one of another kind. */
    enum Lane {
        /** Batches, syncs and installations; one is submitted at a time. */
        WRITE,
        /** Queries; many may be submitted at a time. */
        QUERY,
        /** Writing checkpoints; one at a time. */
        CHECKPOINT,
        /** Reading and writing the blocks of a transfer; one at a time. */
        TRANSFER
    }

    /**
     * Runs {@code work}, which does not throw, on another thread. Then runs {@code done} on the replica's thread, and
     * the replica after it.
     */
    void submit(Lane lane, Runnable work, Runnable done);
}
