package dev.seaworthy.storage.log;

import dev.seaworthy.storage.records.BigEndian;
import dev.seaworthy.storage.records.ChunkRecord;
import dev.seaworthy.storage.records.LogId;
import dev.seaworthy.storage.records.SparseLongArray;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;

/**
 * Which chunk of a {@link MultiplexedStore} has each entry, and how much of the chunks is still needed. Chunks are
 * applied in the same way when they are written and when they are found on opening. Not thread safe.
 */
final class ChunkIndex {
    /** For each entry, the low half of its chunk's number, and then the bytes that it takes there. */
    private final TreeMap<LogId, SparseLongArray> logs = new TreeMap<>();

    /**
     * For each chunk, its {@linkplain ChunkRecord#storedBytesOf bytes}, and then the number of its entries that are
     * still needed.
     */
    private final SparseLongArray chunks = new SparseLongArray();

    private long first;
    private long storedBytes;
    private long liveBytes;

    /** @param first the number of the oldest chunk */
    ChunkIndex(long first) {
        this.first = first;
    }

    /** Takes the chunks in ascending order. */
    void apply(long number, byte[] chunk) {
        long bytes = ChunkRecord.storedBytesOf(chunk);
        storedBytes += bytes;
        chunks.set(number, bytes << Integer.SIZE);
        for (ChunkRecord.Run run : ChunkRecord.runsOf(chunk)) {
            if (run.isDeleted()) {
                delete(run.log(), run.first(), run.end());
            } else {
                put(number, chunk, run);
            }
        }
    }

    private void put(long number, byte[] chunk, ChunkRecord.Run run) {
        SparseLongArray entries = logs.computeIfAbsent(run.log(), log -> new SparseLongArray());
        chunks.set(number, chunks.get(number) + run.end() - run.first());
        int from = run.offset() - ChunkRecord.RUN_HEADER_BYTES;
        int to = run.offset();
        for (long index = run.first(); index < run.end(); index++, from = to) {
            to += Integer.BYTES + BigEndian.getInt(chunk, to);
            liveBytes += to - from;
            long replaced = entries.set(index, number << Integer.SIZE | (to - from));
            if (replaced != 0) {
                release(replaced);
            }
        }
    }

    private void delete(LogId log, long firstIndex, long endIndex) {
        SparseLongArray entries = logs.get(log);
        if (entries != null) {
            entries.remove(firstIndex, endIndex, this::release);
            if (entries.isEmpty()) {
                logs.remove(log);
            }
        }
    }

    private void release(long location) {
        liveBytes -= (int) location;
        chunks.set(numberOf(location), chunks.get(numberOf(location)) - 1);
    }

    /** Fewer than 2^32 chunks exist at a time. */
    private long numberOf(long location) {
        return first + Integer.toUnsignedLong((int) ((location >>> Integer.SIZE) - first));
    }

    /** Forgets the chunks before this one, which must have no entry that is needed. */
    void dropBefore(long number) {
        chunks.remove(first, number, usage -> {
            assert (int) usage == 0 : "a deleted chunk had entries";
            storedBytes -= usage >>> Integer.SIZE;
        });
        first = number;
    }

    /** The number of the chunk with an entry; negative if there is none. */
    long chunkOf(LogId log, long index) {
        SparseLongArray entries = logs.get(log);
        long location = entries == null ? 0 : entries.get(index);
        return location == 0 ? -1 : numberOf(location);
    }

    /** The lowest index of an entry from this one on; {@link Long#MAX_VALUE} if there is none. */
    long nextEntry(LogId log, long index) {
        SparseLongArray entries = logs.get(log);
        return entries == null ? Long.MAX_VALUE : entries.next(index);
    }

    /** The logs with entries, without those whose keys are all less than this one. */
    Iterable<LogId> logsFrom(byte[] key) {
        NavigableSet<LogId> all = logs.navigableKeySet();
        int kind = key.length == 0 ? 0 : Byte.toUnsignedInt(key[0]);
        if (kind != LogId.KIND) {
            return kind < LogId.KIND ? all : List.of();
        }
        return all.tailSet(LogId.of(Arrays.copyOf(key, LogId.PREFIX_BYTES)), true);
    }

    long first() {
        return first;
    }

    boolean isNeeded(long number) {
        return (int) chunks.get(number) > 0;
    }

    long bytesOf(long number) {
        return chunks.get(number) >>> Integer.SIZE;
    }

    long storedBytes() {
        return storedBytes;
    }

    /** The part of {@link #storedBytes} that is still needed. */
    long liveBytes() {
        return liveBytes;
    }
}
