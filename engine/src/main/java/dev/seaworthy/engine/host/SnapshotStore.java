package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import java.io.InputStream;
import java.util.function.Consumer;

/**
 * The snapshots of one replica. All methods except {@link #open} return at once; the runtime reports their results
 * through the methods of {@link Replica} named here. A failed write is final: the runtime calls
 * {@link Replica#storageFailed}.
 *
 * <p>A snapshot is kept until {@link #drop}. At startup, the store may delete all except the one at the start of the
 * log.
 */
public interface SnapshotStore {
    /**
     * Writes a captured state and makes it durable, off the replica's thread, then answers with
     * {@link Replica#snapshotSaved}. Only one save is in progress at a time.
     *
     * @param last the last entry that the state reflects
     * @param timeNanos cluster time of that entry
     * @param configurationIndex index of the entry that holds {@code configuration}
     * @param configuration the newest configuration up to {@code last}
     */
    void save(EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view);

    /**
     * Says that the save in progress is obsolete. The store may then give it up, and answer with
     * {@link Replica#snapshotCancelled} instead. May be repeated; does not affect a later save.
     */
    default void cancelSave() {}

    /**
     * Opens a durable snapshot. The caller closes the stream.
     *
     * @throws IllegalStateException if the snapshot cannot be read or is damaged
     */
    InputStream open(SnapshotMeta snapshot);

    /**
     * Requests a chunk of a durable snapshot. Answered with {@link Replica#chunkRead}, in order of the requests.
     *
     * @param offset where the chunk begins, in bytes
     * @param bytes the size of the chunk
     */
    void read(SnapshotMeta snapshot, long offset, int bytes);

    /**
     * Verifies a part of a durable snapshot in the background. Unlike in {@link #read}, damage does not fail the
     * storage.
     *
     * @param listener gets whether the part is sound, on the replica's thread while that handles its inputs
     * @return false, as by default, if the store verifies nothing; the listener is then not called
     */
    default boolean scrub(SnapshotMeta snapshot, long offset, int bytes, Consumer<Boolean> listener) {
        return false;
    }

    /** Stores a chunk of a snapshot sent by the leader. Chunks arrive in order; offset 0 starts over. */
    void receive(SnapshotMeta snapshot, long offset, byte[] content);

    /**
     * Completes a snapshot whose chunks have all been received: verifies its size and digest and makes it durable, then
     * answers with {@link Replica#snapshotReceived}.
     */
    void finish(SnapshotMeta snapshot);

    /**
     * Runs a task off the replica's thread, then answers with {@link Replica#snapshotLoaded}. Only one task is in
     * progress at a time.
     *
     * @param task calls {@link #open} and reads the snapshot, which can take minutes
     * @return false, as by default, if the store runs no tasks; the replica then runs it on its own thread
     */
    default boolean load(SnapshotMeta snapshot, Runnable task) {
        return false;
    }

    /**
     * Deletes a snapshot that is no longer needed. Takes effect before any later request, in particular {@link #save}:
     * equal states produce equal snapshots, and the deletion must not remove one that is saved afterwards.
     */
    void drop(SnapshotMeta snapshot);

    /**
     * Whether a snapshot from the leader is known not to fit. Its chunks are then ignored, which pauses the transfer.
     */
    default boolean lacksSpaceFor(SnapshotMeta snapshot) {
        return false;
    }
}
