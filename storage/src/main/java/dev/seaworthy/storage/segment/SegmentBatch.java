package dev.seaworthy.storage.segment;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.RecordChecksum;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * A batch of changes at its place in a segment file. Big-endian:
 *
 * <pre>
 *   0..3    size of the whole batch
 *   4..7    CRC32C over all that follows
 *   8       version, 1
 *   9..16   batch number, starting at 1
 *   17..24  the oldest segment that was needed before this batch
 *   25..32  the lowest index of an entry before this batch; 2^63 - 1 if there was none
 *   33..    changes; keys and values are preceded by their sizes (4):
 *             1, key, value                            puts a record that is no log entry
 *             2, key                                   deletes such a record
 *             3, first index (8), count (4), values    puts consecutive log entries
 *             4, first index (8), count (4)            deletes consecutive log entries
 * </pre>
 *
 * @param segment the number of its file
 * @param offset where it begins in the file, in bytes
 * @param encoded its bytes, from the beginning of the buffer's array to its limit
 */
public record SegmentBatch(long segment, int offset, ByteBuffer encoded) {
    private static final byte VERSION = 1;
    private static final int CHECKSUM_AT = 4;
    private static final int VERSION_AT = 8;
    private static final int SEQUENCE_AT = 9;
    private static final int FIRST_SEGMENT_AT = 17;
    private static final int FIRST_INDEX_AT = 25;
    private static final int CHANGES_AT = 33;
    private static final int CHANGE_OVERHEAD_BYTES = 9;
    private static final int BYTES_MAX = 1 << 30;

    private static final byte PUT = 1;
    private static final byte DELETE = 2;
    private static final byte PUT_ENTRIES = 3;
    private static final byte DELETE_ENTRIES = 4;

    /** Receives the changes of a batch in order. */
    public interface Changes {
        /** A record that is no log entry; a value of null deletes it. */
        default void record(byte[] key, byte[] value) {}

        /** The entries from {@code first} (inclusive) to {@code end} (exclusive) are put, or else deleted. */
        default void entries(long first, long end, boolean put) {}

        /** The value of an entry that is put, as part of an array. */
        default void value(long index, byte[] bytes, int from, int to) {}
    }

    /**
     * An upper bound on the size of a batch with these changes, in bytes.
     *
     * @throws StoreException if that is more than 1 GiB
     */
    public static int bytesMax(WriteBatch batch) {
        long bytes = CHANGES_AT;
        for (WriteBatch.Change change : batch.changes()) {
            bytes +=
                    CHANGE_OVERHEAD_BYTES + change.key().length + (change.value() == null ? 0L : change.value().length);
        }
        if (bytes > BYTES_MAX) {
            throw new StoreException("a batch of " + bytes + " bytes is not written: the limit is " + BYTES_MAX);
        }
        return (int) bytes;
    }

    /** Encodes a batch into a buffer of at least {@link #bytesMax} bytes, and returns that buffer. */
    public static ByteBuffer encode(
            WriteBatch batch, long sequence, long firstSegment, long firstIndex, ByteBuffer out) {
        out.clear().position(VERSION_AT);
        out.put(VERSION).putLong(sequence).putLong(firstSegment).putLong(firstIndex);
        List<WriteBatch.Change> changes = batch.changes();
        int next = 0;
        while (next < changes.size()) {
            WriteBatch.Change change = changes.get(next);
            if (indexOf(change) >= 0) {
                next += putEntries(changes.subList(next, changes.size()), out);
            } else {
                out.put(change.value() == null ? DELETE : PUT);
                putUnlessNull(change.key(), out);
                putUnlessNull(change.value(), out);
                next++;
            }
        }
        return out.flip().putInt(0, out.limit()).putInt(CHECKSUM_AT, checksum(out));
    }

    /** Encodes as many of the first changes as put consecutive entries, or delete them. Returns their number. */
    private static int putEntries(List<WriteBatch.Change> changes, ByteBuffer out) {
        long first = indexOf(changes.get(0));
        boolean deletes = changes.get(0).value() == null;
        int countAt =
                out.put(deletes ? DELETE_ENTRIES : PUT_ENTRIES).putLong(first).position();
        out.putInt(0);
        int count = 0;
        for (WriteBatch.Change change : changes) {
            if (indexOf(change) != first + count || deletes != (change.value() == null)) {
                break;
            }
            putUnlessNull(change.value(), out);
            count++;
        }
        out.putInt(countAt, count);
        return count;
    }

    /** The index of the entry that is changed; negative if it is another record. */
    private static long indexOf(WriteBatch.Change change) {
        long index = KeyLayout.isEntryKey(change.key()) ? KeyLayout.indexOf(change.key()) : -1;
        return index == Long.MAX_VALUE ? -1 : index;
    }

    private static void putUnlessNull(byte[] bytes, ByteBuffer out) {
        if (bytes != null) {
            out.putInt(bytes.length).put(bytes);
        }
    }

    /** Whether these are fewer bytes than the batch that begins with them has. */
    static boolean isIncomplete(ByteBuffer content) {
        return content.limit() < CHANGES_AT || content.limit() < content.getInt(0);
    }

    /**
     * The batch that these bytes begin with; null if it is incomplete or unsound.
     *
     * @throws StoreException if a newer release wrote it
     */
    static SegmentBatch decodeOrNull(long segment, int offset, ByteBuffer content) {
        if (isIncomplete(content)
                || content.getInt(0) < CHANGES_AT
                || checksum(content.limit(content.getInt(0))) != content.getInt(CHECKSUM_AT)) {
            return null;
        }
        SegmentBatch batch = new SegmentBatch(segment, offset, content);
        if (content.get(VERSION_AT) != VERSION) {
            throw new StoreException(batch.location() + " has format version " + (content.get(VERSION_AT) & 0xFF)
                    + " while this release knows only " + VERSION
                    + ": it was written by a newer release, run that one");
        }
        return batch;
    }

    private static int checksum(ByteBuffer encoded) {
        return RecordChecksum.of(encoded.array(), VERSION_AT, encoded.limit() - VERSION_AT);
    }

    long sequence() {
        return encoded.getLong(SEQUENCE_AT);
    }

    /** The files with lower numbers than this hold nothing that is needed. */
    long firstSegment() {
        return encoded.getLong(FIRST_SEGMENT_AT);
    }

    /** The offset at which the next batch in the same file begins. */
    public int end() {
        return Sectors.after(offset, encoded.limit());
    }

    /** Where it is, for messages. */
    String location() {
        return "the batch at byte " + offset + " of " + SegmentDirectory.nameOf(segment);
    }

    /**
     * Passes on the changes.
     *
     * @throws StoreException if they cannot be decoded
     */
    public void replay(Changes to) {
        // Repeats earlier deletions. Entries that a lost batch brought back would otherwise keep their file forever.
        to.entries(0, encoded.getLong(FIRST_INDEX_AT), false);
        ByteBuffer in = encoded.duplicate().position(CHANGES_AT);
        try {
            while (in.hasRemaining()) {
                byte kind = in.get();
                switch (kind) {
                    case PUT, DELETE -> to.record(readBytes(in), kind == PUT ? readBytes(in) : null);
                    case PUT_ENTRIES, DELETE_ENTRIES -> replayEntries(in, kind == PUT_ENTRIES, to);
                    default -> throw new IllegalArgumentException("a change of kind " + kind);
                }
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new StoreException(
                    location() + " has a sound checksum over impossible contents: replace the member", e);
        }
    }

    private static void replayEntries(ByteBuffer in, boolean put, Changes to) {
        long first = in.getLong();
        long end = first + in.getInt();
        if (first < 0 || end <= first) {
            throw new IllegalArgumentException("entries from " + first + " to " + end);
        }
        for (long index = first; put && index < end; index++) {
            to.value(index, in.array(), skip(in), in.position());
        }
        to.entries(first, end, put);
    }

    private static byte[] readBytes(ByteBuffer in) {
        return Arrays.copyOfRange(in.array(), skip(in), in.position());
    }

    /** Skips a key or a value, and returns where its bytes begin. */
    private static int skip(ByteBuffer in) {
        int size = in.getInt();
        if (size < 0) {
            throw new IllegalArgumentException("a size of " + size);
        }
        return in.position(in.position() + size).position() - size;
    }
}
