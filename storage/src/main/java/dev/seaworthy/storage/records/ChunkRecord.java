package dev.seaworthy.storage.records;

import dev.seaworthy.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes to the entries of a host's logs, stored as one entry of the log below them. Big-endian:
 *
 * <pre>
 *   0       version, 3; an {@code EntryRecord} has 1 here, and a {@link PackRecord} 2
 *   1..4    about how many bytes the other records of its batch take; 0 except in the first chunk of a batch
 *   5..     runs of consecutive entries, in the order in which they take effect:
 *             group id (8), replica id (8), first index (8), count (4), negated if the entries are deleted
 *             otherwise for each entry, the size of its record (4), and the record
 *   last 4  CRC32C over the key and all of the above
 * </pre>
 *
 * <p>Not part of the supported API.
 */
public final class ChunkRecord {
    public static final int RUN_HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private static final byte VERSION = 3;
    private static final int RUNS_AT = 1 + Integer.BYTES;
    private static final int OVERHEAD_BYTES = RUNS_AT + RecordChecksum.BYTES;

    /** Reading an entry reads its whole chunk, so one with the entries of several logs is smaller by this factor. */
    private static final int MIXED_DIVISOR = 32;

    /**
     * Entries from {@code first} up to {@code end}, exclusive.
     *
     * @param offset where the size of the first record is in the chunk
     */
    public record Run(LogId log, long first, long end, boolean isDeleted, int offset) {}

    private ChunkRecord() {}

    public static boolean resembles(byte[] value) {
        return value.length > 0 && value[0] == VERSION;
    }

    /**
     * Divides changes of {@linkplain LogId#isEntryKey entries} into chunks with consecutive numbers.
     *
     * @param otherBytes if it is not 0, there is a chunk even without a change
     * @param bytesMax exceeded only by a chunk with a single change
     */
    public static List<byte[]> encode(List<WriteBatch.Change> changes, int otherBytes, long firstNumber, int bytesMax) {
        List<byte[]> chunks = new ArrayList<>();
        for (int from = 0, to; from < changes.size() || chunks.isEmpty() && otherBytes > 0; from = to) {
            long bytes = 0;
            boolean isMixed = false;
            for (to = from; to < changes.size(); to++) {
                WriteBatch.Change change = changes.get(to);
                boolean continues = to > from && continuesRun(changes.get(to - 1), change);
                isMixed |= !continues && compareLogs(changes.get(from), change) != 0;
                long added = (continues ? 0L : RUN_HEADER_BYTES)
                        + (change.value() == null ? 0 : Integer.BYTES + change.value().length);
                if (to > from && added > 0 && bytes + added > (isMixed ? bytesMax / MIXED_DIVISOR : bytesMax)) {
                    break;
                }
                bytes += added;
            }
            chunks.add(encodeOne(
                    changes.subList(from, to),
                    from == 0 ? otherBytes : 0,
                    firstNumber + chunks.size(),
                    Math.toIntExact(bytes)));
        }
        return chunks;
    }

    /** The order of the logs of two changes of entries. */
    public static int compareLogs(WriteBatch.Change one, WriteBatch.Change other) {
        return Arrays.compareUnsigned(one.key(), 0, LogId.PREFIX_BYTES, other.key(), 0, LogId.PREFIX_BYTES);
    }

    private static boolean continuesRun(WriteBatch.Change previous, WriteBatch.Change next) {
        return LogId.indexOf(next.key()) == LogId.indexOf(previous.key()) + 1
                && (previous.value() == null) == (next.value() == null)
                && compareLogs(previous, next) == 0;
    }

    private static byte[] encodeOne(List<WriteBatch.Change> changes, int otherBytes, long number, int bytes) {
        ByteBuffer out =
                ByteBuffer.allocate(OVERHEAD_BYTES + bytes).put(VERSION).putInt(otherBytes);
        WriteBatch.Change previous = null;
        int countAt = 0;
        for (WriteBatch.Change change : changes) {
            if (previous == null || !continuesRun(previous, change)) {
                out.put(change.key(), 1, LogId.PREFIX_BYTES - 1).putLong(LogId.indexOf(change.key()));
                countAt = out.position();
                out.putInt(0);
            }
            out.putInt(countAt, out.getInt(countAt) + (change.value() == null ? -1 : 1));
            if (change.value() != null) {
                out.putInt(change.value().length).put(change.value());
            }
            previous = change;
        }
        RecordChecksum.close(KeyLayout.entryKey(number), out.array());
        return out.array();
    }

    /** Whether a value is the chunk with this number, as it was written. */
    public static boolean isIntact(long number, byte[] value) {
        return value != null
                && value.length >= OVERHEAD_BYTES
                && resembles(value)
                && RecordChecksum.matches(KeyLayout.entryKey(number), value);
    }

    /** The bytes of the runs of an intact chunk, and of the other records that can be freed only together with it. */
    public static long storedBytesOf(byte[] chunk) {
        return (long) chunk.length - OVERHEAD_BYTES + BigEndian.getInt(chunk, 1);
    }

    /** The runs of an intact chunk. */
    public static List<Run> runsOf(byte[] chunk) {
        List<Run> runs = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(chunk, RUNS_AT, chunk.length - OVERHEAD_BYTES);
        while (in.hasRemaining()) {
            LogId log = new LogId(in.getLong(), in.getLong());
            long first = in.getLong();
            int count = in.getInt();
            runs.add(new Run(log, first, first + Math.abs(count), count < 0, in.position()));
            for (int left = count; left > 0; left--) {
                int size = in.getInt();
                in.position(in.position() + size);
            }
        }
        return runs;
    }

    /** The last record that an intact chunk puts for each entry of one log, by index. */
    public static SortedMap<Long, byte[]> recordsOf(byte[] chunk, LogId log) {
        SortedMap<Long, byte[]> records = new TreeMap<>();
        // Without runsOf, because a start calls this for nearly every entry of a host with many busy groups.
        for (int at = RUNS_AT; at < chunk.length - RecordChecksum.BYTES; ) {
            boolean isWanted = BigEndian.getLong(chunk, at) == log.groupId()
                    && BigEndian.getLong(chunk, at + Long.BYTES) == log.replicaId();
            long first = BigEndian.getLong(chunk, at + 2 * Long.BYTES);
            int count = BigEndian.getInt(chunk, at + 3 * Long.BYTES);
            at += RUN_HEADER_BYTES;
            for (int i = 0; i < count; i++) {
                int from = at + Integer.BYTES;
                at = from + BigEndian.getInt(chunk, at);
                if (isWanted) {
                    records.put(first + i, Arrays.copyOfRange(chunk, from, at));
                }
            }
        }
        return records;
    }

    /** The logs for which an intact chunk puts entries. */
    public static List<LogId> logsOf(byte[] chunk) {
        return runsOf(chunk).stream()
                .filter(run -> !run.isDeleted())
                .map(Run::log)
                .distinct()
                .toList();
    }
}
