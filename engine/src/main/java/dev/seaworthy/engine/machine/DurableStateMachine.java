package dev.seaworthy.engine.machine;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A state machine that keeps its state in an embedded database, which may be larger than the heap.
 *
 * <p>Commands come in batches, and each batch is one transaction: some calls of {@link #apply} and {@link #onTimer},
 * then {@link #commit}. They must see the earlier changes of their batch, because members divide the log into different
 * batches. A command is applied only when it is committed and durable in this member's log. A restart replays the
 * commands after the last transaction that the database has kept.
 *
 * <p>{@link #query} is called by several threads at once, also during a batch, and must see exactly the committed
 * transactions. All other methods are called one at a time, and not on the replica's thread, so they may block. If one
 * of them throws, except {@link #checkpoint}, the member halts without committing the batch. {@link #verifyCheckpoint}
 * and {@link #scrub} have their own rules, and so has an exception that is a {@link DataCorruption}.
 */
public interface DurableStateMachine extends CommandHandler {
    /** Opens the database: when a member starts, and when it installs a checkpoint. */
    @FunctionalInterface
    interface Factory {
        /**
         * Returns a new instance. The previous one has been closed.
         *
         * @param directory the place for all files of the state. It exists, and is empty, or as a previous instance has
         *     left it, or a copy of a {@linkplain DurableStateMachine#checkpoint checkpoint}. Its path may differ
         *     between calls
         */
        DurableStateMachine open(Path directory) throws Exception;

        /**
         * Copies what is readable of a damaged database, with its records, into a sound one. A recovery calls this if
         * the log cannot rebuild the database. By default, it does nothing.
         *
         * @param damaged the files of a closed database, which must not be changed
         * @param directory exists and is empty. Its files need no sync
         * @param losses takes a phrase for the operator about each part that is lost; none if the copy is complete
         * @return false if this is not supported
         */
        default boolean salvage(Path damaged, Path directory, Consumer<String> losses) throws Exception {
            return false;
        }
    }

    /** The part of a checkpoint that takes long. */
    @FunctionalInterface
    interface CheckpointWriter {
        /** For a checkpoint that is already complete. */
        CheckpointWriter DONE = () -> {};

        /** Completes the checkpoint and releases what it holds. Called once, concurrently with later batches. */
        void write() throws Exception;
    }

    /**
     * Ends a batch: stores a record <b>in the same transaction</b> as the batch's changes, and commits that. Records
     * hold the applied index, the clients' sessions, timers and events. The transaction need not be durable yet.
     *
     * @param slot the record's key, from 0 to 65,535; the record replaces an earlier one in that slot
     * @param record opaque bytes; usually few, but sometimes as many as the results and events of the batch take, or
     *     all sessions, timers and events
     */
    void commit(int slot, byte[] record) throws Exception;

    /** Whether the batch should end after this entry, because its changes take much memory. By default, never. */
    default boolean isBatchFull() {
        return false;
    }

    /**
     * A digest of the whole state without its records, including the changes of the open batch; by default, none.
     * Called after opening and after every entry, so it must take constant time. Replicas with the same
     * {@link #version} compare it, and by default one that differs from the majority halts.
     */
    default OptionalLong stateDigest() {
        return OptionalLong.empty();
    }

    /** Returns the record that was last committed in a slot, or null if there is none. Called after opening. */
    byte[] readRecord(int slot) throws Exception;

    /**
     * Makes all committed transactions survive a power failure. When this returns, the member deletes their commands
     * from its log.
     */
    void sync() throws Exception;

    /**
     * Begins a copy of the state and its records, for another member or a backup. Called between batches; the copy must
     * include no later one. Pin the state here, with hard links, an iterator or a read transaction, and copy it in the
     * writer. An exception of either fails only this checkpoint.
     *
     * @param directory exists and is empty. {@link Factory#open} must be able to open it once the writer has ended. Its
     *     files need no sync, and must not change afterwards
     */
    CheckpointWriter checkpoint(Path directory) throws Exception;

    /**
     * Reads a complete checkpoint with the database's integrity check, and throws if it is damaged. By default, checks
     * nothing, so damage in one member's files can be copied to others. May run concurrently with batches, queries and
     * other checkpoints.
     *
     * <p>Called before a checkpoint is sent, becomes a backup, or replaces this member's state. After an exception, a
     * sender hands over its leadership, a backup fails, and a receiver keeps its state and asks again.
     *
     * @param directory the checkpoint, which may be another member's; no file in it may be changed or added
     */
    default void verifyCheckpoint(Path directory) throws Exception {}

    /**
     * Reads about a megabyte of the database with its integrity check, so that damage is found while other members have
     * intact copies. By default, reads nothing. A pass begins once a day, and makes at most one call a second. May run
     * concurrently with batches and queries. An exception ends the pass, and should be a {@link DataCorruption} if it
     * proves damage.
     *
     * @param position an empty array in the first call of a pass; afterwards, what the previous call has returned, also
     *     if that was made before a restart
     * @return where to continue; empty at the end of the database
     */
    default Optional<byte[]> scrub(byte[] position) throws Exception {
        return Optional.empty();
    }

    /**
     * Whether checkpoints consist mostly of hard links, as RocksDB's do. Otherwise, which is the default, a checkpoint
     * fails without a call of {@link #checkpoint} if a copy of the state's directory would fill the disk.
     */
    default boolean checkpointsLinkFiles() {
        return false;
    }

    /** Discards an uncommitted batch, and closes the database. No query or checkpoint is in progress. */
    void close() throws Exception;
}
