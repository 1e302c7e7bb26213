package dev.seaworthy.storage;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import dev.seaworthy.storage.snapshot.SnapshotReader;
import dev.seaworthy.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The snapshots of one replica on a {@link BlobStore}. The interface is synchronous: a snapshot is durable when
 * {@link #save} returns, or when {@link #finish} returns true. Production and simulation run this same code, each
 * behind an asynchronous port that suits its threads.
 *
 * <ul>
 *   <li>A snapshot is present completely, under a name that contains its digest, or not at all.
 *   <li>All data is verified before it is returned: pieces by the checksums of their chunks, streams also by the digest
 *       of the whole content.
 *   <li>At worst, a crash leaves behind a snapshot that no log refers to; {@link #keepOnly} deletes it.
 * </ul>
 *
 * <p>{@link #save} and {@link #open} may run on threads of their own, concurrently with the other methods, which are
 * used by one thread at a time.
 */
public final class SnapshotArchive implements AutoCloseable {
    private final BlobStore blobs;
    /** The snapshot that is being received; null if there is none. */
    private SnapshotMeta receiving;

    private SnapshotWriter received;
    /** The snapshot that the next {@link #open} need not verify in advance; null if there is none. */
    private volatile SnapshotMeta verified;

    /** Takes ownership of the store and closes it. */
    public SnapshotArchive(BlobStore blobs) {
        this.blobs = blobs;
    }

    /**
     * Saves the state of a state machine as a snapshot and returns when it is durable.
     *
     * @param last the last entry that the snapshot covers
     * @param timeNanos cluster time of that entry, in nanoseconds
     * @param configurationIndex the index of the entry that holds {@code configuration}
     * @param configuration the newest configuration up to {@code last}
     * @throws StoreException if it could not be written; it may exist or not
     */
    public SnapshotMeta save(
            EntryId last, long timeNanos, long configurationIndex, Configuration configuration, SnapshotView view) {
        SnapshotWriter out = new SnapshotWriter(blobs, last);
        try {
            view.writeTo(out);
            Digest digest = out.finish();
            SnapshotMeta snapshot = new SnapshotMeta(
                    last, timeNanos, configurationIndex, configuration, out.bytes(), digest.high(), digest.low());
            out.publish(snapshot);
            return snapshot;
        } catch (IOException e) {
            throw new StoreException("the state after entry " + last.index() + " could not be written out: " + e, e);
        } finally {
            out.release();
        }
    }

    /**
     * Stores a piece of a snapshot that is being received. A piece at offset 0 starts over and discards all earlier
     * pieces.
     *
     * @param offset where the piece begins, in bytes: right after the previous piece
     * @throws IllegalStateException if it does not follow the previous piece; the earlier pieces are kept
     * @throws StoreException if it could not be written
     */
    public void receive(SnapshotMeta snapshot, long offset, byte[] content) {
        if (offset == 0) {
            abandon();
            received = new SnapshotWriter(blobs, snapshot.last());
            receiving = snapshot;
        }
        requireReceiving(snapshot);
        if (offset != received.bytes()) {
            throw new IllegalStateException("a piece at byte " + offset + " of snapshot " + snapshot
                    + ", of which there are " + received.bytes() + " bytes");
        }
        received.write(content, 0, content.length);
    }

    /** Discards a partly received snapshot, if there is one. A durable snapshot with the same content stays. */
    public void abandon() {
        if (received != null) {
            received.release();
            received = null;
            receiving = null;
        }
    }

    /**
     * Completes a snapshot whose pieces have all been received: verifies its size and digest, and returns when it is
     * durable.
     *
     * @return false if the content is not that of the announced snapshot; it is then discarded
     * @throws IllegalStateException if nothing of this snapshot was received
     * @throws StoreException if it could not be written; it may exist or not
     */
    public boolean finish(SnapshotMeta snapshot) {
        requireReceiving(snapshot);
        try {
            long bytes = received.bytes();
            Digest digest = received.finish();
            boolean sound = bytes == snapshot.bytes()
                    && digest.high() == snapshot.digestHigh()
                    && digest.low() == snapshot.digestLow();
            if (sound) {
                received.publish(snapshot);
            }
            return sound;
        } finally {
            abandon();
        }
    }

    /**
     * Reads a piece of a durable snapshot.
     *
     * @param offset where the piece begins, in bytes
     * @param bytes size of the piece
     * @throws IllegalArgumentException if the snapshot is shorter
     * @throws StoreException if the snapshot is missing or damaged
     */
    public byte[] read(SnapshotMeta snapshot, long offset, int bytes) {
        return new SnapshotReader(blobs, snapshot).readChunk(offset, bytes);
    }

    /** Like {@link #read}, but only verifies the piece, and the manifest with the first one. */
    public void verifyPart(SnapshotMeta snapshot, long offset, int bytes) {
        SnapshotReader reader = new SnapshotReader(blobs, snapshot);
        if (offset == 0) {
            reader.verifyManifest();
        }
        var _ = reader.readChunk(offset, bytes);
    }

    /**
     * Opens the content of a durable snapshot. All of it is read and verified before this method returns, and each
     * chunk is verified again when it is read from the stream: damage that occurs in between is reported as an
     * {@link IOException}.
     *
     * @throws StoreException if the snapshot is missing or damaged
     */
    public InputStream open(SnapshotMeta snapshot) {
        SnapshotReader reader = new SnapshotReader(blobs, snapshot);
        verify(reader, snapshot);
        return reader.stream();
    }

    /**
     * All snapshots, in the order of their last entries.
     *
     * @throws StoreException if the manifest of any snapshot is damaged
     */
    public List<SnapshotMeta> list() {
        List<SnapshotMeta> snapshots = new ArrayList<>();
        for (String name : names()) {
            snapshots.add(SnapshotFormat.read(blobs, name));
        }
        return snapshots;
    }

    /**
     * Deletes a snapshot that is no longer needed, if it exists. A power failure may bring it back; {@link #keepOnly}
     * deletes it then.
     *
     * <p>If the snapshot is being received, only the received pieces are discarded. A snapshot with the same content
     * that was saved locally in the meantime stays, because the log may start from it.
     *
     * @throws StoreException if it could not be deleted
     */
    public void drop(SnapshotMeta snapshot) {
        if (snapshot.equals(receiving)) {
            abandon();
            return;
        }
        blobs.delete(SnapshotFormat.nameOf(snapshot));
    }

    /**
     * Deletes every snapshot except the one that the log starts from. To be called before a replica starts, when
     * nothing else refers to the others.
     *
     * @param snapshot the snapshot to keep; null if there is none
     * @throws StoreException if the snapshot to keep is missing or its manifest is damaged; nothing is deleted then
     */
    public void keepOnly(SnapshotMeta snapshot) {
        keepOnly(snapshot, blobs::delete);
    }

    /**
     * Like {@link #keepOnly}, for the snapshot of a log. If that has lost writes, the other snapshots may hold them,
     * and are {@linkplain BlobStore#setAside set aside}.
     */
    public void keepSnapshotOf(Restored log) {
        keepOnly(
                log.start() == null ? null : log.start().snapshot(),
                log.hardState().recovering() ? blobs::setAside : blobs::delete);
    }

    private void keepOnly(SnapshotMeta snapshot, Consumer<String> remove) {
        String kept = "";
        if (snapshot != null) {
            kept = SnapshotFormat.nameOf(snapshot);
            if (!names().contains(kept)) {
                throw SnapshotFormat.damaged(kept, "its file is missing");
            }
            SnapshotMeta stored = SnapshotFormat.read(blobs, kept);
            if (!stored.equals(snapshot)) {
                throw SnapshotFormat.damaged(kept, "it is " + stored + " instead of " + snapshot);
            }
        }
        for (String name : names()) {
            if (!name.equals(kept)) {
                remove.accept(name);
            }
        }
        // Also covers the name of the kept snapshot, which a process killed before its sync may have left unsynced.
        blobs.syncNames();
    }

    /** Discards a partly received snapshot and closes the store. Idempotent. */
    @Override
    public void close() {
        abandon();
        blobs.close();
    }

    /**
     * Verifies the newest snapshot as {@link #open} does, and returns it; null if there is none.
     *
     * @throws StoreException if it is damaged, or the manifest of any snapshot is
     */
    public SnapshotMeta verifyNewest() {
        List<SnapshotMeta> snapshots = list();
        if (snapshots.isEmpty()) {
            return null;
        }
        SnapshotMeta newest = snapshots.get(snapshots.size() - 1);
        new SnapshotReader(blobs, newest).verify();
        return newest;
    }

    /** Lets the next {@link #open} use a result that {@link #verifyNewest} has just returned for the same blobs. */
    public void setVerified(SnapshotMeta snapshot) {
        verified = snapshot;
    }

    private void verify(SnapshotReader reader, SnapshotMeta snapshot) {
        boolean isVerified = snapshot.equals(verified);
        verified = null;
        if (!isVerified) {
            reader.verify();
        }
    }

    private void requireReceiving(SnapshotMeta snapshot) {
        if (receiving == null || !receiving.equals(snapshot)) {
            throw new IllegalStateException("nothing was received of " + snapshot + ", but of " + receiving);
        }
    }

    /** The name of the blob that holds a snapshot. */
    public static String nameOf(SnapshotMeta snapshot) {
        return SnapshotFormat.nameOf(snapshot);
    }

    private List<String> names() {
        return blobs.names().stream().filter(SnapshotFormat::isName).toList();
    }
}
