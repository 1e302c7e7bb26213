package dev.seaworthy.storage.log;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.BigEndian;
import dev.seaworthy.storage.records.ChunkRecord;
import dev.seaworthy.storage.records.KeyLayout;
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
 *   <li>The entries of an idle log would keep all later files. So once more than half of the stored bytes are garbage,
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
    private static final int STEPS_WHEN_FULL = 8;

    /** About what the store below adds to a batch, with the padding of segments. */
    private static final int BATCH_OVERHEAD_BYTES = 256;

    /**
     * @param chunkBytes see {@link ChunkRecord#encode}
     * @param stepBytes space is freed each time that about this much has been written or deleted
     * @param keptBytes so much is not freed unless the disk is full. The store below then still has its previous file,
     *     which replaces a damaged first batch of the newest one
     * @param cacheBytes the memory for chunks that were read
     */
    public record Limits(int chunkBytes, long stepBytes, long keptBytes, long cacheBytes) {
        public static final Limits DEFAULT = new Limits(64 << 10, 1 << 20, 32 << 20, 24 << 20);
    }

    /** The records of one log in one chunk that have not been given away yet. */
    private record Cached(long number, LogId log, SortedMap<Long, byte[]> records) {}

    /**
     * The deletion of the chunks before {@code first}.
     *
     * @param copies their entries that are still needed
     * @param isPartial whether it was limited by the size of one batch
     */
    private record Release(long first, List<WriteBatch.Change> copies, long copiedBytes, boolean isPartial) {}

    private final OrderedStore store;
    private final Limits limits;
    private final ChunkCache cache;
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
        cache = new ChunkCache(limits.cacheBytes());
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
        WriteBatch below = new WriteBatch();
        long entryBytes = 0;
        long otherBytes = 0;
        for (WriteBatch.Change change : batch.changes()) {
            int valueBytes = change.value() == null ? 0 : change.value().length;
            if (LogId.isEntryKey(change.key())) {
                entries.add(change);
                entryBytes += valueBytes;
            } else {
                assert !isOwnKey(change.key()) : KeyLayout.describe(change.key());
                below.changes().add(change);
                otherBytes += (otherBytes == 0 ? BATCH_OVERHEAD_BYTES : 0L) + change.key().length + valueBytes;
            }
        }
        long earnedBytes = 2 * (entryBytes + otherBytes);
        boolean freesSpace = creditBytes >= limits.stepBytes();
        Release release = freesSpace
                ? planRelease(
                        limits.stepBytes() + earnedBytes, limits.keptBytes(), index.liveBytes() + limits.keptBytes())
                : new Release(index.first(), List.of(), 0, false);
        // Before the batch's own changes, so that those win.
        entries.addAll(0, release.copies());
        long liveBytes = index.liveBytes();
        append(below, entries, Math.toIntExact(otherBytes), release.first(), sync);
        creditBytes = (freesSpace && !release.isPartial() ? 0 : Math.max(0, creditBytes - release.copiedBytes()))
                + earnedBytes
                + Math.max(0, liveBytes - index.liveBytes());
    }

    /** A batch that deletes all entries of a log. */
    public WriteBatch deletionOf(LogId log) {
        WriteBatch deletes = new WriteBatch();
        for (long entry = index.nextEntry(log, 0); entry < Long.MAX_VALUE; entry = index.nextEntry(log, entry + 1)) {
            deletes.delete(log.entryKey(entry));
        }
        return deletes;
    }

    private static boolean isOwnKey(byte[] key) {
        return Arrays.compareUnsigned(key, KeyLayout.BEFORE_ENTRIES) >= 0
                && Arrays.compareUnsigned(key, AFTER_OWN_KEYS) < 0;
    }

    /** @param garbageBytesMax nothing is copied for less garbage than this */
    private Release planRelease(long copyBytesMax, long keptBytes, long garbageBytesMax) {
        List<WriteBatch.Change> copies = new ArrayList<>();
        long storedBytes = index.storedBytes();
        long copiedBytes = 0;
        long number = index.first();
        for (; number < end && storedBytes > keptBytes; number++) {
            boolean isNeeded = index.isNeeded(number);
            if (isNeeded && storedBytes + copiedBytes - index.liveBytes() <= garbageBytesMax) {
                break;
            } else if (isNeeded && copiedBytes >= copyBytesMax
                    || number - index.first() == DELETED_CHUNKS_PER_BATCH_MAX) {
                return new Release(number, copies, copiedBytes, true);
            }
            copiedBytes += isNeeded ? copyNeeded(number, copies) : 0;
            storedBytes -= index.bytesOf(number);
        }
        return new Release(number, copies, copiedBytes, false);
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
    private void append(WriteBatch below, List<WriteBatch.Change> entries, int otherBytes, long first, boolean sync) {
        // For the cache, which needs the same neighbors in each batch. The sort is stable.
        entries.sort(ChunkRecord::compareLogs);
        List<byte[]> chunks = ChunkRecord.encode(entries, otherBytes, end, limits.chunkBytes());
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
        cache.onBatchWritten();
    }

    /** Each call copies a bounded part, until less than one step of garbage is left. */
    @Override
    public void reclaimSpace() {
        // The copies need the space that the previous call has made free.
        store.reclaimSpace();
        Release release = planRelease(STEPS_WHEN_FULL * limits.stepBytes(), 0, limits.stepBytes());
        if (release.first() > index.first()) {
            append(new WriteBatch(), release.copies(), 0, release.first(), true);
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
            byte[] chunk = cache.get(number);
            boolean isNew = chunk == null;
            chunk = isNew ? read(number) : chunk;
            cached = new Cached(number, log, ChunkRecord.recordsOf(chunk, log));
            if (isNew && ChunkRecord.logsOf(chunk).size() > 1) {
                cache.put(number, chunk);
            }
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
