package dev.seaworthy.storage.snapshot;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.storage.records.BigEndian;

/**
 * Computes the 128-bit {@link Digest} of a byte string of any length, regardless of how it is split into pieces. The
 * digest covers the bytes as big-endian 64-bit numbers, the last one padded with zeros, and then the length in bytes.
 * Not thread safe.
 */
public final class ContentDigest {
    private final Digest digest = new Digest();
    private long word;
    private long bytes;

    /** Adds the next piece. */
    public void add(byte[] content, int from, int count) {
        int at = from;
        int end = from + count;
        while (at < end && bytes % Long.BYTES != 0) {
            add(content[at++]);
        }
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            digest.add(BigEndian.getLong(content, at));
            bytes += Long.BYTES;
        }
        while (at < end) {
            add(content[at++]);
        }
    }

    /** The number of bytes added so far. */
    long bytes() {
        return bytes;
    }

    /** The digest of all bytes added. Nothing may be added afterwards. */
    public Digest finish() {
        int rest = (int) (bytes % Long.BYTES);
        if (rest != 0) {
            digest.add(word << Byte.SIZE * (Long.BYTES - rest));
        }
        return digest.add(bytes);
    }

    private void add(byte next) {
        word = word << Byte.SIZE | next & 0xFF;
        bytes++;
        if (bytes % Long.BYTES == 0) {
            digest.add(word);
            word = 0;
        }
    }
}
