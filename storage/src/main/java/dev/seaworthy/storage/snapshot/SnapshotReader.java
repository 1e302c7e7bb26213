package dev.seaworthy.storage.snapshot;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.records.BigEndian;
import java.io.IOException;
import java.io.InputStream;

/** Reads a published snapshot. Every chunk is verified before any of its bytes is returned. */
public final class SnapshotReader {
    /** Each read of a blob opens its file. This many chunks still fit into the processor's cache. */
    private static final int CHUNKS_PER_READ = 4;

    private final BlobStore blobs;
    private final SnapshotMeta snapshot;
    private final String name;

    public SnapshotReader(BlobStore blobs, SnapshotMeta snapshot) {
        this.blobs = blobs;
        this.snapshot = snapshot;
        this.name = SnapshotFormat.nameOf(snapshot);
    }

    /**
     * Verifies the manifest and all of the content.
     *
     * @throws StoreException if either is missing or damaged
     */
    public void verify() {
        verifyManifest();
        ContentDigest digest = new ContentDigest();
        ChunkBuffer chunks = new ChunkBuffer();
        for (long at = 0; at < snapshot.bytes(); at += SnapshotFormat.CHUNK_BYTES) {
            digest.add(chunks.bytes, chunks.load(at), chunkBytes(at));
        }
        Digest found = digest.finish();
        if (found.high() != snapshot.digestHigh() || found.low() != snapshot.digestLow()) {
            throw SnapshotFormat.damaged(name, "its content has digest " + found.hex());
        }
    }

    /** The same without the content. */
    public void verifyManifest() {
        SnapshotMeta stored = SnapshotFormat.read(blobs, name);
        if (!stored.equals(snapshot)) {
            throw SnapshotFormat.damaged(name, "it is " + stored + " instead of " + snapshot);
        }
    }

    /**
     * Reads part of the content.
     *
     * @throws StoreException if it is missing or damaged
     */
    public byte[] readChunk(long offset, int bytes) {
        if (offset < 0 || bytes < 0 || offset > snapshot.bytes() - bytes) {
            throw new IllegalArgumentException(
                    bytes + " bytes at " + offset + " of a snapshot of " + snapshot.bytes() + " bytes");
        }
        byte[] chunk = new byte[bytes];
        if (bytes == 0) {
            return chunk;
        }
        long first = offset / SnapshotFormat.CHUNK_BYTES;
        long end = (offset + bytes - 1) / SnapshotFormat.CHUNK_BYTES + 1;
        long contentEnd = Math.min(end * SnapshotFormat.CHUNK_BYTES, snapshot.bytes());
        long from = SnapshotFormat.chunkAt(first);
        byte[] sealed = blobs.read(name, from, Math.toIntExact(SnapshotFormat.sealedBytes(contentEnd) - from));
        for (long number = first; number < end; number++) {
            long chunkOffset = number * SnapshotFormat.CHUNK_BYTES;
            int at = (int) (SnapshotFormat.chunkAt(number) - from);
            int size = chunkBytes(chunkOffset);
            requireSound(number, sealed, at, size);
            int skipped = (int) Math.max(0, offset - chunkOffset);
            int part = (int) Math.min(size, offset + bytes - chunkOffset) - skipped;
            System.arraycopy(sealed, at + skipped, chunk, (int) (chunkOffset + skipped - offset), part);
        }
        return chunk;
    }

    /** Streams the content from its beginning. */
    public InputStream stream() {
        return new Content();
    }

    private void requireSound(long number, byte[] sealed, int at, int size) {
        int computed = SnapshotFormat.checksum(snapshot.last(), number, sealed, at, size);
        if (BigEndian.getInt(sealed, at + size) != computed) {
            throw SnapshotFormat.damaged(name, "chunk " + number + " has a wrong checksum");
        }
    }

    /** The size of the chunk whose content begins at this offset. */
    private int chunkBytes(long chunkOffset) {
        return (int) Math.min(SnapshotFormat.CHUNK_BYTES, snapshot.bytes() - chunkOffset);
    }

    /** A reused buffer for reading all chunks in order. */
    private final class ChunkBuffer {
        private final long sealedBytes = SnapshotFormat.sealedBytes(snapshot.bytes());
        private final byte[] bytes = new byte[(int) Math.min(SnapshotFormat.chunkAt(CHUNKS_PER_READ), sealedBytes)];

        /** Verifies the next chunk, whose content begins at this offset, and returns its position in {@link #bytes}. */
        int load(long chunkOffset) {
            long number = chunkOffset / SnapshotFormat.CHUNK_BYTES;
            int position = (int) SnapshotFormat.chunkAt(number % CHUNKS_PER_READ);
            if (position == 0) {
                long from = SnapshotFormat.chunkAt(number);
                blobs.read(name, from, (int) Math.min(bytes.length, sealedBytes - from), bytes);
            }
            requireSound(number, bytes, position, chunkBytes(chunkOffset));
            return position;
        }
    }

    /** Reads and verifies the content chunk by chunk. */
    private final class Content extends InputStream {
        private final ChunkBuffer chunks = new ChunkBuffer();
        private int end;
        private int at;
        private long next;
        /** Why the next chunk could not be read; null unless the last attempt has failed. */
        private StoreException failure;

        @Override
        public int available() {
            return (int) Math.min(Integer.MAX_VALUE, snapshot.bytes() - next + end - at);
        }

        /** Repeats a failure that the reader may have taken for the end, as a {@code Scanner} does. */
        @Override
        public void close() throws IOException {
            if (failure != null) {
                throw new IOException(failure.getMessage(), failure);
            }
        }

        @Override
        public int read() throws IOException {
            return fill() ? chunks.bytes[at++] & 0xFF : -1;
        }

        @Override
        public int read(byte[] into, int from, int count) throws IOException {
            if (count == 0) {
                return 0;
            }
            if (!fill()) {
                return -1;
            }
            int part = Math.min(count, end - at);
            System.arraycopy(chunks.bytes, at, into, from, part);
            at += part;
            return part;
        }

        /** Reads the next chunk if necessary. Returns false at the end of the content. */
        private boolean fill() throws IOException {
            if (at == end && next < snapshot.bytes()) {
                try {
                    at = chunks.load(next);
                    failure = null;
                } catch (StoreException e) {
                    failure = e;
                    throw new IOException(e.getMessage(), e);
                }
                end = at + chunkBytes(next);
                next += end - at;
            }
            return at < end;
        }
    }
}
