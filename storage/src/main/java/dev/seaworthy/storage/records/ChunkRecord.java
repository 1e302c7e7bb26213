package dev.seaworthy.storage.records;

import dev.seaworthy.storage.KeyLayout;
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
 *   1..     runs of consecutive entries, in the order in which they take effect:
 *             group id (8), replica id (8), first index (8), count (4), negated if the entries are deleted
 *             otherwise for each entry, the size of its record (4), and the record
 *   last 4  CRC32C over the key and all of the above
 * </pre>
 *
 * <p>Not part of the supported API.
 */
public final class ChunkRecord {
    public static final int RUN_HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;
    public static final int OVERHEAD_BYTES = 1 + RecordChecksum.BYTES;

    private static final byte VERSION = 3;

    /** Reading an entry reads its whole chunk, so one with the entries of several logs is smaller by this factor. */
    private static final int MIXED_DIVISOR = 16;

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
     * @param bytesMax exceeded only by a chunk with a single change
     */
    public static List<byte[]> encode(List<WriteBatch.Change> changes, long firstNumber, int bytesMax) {
        List<byte[]> chunks = new ArrayList<>();
        for (int from = 0, to; from < changes.size(); from = to) {
            long bytes = 0;
            boolean isMixed = false;
            for (to = from; to < changes.size(); to++) {
                WriteBatch.Change change = changes.get(to);
                boolean continues = to > from && continuesRun(changes.get(to - 1), change);
                isMixed |= !continues && !haveSameLog(changes.get(from), change);
                long added = (continues ? 0L : RUN_HEADER_BYTES)
                        + (change.value() == null ? 0 : Integer.BYTES + change.value().length);
                if (to > from && added > 0 && bytes + added > (isMixed ? bytesMax / MIXED_DIVISOR : bytesMax)) {
                    break;
                }
                bytes += added;
            }
            chunks.add(encodeOne(changes.subList(from, to), firstNumber + chunks.size(), Math.toIntExact(bytes)));
        }
        return chunks;
    }

    private static boolean haveSameLog(WriteBatch.Change one, WriteBatch.Change other) {
        return Arrays.equals(one.key(), 0, LogId.PREFIX_BYTES, other.key(), 0, LogId.PREFIX_BYTES);
    }

    private static boolean continuesRun(WriteBatch.Change previous, WriteBatch.Change next) {
        return LogId.indexOf(next.key()) == LogId.indexOf(previous.key()) + 1
                && (previous.value() == null) == (next.value() == null)
                && haveSameLog(previous, next);
    }

    private static byte[] encodeOne(List<WriteBatch.Change> changes, long number, int bytes) {
        ByteBuffer out = ByteBuffer.allocate(OVERHEAD_BYTES + bytes).put(VERSION);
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

    /** The runs of an intact chunk. */
    public static List<Run> runsOf(byte[] chunk) {
        List<Run> runs = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(chunk, 1, chunk.length - OVERHEAD_BYTES);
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
        for (Run run : runsOf(chunk)) {
            if (!run.isDeleted() && run.log().equals(log)) {
                int at = run.offset();
                for (long index = run.first(); index < run.end(); index++) {
                    int from = at + Integer.BYTES;
                    at = from + BigEndian.getInt(chunk, at);
                    records.put(index, Arrays.copyOfRange(chunk, from, at));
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
