package dev.seaworthy.storage.segment;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.MergedScan;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.segment.SegmentIndex.Extent;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;

/**
 * An ordered store made for a Raft log, on append-only segment files. A batch is one write and one sync, whether or not
 * the caller asks for the sync. An entry stays where it was first written; truncation and compaction append a few
 * bytes, and space is freed by whole files, oldest first. Nothing happens in the background.
 *
 * <p>It holds any keys, but suits only those of {@link KeyLayout}: all records except log entries are kept in memory
 * and repeated in every file, and the oldest entry keeps all younger files. A host puts a {@code MultiplexedStore} on
 * it.
 *
 * <p>{@link Sectors} and {@link SegmentBatch} have the format, {@link SegmentWriter} the order of writes, and
 * {@link SegmentScan} the verdicts. Used by one thread at a time; must not be written from within a scan.
 */
public final class SegmentStore implements OrderedStore {
    private final SegmentFiles files;
    private final SegmentIndex index;
    private final SegmentWriter writer;
    private final Verdict verdict;

    /** The extent that was read last, and its values: a follower that catches up asks for it piece by piece. */
    private Extent cached;

    private byte[][] cachedValues;

    /** Why all operations are refused; null while the store is usable. */
    private String refusal;

    private SegmentStore(SegmentFiles files, SegmentIndex index, SegmentOptions options, Verdict verdict) {
        this.files = files;
        this.index = index;
        this.writer = new SegmentWriter(files, index, options);
        this.verdict = verdict;
    }

    /**
     * Durably creates an empty store. Takes ownership of the files, even if it fails.
     *
     * @throws StoreException if there are segments already, or none can be written
     */
    public static SegmentStore create(SegmentFiles files, SegmentOptions options) {
        return create(files, options, false);
    }

    /** @param isShared whether it is to hold a {@code MultiplexedStore} */
    public static SegmentStore create(SegmentFiles files, SegmentOptions options, boolean isShared) {
        try {
            if (!files.numbers().isEmpty()) {
                throw new StoreException("no store is made in " + files.directory()
                        + " because it is not empty: open the store that is there, or name another directory");
            }
            SegmentStore store = new SegmentStore(files, new SegmentIndex(isShared), options, new Verdict.Clean());
            store.writer.beginSegment();
            return store;
        } catch (RuntimeException | Error e) {
            files.close();
            throw e;
        }
    }

    /**
     * Opens a store with the effect of every batch that is sound; {@link #verdict} says whether others are lost. All
     * that it holds is durable when this returns. Takes ownership of the files, even if it fails.
     *
     * @param slots the replica's marks and hard state, in which a loss is recorded before its traces are removed
     * @throws AmnesiaException if a whole file is missing, or no batch is sound; nothing was changed
     * @throws StoreException if the files cannot be read or written, or are of an unknown version
     */
    public static SegmentStore open(SegmentFiles files, SlotStore slots, SegmentOptions options) {
        return open(files, options, scan -> scan.verify(slots));
    }

    /** @param judge gives the verdict, or throws, before anything is changed */
    public static SegmentStore open(SegmentFiles files, SegmentOptions options, Function<SegmentScan, Verdict> judge) {
        return open(files, options, false, judge);
    }

    /** @param isShared whether it holds a {@code MultiplexedStore} */
    public static SegmentStore open(
            SegmentFiles files, SegmentOptions options, boolean isShared, Function<SegmentScan, Verdict> judge) {
        try {
            SegmentScan scan = new SegmentScan(files, isShared);
            SegmentStore store = new SegmentStore(files, scan.index(), options, judge.apply(scan));
            scan.damagedFiles().forEach(files::keepCopy);
            store.writer.resume(scan);
            if (scan.hasHole()) {
                store.leaveFilesUpTo(scan.last().segment());
            }
            return store;
        } catch (RuntimeException | Error e) {
            files.close();
            throw e;
        }
    }

    /** Moves all entries to new files, so that the next opening does not find the same hole again. */
    private void leaveFilesUpTo(long segment) {
        writer.beginSegment();
        for (Extent extent = index.extentFrom(0); extent != null; extent = index.extentFrom(extent.end())) {
            WriteBatch moved = new WriteBatch();
            scanEntries(extent.first(), extent.end(), moved::put);
            writer.write(moved);
        }
        assert index.firstSegment() > segment : "an entry is left in segment " + index.firstSegment();
        // Only the next batch says that the old files are not needed.
        writer.write(new WriteBatch());
    }

    /** What opening found in the files: clean, torn or damaged. */
    public Verdict verdict() {
        return verdict;
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        requireUsable();
        try {
            writer.write(batch);
        } catch (DiskFullException | ShortageException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            refusal = "is not used any more because a write failed: close it, look at the disk, and open it again";
            throw e;
        }
    }

    @Override
    public void reclaimSpace() {
        requireUsable();
        if (writer.hasUnrecordedSpares()) {
            write(new WriteBatch(), true);
        }
        writer.deleteSpares();
    }

    @Override
    public byte[] get(byte[] key) {
        if (index.isShared() && KeyLayout.isEntryKey(key)) {
            requireUsable();
            SegmentIndex.Location location = index.locate(KeyLayout.indexOf(key));
            return location == null ? null : read(location);
        }
        byte[][] found = new byte[1][];
        scan(key, Arrays.copyOf(key, key.length + 1), (same, value) -> found[0] = value);
        return found[0];
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        requireUsable();
        MergedScan.run(index.records(), this::scanEntries, from, to, visitor);
    }

    private void scanEntries(long first, long end, Visitor visitor) {
        Extent extent = first < end ? index.extentFrom(first) : null;
        for (; extent != null && extent.first() < end; extent = index.extentFrom(extent.end())) {
            for (long at = Math.max(first, extent.first()); at < Math.min(end, extent.end()); at++) {
                visitor.pair(KeyLayout.entryKey(at), take(extent, (int) (at - extent.first())));
            }
        }
    }

    /** Gives a value away, which saves a copy: few are asked for twice. */
    private byte[] take(Extent extent, int place) {
        if (!extent.equals(cached) || cachedValues[place] == null) {
            cachedValues = read(extent);
            cached = extent;
        }
        byte[] value = cachedValues[place];
        cachedValues[place] = null;
        return value;
    }

    private byte[] read(SegmentIndex.Location value) {
        byte[] bytes = Sectors.readPart(
                value.segment(), value.offset(), value.bytes(), (at, into) -> files.read(value.segment(), at, into));
        if (bytes == null) {
            throw damage(value.segment(), value.offset());
        }
        return bytes;
    }

    private DamagedStoreException damage(long segment, int offset) {
        Path file = files.directory().resolve(SegmentDirectory.nameOf(segment));
        return new DamagedStoreException(file, offset, "a batch is no longer as it was written", null);
    }

    private byte[][] read(Extent extent) {
        byte[][] values = new byte[(int) (extent.end() - extent.first())][];
        SegmentBatch.Changes collector = new SegmentBatch.Changes() {
            @Override
            public void value(long entry, byte[] bytes, int from, int to) {
                if (entry >= extent.first() && entry < extent.end()) {
                    values[(int) (entry - extent.first())] = Arrays.copyOfRange(bytes, from, to);
                }
            }
        };
        int at = extent.from();
        Sectors sectors =
                new Sectors(extent.segment(), at, files.read(extent.segment(), at, new byte[extent.to() - at]));
        while (at < extent.to()) {
            SegmentBatch batch = sectors.batchAt(at);
            if (batch == null) {
                throw damage(extent.segment(), at);
            }
            batch.replay(collector);
            at = batch.end();
        }
        return values;
    }

    @Override
    public void close() {
        refusal = "is closed";
        files.close();
    }

    private void requireUsable() {
        if (refusal != null) {
            throw new StoreException("the store in " + files.directory() + " " + refusal);
        }
    }
}
