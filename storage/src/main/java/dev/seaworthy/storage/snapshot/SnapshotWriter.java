package dev.seaworthy.storage.snapshot;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.records.BigEndian;
import dev.seaworthy.storage.records.RecordChecksum;
import java.io.OutputStream;
import java.util.Arrays;

/** Writes content to a draft in {@link SnapshotFormat}, and computes its size and digest on the way. */
public final class SnapshotWriter extends OutputStream {
    private static final int FIRST_BYTES = 4 << 10;

    private final BlobStore blobs;
    private final BlobStore.Draft draft;
    private final EntryId last;
    private final ContentDigest digest = new ContentDigest();
    /** The chunk being filled, with space for its checksum. Grows on demand, because most snapshots are small. */
    private byte[] chunk = new byte[FIRST_BYTES];

    private int filled;
    private long chunks;

    /** @param last the last entry that the snapshot covers */
    public SnapshotWriter(BlobStore blobs, EntryId last) {
        this.blobs = blobs;
        this.draft = blobs.draft();
        this.last = last;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] content, int from, int count) {
        digest.add(content, from, count);
        int at = from;
        while (at < from + count) {
            int part = Math.min(from + count - at, SnapshotFormat.CHUNK_BYTES - filled);
            ensureCapacity(filled + part + RecordChecksum.BYTES);
            System.arraycopy(content, at, chunk, filled, part);
            filled += part;
            at += part;
            if (filled == SnapshotFormat.CHUNK_BYTES) {
                endChunk();
            }
        }
    }

    /** The size of the content so far, in bytes. */
    public long bytes() {
        return digest.bytes();
    }

    /** Ends the content and returns its digest. */
    public Digest finish() {
        if (filled > 0) {
            endChunk();
        }
        return digest.finish();
    }

    /** After {@link #finish}: makes the snapshot durable under its name. */
    public void publish(SnapshotMeta snapshot) {
        byte[] manifest = SnapshotFormat.manifest(snapshot);
        draft.append(manifest, 0, manifest.length);
        // Sync before publishing: a name that survived a power failure without the bytes would be a damaged snapshot.
        draft.sync();
        draft.publish(SnapshotFormat.nameOf(snapshot));
        blobs.syncNames();
    }

    /** Discards the draft unless it was published. Closing does nothing: a state machine may do that. */
    public void release() {
        draft.close();
    }

    private void ensureCapacity(int bytes) {
        if (bytes > chunk.length) {
            int most = SnapshotFormat.CHUNK_BYTES + RecordChecksum.BYTES;
            chunk = Arrays.copyOf(chunk, Math.min(most, Math.max(bytes, 2 * chunk.length)));
        }
    }

    private void endChunk() {
        BigEndian.putInt(chunk, filled, SnapshotFormat.checksum(last, chunks, chunk, 0, filled));
        draft.append(chunk, 0, filled + RecordChecksum.BYTES);
        chunks++;
        filled = 0;
    }
}
