package dev.seaworthy.storage.rotation;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.BatchCopier;
import dev.seaworthy.storage.log.HeadRecords;
import dev.seaworthy.storage.log.MergedScan;
import dev.seaworthy.storage.log.PackedStore;
import dev.seaworthy.storage.log.PointReadFallback;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps a log in a sequence of small databases, and frees space by deleting a whole one. In a single LevelDB database,
 * compactions read and rewrite every entry, only to drop it later.
 *
 * <ul>
 *   <li>Only the newest database is written to, so a batch stays one atomic write. It is always synced.
 *   <li>The newest database holds all records that are not entries, and the {@link EntryRanges} that are valid in the
 *       older ones. Deleting or replacing an older entry only narrows these.
 *   <li>A database is deleted only if the first batch of the newest one does not name it. If damage cuts later batches
 *       off, all that is then named still exists.
 * </ul>
 *
 * <p>It holds any keys below {@link KeyLayout#AFTER_ALL}, but suits only those of a log: all records except entries are
 * kept in memory. A host puts a {@code MultiplexedStore} on a {@link #shared} one. Used by one thread at a time; must
 * not be written from within a scan.
 */
public final class RotatingStore implements OrderedStore {
    /** About what a change takes in LevelDB's memory beyond its key and value. */
    private static final int CHANGE_OVERHEAD_BYTES = 32;

    /** More unneeded databases than this are worth a rotation before the newest one is full. */
    private static final int UNNEEDED_DATABASES_MAX = 4;

    /**
     * So many databases are deleted, one by one, while the newest is filled. Freeing the blocks of one can hold up the
     * disk for tens of milliseconds, and all members have the same ones to delete at the same time.
     */
    private static final int DELETIONS_PER_DATABASE = 8;

    private final DatabaseSequence sequence;
    private final DatabaseSize size;
    private final int packBytesMax;
    private final NavigableSet<Long> existing;

    private final boolean isShared;

    /** The older databases that still have their write buffers, because a rotation was refused halfway. */
    private final NavigableSet<Long> unsealed = new TreeSet<>();

    /** The databases that the last rotation has left to be deleted later. */
    private final NavigableSet<Long> obsolete = new TreeSet<>();

    private final TreeMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);

    /** Replaced as a whole, because {@link #failure} reads it on any thread. */
    private volatile NavigableMap<Long, OrderedStore> open = new TreeMap<>();

    private volatile StoreException backgroundFailure;
    private EntryRanges ranges = EntryRanges.NONE;

    /** The ranges of the older databases, as the newest one stores them. */
    private EntryRanges stored = EntryRanges.NONE;

    private int neededOlder;
    private long newest;
    private long newestBytes;
    private long newestBytesAtDeletion;

    /** What a rotation has to copy. */
    private long recordBytes;

    /** Why the records could not be loaded, so that they are read from the newest database; otherwise null. */
    private DamagedStoreException damage;

    /** The newest database has no valid entry below this index. */
    private long newestFrom = Long.MAX_VALUE;

    /** Why all operations are refused; null while the store is usable. */
    private String refusal;

    /**
     * Opens the newest database, and the older ones that it names.
     *
     * @param databaseBytes how much is written to a database before the next one begins
     * @param packBytesMax for the {@link PackedStore} of each database
     * @throws AmnesiaException if one of them is missing
     */
    public RotatingStore(DatabaseSequence sequence, long databaseBytes, int packBytesMax) {
        this(sequence, databaseBytes, packBytesMax, Optional.empty());
    }

    /**
     * Opens a store with the records of many logs, and without packs. Damage to the records must not cost all logs:
     *
     * <ul>
     *   <li>If the newest database has lost its first batch, the store continues from the end of the one before.
     *   <li>If it has a damaged block, only the reads of that block fail. The store then never rotates.
     * </ul>
     *
     * @param onLoss durably records that batches are lost
     */
    public static RotatingStore shared(DatabaseSequence sequence, long databaseBytes, Runnable onLoss) {
        return new RotatingStore(sequence, databaseBytes, 0, Optional.of(onLoss));
    }

    private RotatingStore(DatabaseSequence sequence, long databaseBytes, int packBytesMax, Optional<Runnable> onLoss) {
        isShared = onLoss.isPresent();
        this.sequence = sequence;
        size = new DatabaseSize(databaseBytes, isShared);
        this.packBytesMax = packBytesMax;
        existing = new TreeSet<>(sequence.numbers());
        newest = existing.isEmpty() ? 0 : existing.last();
        existing.add(newest);
        try {
            load(onLoss);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void load(Optional<Runnable> onLoss) {
        OrderedStore database = add(newest, sequence.open(newest));
        byte[] record = database.get(EntryRanges.KEY);
        if (record == null && isShared && existing.contains(newest - 1)) {
            loadPrevious(onLoss.orElseThrow());
        } else {
            load(database, record);
        }
    }

    /** All that the previous database names still exists, because the lost batch has named the same. */
    private void loadPrevious(Runnable onLoss) {
        long lost = newest--;
        OrderedStore database = add(newest, sequence.open(newest));
        load(database, database.get(EntryRanges.KEY));
        onLoss.run();
        unsealed.add(newest);
        newest = lost;
        rotate();
    }

    private void load(OrderedStore database, byte[] record) {
        if (record == null && newest > 0) {
            throw new AmnesiaException("database " + newest + " of the log has lost its first batch");
        }
        setStored(record == null ? EntryRanges.NONE : EntryRanges.decode(record));
        for (long number : stored.databases()) {
            if (!existing.contains(number)) {
                throw new AmnesiaException("database " + number + " of the log is missing");
            }
            add(number, sequence.openSealed(number));
        }
        try {
            database.scan(KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL, this::onLoaded);
        } catch (DamagedStoreException e) {
            if (isShared) {
                loadWithoutRecords(e);
            } else {
                loadWithoutCompacted(database);
            }
        }
        stored.ranges().forEach(range -> ranges = ranges.with(range));
    }

    private void loadWithoutRecords(DamagedStoreException cause) {
        damage = cause;
        records.clear();
        newestFrom =
                stored.ranges().stream().mapToLong(EntryRanges.Range::end).max().orElse(0);
        ranges = EntryRanges.NONE.with(new EntryRanges.Range(newestFrom, Long.MAX_VALUE, newest));
    }

    /** Fails again unless the damaged block has only entries that the log no longer needs. */
    private void loadWithoutCompacted(OrderedStore database) {
        ranges = EntryRanges.NONE;
        newestFrom = Long.MAX_VALUE;
        new PointReadFallback(database, () -> {}).scan(KeyLayout.BEFORE_ALL, KeyLayout.BEFORE_ENTRIES, this::onLoaded);
        HeadRecords head = new HeadRecords();
        records.forEach(head::pair);
        database.scan(KeyLayout.entryKey(head.base().index() + 1), KeyLayout.AFTER_ALL, this::onLoaded);
    }

    /** Reads all of each open database, as LevelDB may when it merges tables. Throws as {@link #scan} does. */
    public void readDatabases() {
        open.values().forEach(it -> it.scan(KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL, (key, value) -> {}));
    }

    private void onLoaded(byte[] key, byte[] value) {
        newestBytes += bytesOf(key, value);
        if (KeyLayout.isEntryKey(key)) {
            long index = KeyLayout.indexOf(key);
            newestFrom = Math.min(newestFrom, index);
            ranges = ranges.with(new EntryRanges.Range(index, index + 1, newest));
        } else {
            records.put(key, value);
            recordBytes += bytesOf(key, value);
        }
    }

    private static long bytesOf(byte[] key, byte[] value) {
        return (long) CHANGE_OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length);
    }

    private OrderedStore add(long number, OrderedStore database) {
        NavigableMap<Long, OrderedStore> all = new TreeMap<>(open);
        if (all.get(number) instanceof PackedStore replaced) {
            all.put(number, replaced.movedTo(database));
        } else {
            all.put(number, isShared ? database : new PackedStore(database, packBytesMax));
        }
        open = all;
        return all.get(number);
    }

    private void setStored(EntryRanges older) {
        stored = older;
        neededOlder = older.databases().size();
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        change(() -> {
            if (damage == null
                    && (newestBytes >= size.bytesMax(neededOlder, recordBytes)
                            || existing.size() - 1 - neededOlder > UNNEEDED_DATABASES_MAX)) {
                rotateKeeping(ranges.databases(), UNNEEDED_DATABASES_MAX);
            } else if (!obsolete.isEmpty()
                    && newestBytes - newestBytesAtDeletion >= size.bytes() / DELETIONS_PER_DATABASE) {
                delete(obsolete.first());
                newestBytesAtDeletion = newestBytes;
            }
            append(batch);
        });
    }

    private void change(Runnable steps) {
        requireUsable();
        try {
            throwIfPresent(backgroundFailure);
            steps.run();
        } catch (DiskFullException | ShortageException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            refusal = "is not used any more because a write failed: close it, look at the disk, and open it again";
            throw e;
        }
    }

    private void append(WriteBatch batch) {
        WriteBatch changes = new WriteBatch();
        for (WriteBatch.Change change : batch.changes()) {
            long index = KeyLayout.isEntryKey(change.key()) ? KeyLayout.indexOf(change.key()) : Long.MAX_VALUE;
            newestFrom = change.value() == null ? newestFrom : Math.min(newestFrom, index);
            if (index >= newestFrom) {
                changes.changes().add(change);
            }
        }
        EntryRanges next = ranges.after(batch, newest);
        EntryRanges older = next.outside(newest);
        boolean narrows = !older.equals(stored);
        if (narrows) {
            changes.put(EntryRanges.KEY, older.encode());
        }
        open.get(newest).write(changes, true);
        ranges = next;
        if (narrows) {
            setStored(older);
        }
        for (WriteBatch.Change change : changes.changes()) {
            newestBytes += bytesOf(change.key(), change.value());
            if (!KeyLayout.isEntryKey(change.key()) && !Arrays.equals(change.key(), EntryRanges.KEY)) {
                records.compute(change.key().clone(), (key, old) -> copyOf(change.value()));
            }
        }
    }

    private static byte[] copyOf(byte[] value) {
        return value == null ? null : value.clone();
    }

    private void rotate() {
        rotateKeeping(ranges.databases(), 0);
    }

    /** @param obsoleteMax how many of the other databases may be deleted later */
    private void rotateKeeping(Set<Long> needed, int obsoleteMax) {
        throwIfPresent(failure());
        throwIfPresent(damage);
        WriteBatch content = new WriteBatch().put(EntryRanges.KEY, ranges.encode());
        records.forEach(content::put);
        add(newest + 1, sequence.create(newest + 1, content));
        unsealed.add(newest);
        existing.add(++newest);
        newestBytes = 0;
        recordBytes = content.changes().stream()
                .mapToLong(it -> bytesOf(it.key(), it.value()))
                .sum();
        newestBytesAtDeletion = 0;
        obsolete.clear();
        newestFrom = Long.MAX_VALUE;
        setStored(ranges);
        for (long number : List.copyOf(existing.headSet(newest))) {
            if (needed.contains(number)) {
                if (unsealed.contains(number)) {
                    add(number, sequence.seal(number));
                }
            } else if (obsolete.size() < obsoleteMax && number > 0 && !unsealed.contains(number)) {
                obsolete.add(number);
            } else {
                delete(number);
            }
            unsealed.remove(number);
        }
    }

    private void delete(long number) {
        NavigableMap<Long, OrderedStore> rest = new TreeMap<>(open);
        OrderedStore database = rest.remove(number);
        open = rest;
        if (database != null) {
            database.close();
            // An error of the disk must not disappear with its database.
            throwIfPresent(database.failure());
        }
        sequence.delete(number);
        existing.remove(number);
        obsolete.remove(number);
    }

    /**
     * Copies the entries of database 0 to the newest databases, reads them back, and deletes it. A log that began as a
     * single database would otherwise keep all of that on the disk until its last entry is compacted. Throws as
     * {@link #write} does, and may be interrupted and repeated.
     */
    public void splitFirstDatabase() {
        // Once it is sealed, writing from within its scan is safe: it is deleted only after its last entry is copied.
        change(this::rotate);
        EntryRanges original = ranges;
        String digest = BatchCopier.digestOf(this);
        BatchCopier copier = new BatchCopier(this);
        scanFirstDatabase(copier);
        copier.flush();
        change(() -> rotateKeeping(existing, 0));
        try {
            BatchCopier.verify(digest, () -> {
                stored.databases().forEach(this::reopenSealed);
                return BatchCopier.digestOf(this);
            });
        } catch (StoreException e) {
            ranges = original;
            change(this::rotate);
            throw e;
        }
        change(this::rotate);
    }

    /** Drops what a database has in memory. */
    private void reopenSealed(long number) {
        open.get(number).close();
        add(number, sequence.openSealed(number));
    }

    /** About how many bytes {@link #splitFirstDatabase} has yet to copy. Reads them. */
    public long firstDatabaseBytes() {
        long[] bytes = {0};
        scanFirstDatabase((key, value) -> bytes[0] += bytesOf(key, value));
        return bytes[0];
    }

    private void scanFirstDatabase(Visitor visitor) {
        for (EntryRanges.Range range : ranges.ranges()) {
            if (range.database() == 0) {
                scanEntries(range.first(), range.end(), visitor);
            }
        }
    }

    /** Entries that damage has removed from an older database are never deleted one by one. */
    @Override
    public void reclaimEntriesBefore(byte[] entryKey) {
        requireUsable();
        ranges = ranges.without(0, KeyLayout.indexOf(entryKey));
    }

    @Override
    public void reclaimSpace() {
        change(() -> {
            if (!ranges.databases().containsAll(existing.headSet(newest))) {
                rotate();
            } else if (!isShared || neededOlder == 0) {
                // A shared store deletes its oldest entries first. Compacting any earlier would only make tables.
                open.get(newest).reclaimSpace();
            }
        });
    }

    @Override
    public long lastEntryStoredWith(long index) {
        return index >= newestFrom ? open.get(newest).lastEntryStoredWith(index) : index;
    }

    @Override
    public byte[] get(byte[] key) {
        requireUsable();
        if (!KeyLayout.isEntryKey(key)) {
            return damage == null ? copyOf(records.get(key)) : open.get(newest).get(key);
        }
        EntryRanges.Range range = ranges.find(KeyLayout.indexOf(key));
        return range == null ? null : open.get(range.database()).get(key);
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        requireUsable();
        if (damage == null) {
            MergedScan.run(records, this::scanEntries, from, to, visitor);
        } else if (KeyLayout.firstIndexFrom(from) == KeyLayout.firstIndexFrom(to)) {
            open.get(newest).scan(from, to, visitor);
        } else {
            throw damage;
        }
    }

    private void scanEntries(long first, long end, Visitor visitor) {
        for (EntryRanges.Range range : ranges.ranges()) {
            long from = Math.max(first, range.first());
            long to = Math.min(end, range.end());
            if (from < to) {
                // A packed store that has just been opened needs two passes for a scan that has an end.
                byte[] bound = KeyLayout.entryKey(end == Long.MAX_VALUE ? end : to);
                open.get(range.database()).scan(KeyLayout.entryKey(from), bound, (key, value) -> {
                    if (KeyLayout.isEntryKey(key) && KeyLayout.indexOf(key) < to) {
                        visitor.pair(key, value);
                    }
                });
            }
        }
    }

    @Override
    public StoreException failure() {
        for (OrderedStore database : open.values()) {
            StoreException failure = database.failure();
            if (failure != null) {
                backgroundFailure = failure;
            }
        }
        return backgroundFailure;
    }

    /** Closes all databases, even if one fails. */
    @Override
    public void close() {
        refusal = "is closed";
        StoreException failure = null;
        for (OrderedStore database : open.values()) {
            try {
                database.close();
            } catch (StoreException e) {
                failure = e;
            }
        }
        throwIfPresent(failure);
    }

    private static void throwIfPresent(StoreException failure) {
        if (failure != null) {
            throw failure;
        }
    }

    private void requireUsable() {
        if (refusal != null) {
            throw new StoreException("the store " + refusal);
        }
    }
}
