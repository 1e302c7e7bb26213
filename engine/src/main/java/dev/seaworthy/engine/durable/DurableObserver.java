package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.machine.DataCorruption;
import java.nio.file.Path;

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
     * The database is damaged. The replica does not use it any more, and waits for a checkpoint.
     *
     * @param action what has found the damage, such as "answering a query"
     */
    default void onDamaged(String action, DataCorruption damage) {}

    /** The same if no other voter has a copy. The replica uses what is readable, or halts. Called once. */
    default void onOnlyCopyDamaged(String action, DataCorruption damage) {}

    /** A checkpoint has replaced the damaged database, whose files are now in this directory. */
    default void onRepaired(Path setAside) {}

    /**
     * The database or its files have failed.
     *
     * @param action what has failed, such as "applying entries 5 to 9"
     * @param fatal whether the replica halts
     */
    default void onFailure(String action, Throwable cause, boolean fatal) {}
}
