package dev.seaworthy.storage.log;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.KeyLayout;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.BigEndian;
import dev.seaworthy.storage.records.ChunkRecord;
import dev.seaworthy.storage.records.LogId;
import dev.seaworthy.storage.records.RecordChecksum;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Keeps the logs of a host in a store that is made for one log, such as a {@code RotatingStore} or a
 * {@code SegmentStore}. Those write each entry once, and free whole files, oldest first.
 *
 * <p>The changes of a batch to {@linkplain LogId#isEntryKey entries} are appended to the log below as numbered
 * {@linkplain ChunkRecord chunks}. Opening reads them all, and builds an index in memory. All other keys are passed on;
 * none may begin with {@code L} or {@code M}. The key {@code M} has the range of the chunks' numbers.
 *
 * <ul>
 *   <li>A batch stays one batch of the store below, so its guarantees are unchanged.
 *   <li>Chunks are deleted oldest first, so a deletion never disappears before the entry that it has deleted.
 *   <li>The entries of an idle log would keep all later files. So once more than half of the chunks' bytes are garbage,
 *       a batch also copies what is still needed of the oldest chunks, and deletes those.
 *   <li>Votes and headers are not in chunks. If a chunk is lost, each log therefore notices by itself whether it lacks
 *       an entry or has an outdated one, and the others are not affected.
 * </ul>
 *
 * <p>Used by one thread at a time; must not be written from within a scan. Not part of the supported API.
 */
public final class MultiplexedStore implements OrderedStore {
    private static final byte[] RANGE_KEY = {'M'};
    private static final byte[] AFTER_OWN_KEYS = {'N'};
    private static final byte RANGE_VERSION = 1;
    private static final int RANGE_BYTES = 1 + 2 * Long.BYTES + RecordChecksum.BYTES;
    private static final int DELETED_CHUNKS_PER_BATCH_MAX = 1 << 16;
    private static final int COPY_STEPS_PER_BATCH_MAX = 8;

    /**
     * @param chunkBytes see {@link ChunkRecord#encode}
     * @param stepBytes space is freed each time that about this much has been written or deleted
     * @param keptBytes so much is not freed unless the disk is full. The store below then still has its previous file,
     *     which replaces a damaged first batch of the newest one
     */
    public record Limits(int chunkBytes, long stepBytes, long keptBytes) {
        public static final Limits DEFAULT = new Limits(64 << 10, 1 << 20, 32 << 20);
    }

    /** The records of one log in one chunk that have not been given away yet. */
    private record Cached(long number, LogId log, SortedMap<Long, byte[]> records) {}

    private final OrderedStore store;
    private final Limits limits;
    private ChunkIndex index = new ChunkIndex(0);

    /** The number of the next chunk. */
    private long end;

    /** How much may be copied: twice what was written, and what was deleted, since space was last freed. */
    private long creditBytes;

    private Cached cached;
    private String damage;

    /**
     * Reads all chunks that are readable. Takes ownership of the store, even if it fails.
     *
     * @throws StoreException if the store fails for another reason than a damaged chunk
     */
    public MultiplexedStore(OrderedStore store, Limits limits) {
        this.store = store;
        this.limits = limits;
        try {
            load(store.get(RANGE_KEY));
        } catch (RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    private void load(byte[] range) {
        if (range == null) {
            return;
        }
        RecordChecksum.check(RANGE_KEY, range, RANGE_VERSION, RANGE_BYTES);
        end = BigEndian.getLong(range, 1);
        index = new ChunkIndex(end);
        long storedEnd = BigEndian.getLong(range, 1 + Long.BYTES);
        try {
            // Through the deleted chunks as well, because a compaction would meet damage among them.
            store.scan(KeyLayout.BEFORE_ENTRIES, RANGE_KEY, (key, value) -> {
                if (KeyLayout.indexOf(key) >= end && KeyLayout.indexOf(key) < storedEnd) {
                    onLoaded(KeyLayout.indexOf(key), value);
                }
            });
        } catch (DamagedStoreException e) {
            damage = e.reason();
            for (long number = end; number < storedEnd; number++) {
                onLoaded(number, getUnlessDamaged(number));
            }
        }
        skipTo(storedEnd);
    }

    private byte[] getUnlessDamaged(long number) {
        try {
            return store.get(KeyLayout.entryKey(number));
        } catch (DamagedStoreException e) {
            return null;
        }
    }

    private void onLoaded(long number, byte[] chunk) {
        if (ChunkRecord.isIntact(number, chunk)) {
            skipTo(number);
            index.apply(end++, chunk);
        }
    }

    private void skipTo(long number) {
        if (number > end && damage == null) {
            damage = "has lost chunk " + end + " of its entries";
        }
        end = number;
    }

    /** What opening has skipped, if the store is of this class: a sentence about its folder, without the subject. */
    public static Optional<String> skippedDamageOf(OrderedStore store) {
        return store instanceof MultiplexedStore own ? Optional.ofNullable(own.damage) : Optional.empty();
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        List<WriteBatch.Change> entries = new ArrayList<>(batch.changes().size());
        boolean freesSpace = creditBytes >= limits.stepBytes();
        long first = freesSpace
                ? copyOldest(entries, creditBytes, limits.keptBytes(), index.liveBytes() + limits.keptBytes())
                : index.first();
        WriteBatch below = new WriteBatch();
        long addedBytes = 0;
        // After the copies, so that a change of the same entry wins.
        for (WriteBatch.Change change : batch.changes()) {
            if (LogId.isEntryKey(change.key())) {
                entries.add(change);
                addedBytes += change.value() == null ? 0 : change.value().length;
            } else {
                assert !isOwnKey(change.key()) : KeyLayout.describe(change.key());
                below.changes().add(change);
            }
        }
        long liveBytes = index.liveBytes();
        append(below, entries, first, sync);
        creditBytes = (freesSpace ? 0 : creditBytes) + 2 * addedBytes + Math.max(0, liveBytes - index.liveBytes());
    }

    private static boolean isOwnKey(byte[] key) {
        return Arrays.compareUnsigned(key, KeyLayout.BEFORE_ENTRIES) >= 0
                && Arrays.compareUnsigned(key, AFTER_OWN_KEYS) < 0;
    }

    /**
     * Decides which of the oldest chunks are deleted, and returns the number of the first one that stays.
     *
     * @param copies receives their entries that are still needed
     * @param garbageBytesMax nothing is copied for less garbage than this
     */
    private long copyOldest(List<WriteBatch.Change> copies, long copyBytes, long keptBytes, long garbageBytesMax) {
        long copyBytesMax = Math.min(copyBytes, COPY_STEPS_PER_BATCH_MAX * limits.stepBytes());
        long limit = Math.min(end, index.first() + DELETED_CHUNKS_PER_BATCH_MAX);
        long storedBytes = index.storedBytes();
        long copiedBytes = 0;
        long number = index.first();
        for (; number < limit && storedBytes > keptBytes; number++) {
            if (index.isNeeded(number)) {
                if (copiedBytes >= copyBytesMax || storedBytes + copiedBytes - index.liveBytes() <= garbageBytesMax) {
                    break;
                }
                copiedBytes += copyNeeded(number, copies);
            }
            storedBytes -= index.bytesOf(number);
        }
        return number;
    }

    private long copyNeeded(long number, List<WriteBatch.Change> copies) {
        byte[] chunk = read(number);
        int from = copies.size();
        for (LogId log : ChunkRecord.logsOf(chunk)) {
            ChunkRecord.recordsOf(chunk, log).forEach((entry, record) -> {
                if (index.chunkOf(log, entry) == number) {
                    copies.add(new WriteBatch.Change(log.entryKey(entry), record));
                }
            });
        }
        return copies.subList(from, copies.size()).stream()
                .mapToLong(it -> Integer.BYTES + (long) it.value().length)
                .sum();
    }

    /** Changes nothing in memory if the store refuses the batch. */
    private void append(WriteBatch below, List<WriteBatch.Change> entries, long first, boolean sync) {
        List<byte[]> chunks = ChunkRecord.encode(entries, end, limits.chunkBytes());
        for (long number = index.first(); number < first; number++) {
            below.delete(KeyLayout.entryKey(number));
        }
        for (int i = 0; i < chunks.size(); i++) {
            below.put(KeyLayout.entryKey(end + i), chunks.get(i));
        }
        byte[] range = ByteBuffer.allocate(RANGE_BYTES)
                .put(RANGE_VERSION)
                .putLong(first)
                .putLong(end + chunks.size())
                .array();
        RecordChecksum.close(RANGE_KEY, range);
        store.write(below.put(RANGE_KEY, range), sync);
        chunks.forEach(chunk -> index.apply(end++, chunk));
        index.dropBefore(first);
    }

    /** Each call copies a bounded part, until less than one step of garbage is left. */
    @Override
    public void reclaimSpace() {
        // The copies need the space that the previous call has made free.
        store.reclaimSpace();
        List<WriteBatch.Change> copies = new ArrayList<>();
        long first = copyOldest(copies, Long.MAX_VALUE, 0, limits.stepBytes());
        if (first > index.first()) {
            append(new WriteBatch(), copies, first, true);
        }
    }

    @Override
    public byte[] get(byte[] key) {
        if (!LogId.isEntryKey(key)) {
            return isOwnKey(key) ? null : store.get(key);
        }
        return take(LogId.of(key), LogId.indexOf(key));
    }

    /** Gives a record away, which saves a copy: few are asked for twice. */
    private byte[] take(LogId log, long entry) {
        long number = index.chunkOf(log, entry);
        if (number < 0) {
            return null;
        }
        if (cached == null
                || cached.number() != number
                || !cached.log().equals(log)
                || !cached.records().containsKey(entry)) {
            cached = new Cached(number, log, ChunkRecord.recordsOf(read(number), log));
        }
        return cached.records().remove(entry);
    }

    private byte[] read(long number) {
        byte[] chunk = store.get(KeyLayout.entryKey(number));
        if (!ChunkRecord.isIntact(number, chunk)) {
            throw new StoreException("chunk " + number + " of the shared log is missing or damaged: look at the disk,"
                    + " and restart the host, so that the replicas with entries in it recover them");
        }
        return chunk;
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        byte[][] next = {from};
        Visitor merging = (key, value) -> {
            scanEntries(next[0], key, visitor);
            next[0] = key;
            visitor.pair(key, value);
        };
        // The keys of all logs sort before the own ones.
        scanBelow(from, min(to, KeyLayout.BEFORE_ENTRIES), merging);
        scanEntries(next[0], to, visitor);
        scanBelow(Arrays.compareUnsigned(from, AFTER_OWN_KEYS) < 0 ? AFTER_OWN_KEYS : from, to, visitor);
    }

    private static byte[] min(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other) < 0 ? one : other;
    }

    private void scanBelow(byte[] from, byte[] to, Visitor visitor) {
        if (Arrays.compareUnsigned(from, to) < 0) {
            store.scan(from, to, visitor);
        }
    }

    private void scanEntries(byte[] from, byte[] to, Visitor visitor) {
        for (LogId log : index.logsFrom(from)) {
            long endIndex = log.firstIndexFrom(to);
            if (endIndex == 0) {
                return;
            }
            long entry = index.nextEntry(log, log.firstIndexFrom(from));
            for (; entry < endIndex; entry = index.nextEntry(log, entry + 1)) {
                visitor.pair(log.entryKey(entry), take(log, entry));
            }
        }
    }

    @Override
    public StoreException failure() {
        return store.failure();
    }

    @Override
    public void close() {
        store.close();
    }
}
