package dev.seaworthy.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The folder of a data directory that holds its log, and the one place that knows how each built-in kind of store is
 * made and opened.
 *
 * @param data the data directory
 */
record LogFolder(Path data, LogStoreKind kind, LevelDbOptions levelDb, SegmentOptions segments) implements LogLocation {
    /** An open store, which the caller has to close, and the verdict on its files. */
    record OpenedStore(OrderedStore store, Verdict verdict) {}

    LogFolder(Path data, LogStoreKind kind) {
        this(data, kind, LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    @Override
    public Path path() {
        return kind.in(data);
    }

    @Override
    public OrderedStore create() {
        return switch (kind) {
            case LEVELDB -> LevelDbStore.create(path(), levelDb);
            case SEGMENTS -> SegmentStore.create(SegmentDirectory.create(path()), segments);
        };
    }

    @Override
    public OpenedStore open(SlotStore slots) {
        return switch (kind) {
            case LEVELDB -> {
                LevelDbLogFiles files = openLevelDb(slots);
                yield new OpenedStore(files.store(), files.verdict());
            }
            case SEGMENTS -> {
                SegmentStore store =
                        SegmentStore.open(SegmentDirectory.open(path()), segments, scan -> verify(scan, slots));
                yield new OpenedStore(store, store.verdict());
            }
        };
    }

    /** Segments need less free space than LevelDB, so an interrupted migration may have taken what it needs to open. */
    private LevelDbLogFiles openLevelDb(SlotStore slots) {
        try {
            return LevelDbLogFiles.open(path(), slots, levelDb);
        } catch (DiskFullException full) {
            try {
                Directories.delete(LogStoreKind.SEGMENTS.in(data));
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
            case LEVELDB -> LevelDbStore.open(path(), levelDb);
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
        return identity.encode(kind);
    }
}
