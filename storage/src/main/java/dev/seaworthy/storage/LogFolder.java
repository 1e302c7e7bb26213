package dev.seaworthy.storage;

import java.io.File;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The folder of a data directory that holds its log, and the one place that knows how each kind of store is made and
 * opened.
 *
 * @param data the data directory
 */
record LogFolder(Path data, LogStoreKind kind, LevelDbOptions levelDb, SegmentOptions segments) {
    /** An open store, which the caller has to close, and the verdict on its files. */
    record Judged(OrderedStore store, Verdict verdict) {}

    LogFolder(Path data, LogStoreKind kind) {
        this(data, kind, LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    Path path() {
        return kind.in(data);
    }

    OrderedStore create() {
        return switch (kind) {
            case LEVELDB -> LevelDbStore.create(path(), levelDb);
            case SEGMENTS -> SegmentStore.create(SegmentDirectory.create(path()), segments);
        };
    }

    /** Opens the store with everything that can be kept; a loss is recorded in the slots. */
    Judged open(SlotStore slots) {
        return switch (kind) {
            case LEVELDB -> {
                LevelDbLogFiles files = LevelDbLogFiles.open(path(), slots, levelDb);
                yield new Judged(files.store(), files.verdict());
            }
            case SEGMENTS -> {
                SegmentStore store = SegmentStore.open(SegmentDirectory.open(path()), slots, segments);
                yield new Judged(store, store.verdict());
            }
        };
    }

    /**
     * Opens a store that was closed in good order. Its damage is no loss to the replica, and is recorded nowhere.
     *
     * @throws StoreException if it is damaged
     */
    OrderedStore openIntact() {
        return switch (kind) {
            case LEVELDB -> LevelDbStore.open(path(), levelDb);
            case SEGMENTS -> SegmentStore.open(SegmentDirectory.open(path()), segments, SegmentScan::requireIntact);
        };
    }

    /** Tells any thread how many bytes can be written before the store refuses a batch. */
    LongSupplier leftBytes() {
        File folder = path().toFile();
        return switch (kind) {
            case LEVELDB -> new FreeSpace(path(), levelDb)::leftBytes;
            case SEGMENTS -> () -> folder.getUsableSpace() - segments.reserveBytes();
        };
    }
}
