package dev.seaworthy.storage.log;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.CorruptionErrors;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.PackRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores the consecutive log entries of a batch as one value ({@link PackRecord}), and presents them as single pairs.
 * LevelDB's cost is mostly per key: a JNI call, an insert into its skip list, a tombstone, and a step in every
 * compaction. Internal: not part of the supported API.
 *
 * <ul>
 *   <li>A batch stays one batch of the store below, so its guarantees are unchanged.
 *   <li>An entry that is alone is stored as it is, so a store without packs needs no conversion.
 *   <li>A change of some entries of a pack rewrites the others. A log does that once per truncation or compaction.
 *   <li>A pack that is damaged, or overlaps the pair before it because a deletion was lost, is scanned as one empty
 *       record after missing ones, which the log takes for damage.
 * </ul>
 *
 * <p>Used by one thread at a time.
 */
public final class PackedStore implements OrderedStore {
    /** A read of one entry reads its whole pack. */
    public static final int PACK_BYTES_MAX = 64 << 10;

    /** @param value null for a deletion */
    private record EntryChange(long index, byte[] value) {}

    /** The indexes in a pack, both inclusive. */
    private record Span(long first, long last) {}

    private static final Comparator<EntryChange> BY_INDEX = Comparator.comparingLong(EntryChange::index);

    private final OrderedStore store;
    private final int packBytesMax;

    /** The packs by their last index. Complete from {@link #knownFrom} on. */
    private final TreeMap<Long, Span> packs = new TreeMap<>();

    /** Decreases as the log is read, so that opening it takes only one pass. */
    private long knownFrom = Long.MAX_VALUE;

    /** No entry above this index is stored; valid once anything is known. */
    private long highestIndex = -1;

    /** Takes ownership of a store, which may hold packs and single entries. */
    public PackedStore(OrderedStore store) {
        this(store, PACK_BYTES_MAX);
    }

    /** The same, with a limit on the bytes of the records that share a value. */
    public PackedStore(OrderedStore store, int packBytesMax) {
        this.store = store;
        this.packBytesMax = packBytesMax;
    }

    /** Replaces this store with one that reads the same pairs from elsewhere, and need not find its packs again. */
    public PackedStore movedTo(OrderedStore sameContent) {
        PackedStore moved = new PackedStore(sameContent, packBytesMax);
        moved.packs.putAll(packs);
        moved.knownFrom = knownFrom;
        moved.highestIndex = highestIndex;
        return moved;
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        WriteBatch packed = new WriteBatch();
        List<EntryChange> changes = new ArrayList<>(batch.changes().size());
        for (WriteBatch.Change change : batch.changes()) {
            if (KeyLayout.isEntryKey(change.key())) {
                changes.add(new EntryChange(KeyLayout.indexOf(change.key()), change.value()));
            } else {
                packed.changes().add(change);
            }
        }
        List<Span> removed = new ArrayList<>();
        List<EntryChange> puts = deleteReplaced(lastOfEachIndex(changes), packed, removed);
        List<Span> added = putPacked(puts, packed);
        store.write(packed, sync);
        removed.forEach(span -> packs.remove(span.last()));
        added.forEach(span -> packs.put(span.last(), span));
        if (!puts.isEmpty()) {
            highestIndex = Math.max(highestIndex, puts.get(puts.size() - 1).index());
        }
    }

    private static List<EntryChange> lastOfEachIndex(List<EntryChange> changes) {
        // The sort is stable, and takes one pass for the batches of a log.
        changes.sort(BY_INDEX);
        int kept = 0;
        for (int i = 0; i < changes.size(); i++) {
            if (i + 1 == changes.size()
                    || changes.get(i + 1).index() != changes.get(i).index()) {
                changes.set(kept++, changes.get(i));
            }
        }
        return changes.subList(0, kept);
    }

    /**
     * Deletes every stored pair that has one of the changed entries.
     *
     * @param removed receives the packs among these pairs
     * @return what has to be put, in order: the new entries, and the unchanged ones of those packs
     */
    private List<EntryChange> deleteReplaced(List<EntryChange> changes, WriteBatch packed, List<Span> removed) {
        List<EntryChange> puts = new ArrayList<>();
        for (int next = 0; next < changes.size(); ) {
            EntryChange change = changes.get(next);
            Span pack = packWith(change.index());
            if (pack == null) {
                if (change.index() <= highestIndex) {
                    packed.delete(KeyLayout.entryKey(change.index()));
                }
                addIfPut(change, puts);
                next++;
                continue;
            }
            int from = next;
            while (next < changes.size() && changes.get(next).index() <= pack.last()) {
                next++;
            }
            merge(pack, changes.subList(from, next), puts);
            packed.delete(KeyLayout.entryKey(pack.last()));
            removed.add(pack);
        }
        return puts;
    }

    private void merge(Span pack, List<EntryChange> changes, List<EntryChange> puts) {
        List<byte[]> stored = changes.size() == pack.last() - pack.first() + 1 ? List.of() : read(pack);
        int next = 0;
        for (long index = pack.first(); index <= pack.last(); index++) {
            if (next < changes.size() && changes.get(next).index() == index) {
                addIfPut(changes.get(next++), puts);
            } else {
                puts.add(new EntryChange(index, stored.get((int) (index - pack.first()))));
            }
        }
    }

    private static void addIfPut(EntryChange change, List<EntryChange> puts) {
        if (change.value() != null) {
            puts.add(change);
        }
    }

    /** Returns the packs that it has added to the batch. */
    private List<Span> putPacked(List<EntryChange> puts, WriteBatch packed) {
        List<Span> added = new ArrayList<>();
        for (int next = 0; next < puts.size(); ) {
            long first = puts.get(next).index();
            List<byte[]> records = new ArrayList<>();
            long bytes = 0;
            do {
                bytes += puts.get(next).value().length;
                records.add(puts.get(next++).value());
            } while (next < puts.size()
                    && puts.get(next).index() == first + records.size()
                    && bytes + puts.get(next).value().length <= packBytesMax);
            Span span = new Span(first, first + records.size() - 1);
            byte[] key = KeyLayout.entryKey(span.last());
            if (records.size() == 1 && !PackRecord.resembles(records.get(0))) {
                packed.put(key, records.get(0));
            } else {
                packed.put(key, PackRecord.encode(key, records));
                added.add(span);
            }
        }
        return added;
    }

    @Override
    public byte[] get(byte[] key) {
        Span pack = KeyLayout.isEntryKey(key) ? packWith(KeyLayout.indexOf(key)) : null;
        return pack == null ? store.get(key) : read(pack).get((int) (KeyLayout.indexOf(key) - pack.first()));
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        long first = KeyLayout.firstIndexFrom(from);
        long end = KeyLayout.firstIndexFrom(to);
        if (first >= end) {
            store.scan(from, to, visitor);
            return;
        }
        Span straddling = null;
        if (end != Long.MAX_VALUE) {
            learnFrom(first);
            straddling = packWith(end - 1);
        }
        byte[] bound = straddling == null || straddling.last() < end ? to : KeyLayout.entryKey(straddling.last() + 1);
        store.scan(from, bound, new Unpacker(first, end, visitor));
        knownFrom = Math.min(knownFrom, first);
    }

    @Override
    public long lastEntryStoredWith(long index) {
        Span pack = packWith(index);
        return pack == null ? index : pack.last();
    }

    /** The pack that has this entry; null if none has. */
    private Span packWith(long index) {
        learnFrom(index);
        Map.Entry<Long, Span> next = index > highestIndex ? null : packs.ceilingEntry(index);
        return next != null && next.getValue().first() <= index ? next.getValue() : null;
    }

    private void learnFrom(long index) {
        if (index < knownFrom) {
            store.scan(
                    KeyLayout.entryKey(index), KeyLayout.entryKey(knownFrom), new Unpacker(0, 0, (key, value) -> {}));
            knownFrom = index;
        }
    }

    private List<byte[]> read(Span pack) {
        byte[] key = KeyLayout.entryKey(pack.last());
        return requireComplete(pack, key, store.get(key));
    }

    private static List<byte[]> requireComplete(Span pack, byte[] key, byte[] value) {
        List<byte[]> records = value == null ? List.of() : PackRecord.decode(key, value);
        if (records.size() != pack.last() - pack.first() + 1) {
            throw CorruptionErrors.of(key, "is missing or damaged, with the entries from " + pack.first() + " on");
        }
        return records;
    }

    /** Passes on the entries of one scan, from one index (inclusive) to another, and notes the packs not yet known. */
    private final class Unpacker implements Visitor {
        private final long first;
        private final long end;
        private final Visitor visitor;
        private long previousIndex = -1;

        Unpacker(long first, long end, Visitor visitor) {
            this.first = first;
            this.end = end;
            this.visitor = visitor;
        }

        @Override
        public void pair(byte[] key, byte[] value) {
            if (!KeyLayout.isEntryKey(key)) {
                visitor.pair(key, value);
                return;
            }
            long last = KeyLayout.indexOf(key);
            List<byte[]> records = recordsOf(last, key, value);
            previousIndex = last;
            for (int i = 0; i < records.size(); i++) {
                long index = last - records.size() + 1 + i;
                if (index >= first && index < end) {
                    visitor.pair(KeyLayout.entryKey(index), records.get(i));
                }
            }
        }

        private List<byte[]> recordsOf(long last, byte[] key, byte[] value) {
            if (last >= knownFrom) {
                Span pack = packs.get(last);
                return pack == null ? single(value) : requireComplete(pack, key, value);
            }
            highestIndex = Math.max(highestIndex, last);
            List<byte[]> records = PackRecord.decode(key, value);
            if (records.isEmpty() || last - records.size() < previousIndex) {
                return single(value);
            }
            packs.put(last, new Span(last - records.size() + 1, last));
            return records;
        }

        private List<byte[]> single(byte[] value) {
            return List.of(PackRecord.resembles(value) ? new byte[0] : value);
        }
    }

    @Override
    public void reclaimEntriesBefore(byte[] entryKey) {
        store.reclaimEntriesBefore(entryKey);
    }

    @Override
    public void reclaimSpace() {
        store.reclaimSpace();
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
