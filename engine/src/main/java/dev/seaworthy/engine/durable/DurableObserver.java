package dev.seaworthy.engine.durable;

/** Observes a durable state machine, for logs, metrics and the simulator. Called on the replica's thread. */
public interface DurableObserver {
    /** A transaction has committed the commands up to this index. */
    default void onCommitted(long index, int commands) {}

    /** The commands up to this index are durable in the database. */
    default void onSynced(long index) {}

    /** A checkpoint of this member is complete. */
    default void onCheckpoint(Manifest manifest) {}

    /** This member begins or resumes to fetch a checkpoint. */
    default void onFetching(Manifest manifest) {}

    /** A block of it has arrived, or was {@code reused} from this member's own files. */
    default void onBlock(int bytes, boolean reused) {}

    /** The checkpoint has replaced the database. */
    default void onInstalled(Manifest manifest) {}

    /**
     * The database or its files have failed.
     *
     * @param action what has failed, such as "applying entries 5 to 9"
     * @param fatal whether the replica halts
     */
    default void onFailure(String action, Throwable cause, boolean fatal) {}
}
