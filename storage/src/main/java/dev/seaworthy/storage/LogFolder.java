package dev.seaworthy.storage;

import dev.seaworthy.storage.log.HeadRecords;
import dev.seaworthy.storage.segment.SegmentScan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The folder of a data directory that holds its log, and the one place that knows how each built-in kind of store is
 * made and opened.
 *
 * @param data the data directory
 * @param packs whether a log in LevelDB is a {@link PackedStore}
 */
record LogFolder(Path data, LogStoreKind kind, boolean packs, LevelDbOptions levelDb, SegmentOptions segments)
        implements LogLocation {
    /** An open store, which the caller has to close, and the verdict on its files. */
    record OpenedStore(OrderedStore store, Verdict verdict) {}

    /** A log in the newest format of its kind. */
    LogFolder(Path data, LogStoreKind kind) {
        this(data, kind, true, LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    /** The log that the directory's identity describes. Throws what {@link DataDirectory#logStoreOf} does. */
    static LogFolder existing(Path data, LevelDbOptions levelDb, SegmentOptions segments) {
        byte[] identity = DataDirectory.readIdentity(data);
        return new LogFolder(
                data, StoreIdentity.logStoreOf(identity), !StoreIdentity.isUnpacked(identity), levelDb, segments);
    }

    static LogFolder existing(Path data) {
        return existing(data, LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    /** A log in the oldest format of its kind. */
    static LogFolder unpacked(Path data, LogStoreKind kind) {
        return new LogFolder(data, kind, false, LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    /** The store that the groups of a host share. */
    static LogFolder ofHost(Path data) {
        return unpacked(data, LogStoreKind.LEVELDB);
    }

    /** Whether the log is in LevelDB, in the format of releases before 0.3.0. */
    boolean isUnpacked() {
        return kind == LogStoreKind.LEVELDB && !packs;
    }

    private OrderedStore inFormat(LevelDbStore store) {
        return packs ? new PackedStore(store) : store;
    }

    @Override
    public Path path() {
        return kind.in(data);
    }

    @Override
    public OrderedStore create() {
        return switch (kind) {
            case LEVELDB -> inFormat(LevelDbStore.create(path(), levelDb));
            case SEGMENTS -> SegmentStore.create(SegmentDirectory.create(path()), segments);
        };
    }

    @Override
    public OpenedStore open(SlotStore slots) {
        return switch (kind) {
            case LEVELDB -> {
                LevelDbLogFiles files = openLevelDb(slots);
                yield new OpenedStore(inFormat(files.store()), files.verdict());
            }
            case SEGMENTS -> {
                SegmentStore store =
                        SegmentStore.open(SegmentDirectory.open(path()), segments, scan -> verify(scan, slots));
                yield new OpenedStore(store, store.verdict());
            }
        };
    }

    /** An interrupted migration or transfer may have taken the space that LevelDB needs to open. */
    private LevelDbLogFiles openLevelDb(SlotStore slots) {
        try {
            return LevelDbLogFiles.open(path(), slots, levelDb);
        } catch (DiskFullException full) {
            try {
                Directories.delete(LogStoreKind.SEGMENTS.in(data));
                StateFolders.deleteCheckpoints(data);
            } catch (IOException left) {
                full.addSuppressed(left);
                throw full;
            }
            return LevelDbLogFiles.open(path(), slots, levelDb);
        }
    }

    /** Closing a hole rewrites the log. If that cannot save the replica, restoring the file still can. */
    private static Verdict verify(SegmentScan scan, SlotStore slots) {
        if (scan.hasHole()) {
            HeadRecords head = new HeadRecords();
            scan.index().records().forEach(head::pair);
            head.requireComplete();
        }
        return scan.verify(slots);
    }

    @Override
    public OrderedStore openIntact() {
        return switch (kind) {
            case LEVELDB -> inFormat(LevelDbStore.open(path(), levelDb));
            case SEGMENTS -> SegmentStore.open(SegmentDirectory.open(path()), segments, SegmentScan::requireIntact);
        };
    }

    @Override
    public LongSupplier leftBytes() {
        Path folder = path();
        return switch (kind) {
            case LEVELDB -> new FreeSpaceGuard(folder, levelDb)::leftBytes;
            case SEGMENTS -> () -> SegmentDirectory.usableBytes(folder) - segments.reserveBytes();
        };
    }

    @Override
    public byte[] encode(StoreIdentity identity) {
        return isUnpacked() ? identity.encodeUnpacked() : identity.encode(kind);
    }
}
