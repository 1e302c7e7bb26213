package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.files.StateFolders;
import dev.seaworthy.storage.leveldb.FreeSpaceGuard;
import dev.seaworthy.storage.leveldb.LevelDbLogFiles;
import dev.seaworthy.storage.log.FileLossVerdicts;
import dev.seaworthy.storage.log.HeadRecords;
import dev.seaworthy.storage.log.MultiplexedStore;
import dev.seaworthy.storage.log.PackedStore;
import dev.seaworthy.storage.rotation.LevelDbSequence;
import dev.seaworthy.storage.rotation.RotatingStore;
import dev.seaworthy.storage.segment.SegmentDirectory;
import dev.seaworthy.storage.segment.SegmentScan;
import dev.seaworthy.storage.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The folder of a data directory that holds its log, and the one place that knows how each built-in kind of store is
 * made and opened.
 *
 * @param data the data directory
 * @param format that of a directory with such a store, see {@link StoreIdentity}
 */
public record LogFolder(Path data, LogStoreKind kind, int format, LevelDbOptions levelDb, SegmentOptions segments)
        implements LogLocation {
    private static final String LOST_DATABASE = "the newest database of the log has lost its first batch";

    /** An open store, which the caller has to close, and the verdict on its files. */
    public record OpenedStore(OrderedStore store, Verdict verdict) {}

    /** A log in the newest format of its kind. */
    public LogFolder(Path data, LogStoreKind kind) {
        this(data, kind, IdentityFile.newestFormatOf(kind), LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    /** The log that the directory's identity describes. Throws what {@link DataDirectory#logStoreOf} does. */
    public static LogFolder existing(Path data, LevelDbOptions levelDb, SegmentOptions segments) {
        byte[] identity = IdentityFile.read(data);
        return new LogFolder(
                data, IdentityFile.logStoreOf(identity), IdentityFile.formatOf(identity), levelDb, segments);
    }

    public static LogFolder existing(Path data) {
        return existing(data, LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    /** The store that the groups of a host share. */
    public static LogFolder ofHost(Path data) {
        int format = IdentityFile.formatOf(IdentityFile.read(data));
        LogStoreKind kind = format == IdentityFile.SEGMENTS_HOST_FORMAT ? LogStoreKind.SEGMENTS : LogStoreKind.LEVELDB;
        return new LogFolder(data, kind, format, LevelDbOptions.DEFAULT, SegmentOptions.DEFAULT);
    }

    /** The same in the newest format of a kind. */
    static LogFolder ofNewHost(Path data, LogStoreKind kind) {
        return new LogFolder(data, kind)
                .withFormat(
                        kind == LogStoreKind.LEVELDB
                                ? IdentityFile.ROTATING_HOST_FORMAT
                                : IdentityFile.SEGMENTS_HOST_FORMAT);
    }

    public LogFolder withFormat(int other) {
        return new LogFolder(data, kind, other, levelDb, segments);
    }

    public boolean isOfHost() {
        return IdentityFile.isHostFormat(format);
    }

    /** The same log in the newest format of a kind. */
    public LogFolder movedTo(LogStoreKind other) {
        return isOfHost() ? ofNewHost(data, other) : new LogFolder(data, other);
    }

    /** Whether its kind of store has a newer format. */
    public boolean isOutdated() {
        return format != movedTo(kind).format;
    }

    /** Whether each log of a host is a {@link PackedStore}. */
    public boolean hasPackedLogs() {
        return format == IdentityFile.PACKED_HOST_FORMAT;
    }

    private OrderedStore inFormat(Path folder, Function<Path, LevelDbStore> opener, Runnable onLoss) {
        // A database ends before its write buffer is full, so it needs no table and no compaction.
        long databaseBytes = levelDb.writeBufferBytes() / 4 * 3L;
        return switch (format) {
            case StoreIdentity.FORMAT, IdentityFile.HOST_FORMAT, IdentityFile.PACKED_HOST_FORMAT ->
                opener.apply(folder);
            case IdentityFile.PACKED_FORMAT -> new PackedStore(opener.apply(folder));
            case IdentityFile.ROTATING_HOST_FORMAT ->
                new MultiplexedStore(
                        RotatingStore.shared(sequenceIn(folder, opener), databaseBytes, onLoss),
                        MultiplexedStore.Limits.DEFAULT);
            default -> new RotatingStore(sequenceIn(folder, opener), databaseBytes, PackedStore.PACK_BYTES_MAX);
        };
    }

    private LevelDbSequence sequenceIn(Path folder, Function<Path, LevelDbStore> opener) {
        return isOfHost()
                ? LevelDbSequence.inSubfolders(folder, levelDb, opener)
                : new LevelDbSequence(folder, levelDb, opener);
    }

    private OrderedStore inFormat(SegmentStore store) {
        return isOfHost() ? new MultiplexedStore(store, MultiplexedStore.Limits.DEFAULT) : store;
    }

    private static void refuseLoss() {
        throw new AmnesiaException(LOST_DATABASE);
    }

    private static Verdict worse(Verdict one, Verdict other) {
        return one instanceof Verdict.Clean || other instanceof Verdict.Damaged ? other : one;
    }

    @Override
    public Path path() {
        return Layout.logIn(data, kind);
    }

    @Override
    public OrderedStore create() {
        return createIn(path());
    }

    OrderedStore createIn(Path folder) {
        return switch (kind) {
            case LEVELDB ->
                inFormat(folder, directory -> LevelDbStore.create(directory, levelDb), LogFolder::refuseLoss);
            case SEGMENTS -> inFormat(SegmentStore.create(SegmentDirectory.create(folder), segments, isOfHost()));
        };
    }

    @Override
    public OpenedStore open(SlotStore slots) {
        return switch (kind) {
            case LEVELDB -> {
                List<Verdict> verdicts = new ArrayList<>();
                OrderedStore store = inFormat(
                        path(),
                        directory -> {
                            LevelDbLogFiles files = openLevelDb(directory, slots);
                            verdicts.add(files.verdict());
                            return files.store();
                        },
                        () -> verdicts.add(FileLossVerdicts.recordLoss(LOST_DATABASE, slots)));
                yield new OpenedStore(store, verdicts.stream().reduce(new Verdict.Clean(), LogFolder::worse));
            }
            case SEGMENTS -> {
                SegmentStore store = SegmentStore.open(
                        SegmentDirectory.open(path()), segments, isOfHost(), scan -> verify(scan, slots));
                yield new OpenedStore(inFormat(store), store.verdict());
            }
        };
    }

    /** For a log that opens without damage: describes the damage that opening skips. */
    public Optional<String> skippedDamage() {
        try {
            if (kind == LogStoreKind.LEVELDB && !isOutdated()) {
                sequenceIn(path(), LevelDbStore::open).verifyClosed();
            }
            return Optional.empty();
        } catch (DamagedStoreException e) {
            return Optional.of(data.relativize(e.file()) + " is damaged at byte " + e.offset() + ": " + e.reason());
        }
    }

    /** An interrupted migration or transfer may have taken the space that LevelDB needs to open. */
    private LevelDbLogFiles openLevelDb(Path directory, SlotStore slots) {
        try {
            return LevelDbLogFiles.open(directory, slots, levelDb);
        } catch (DiskFullException full) {
            try {
                Folders.deleteOrClear(Layout.logIn(data, LogStoreKind.SEGMENTS));
                StateFolders.deleteCheckpoints(data);
                if (isOfHost() && isOutdated()) {
                    LevelDbSequence.deleteSubfolders(path());
                }
            } catch (IOException left) {
                full.addSuppressed(left);
                throw full;
            }
            return LevelDbLogFiles.open(directory, slots, levelDb);
        }
    }

    /** Closing a hole rewrites the log. If that cannot save the replica, restoring the file still can. */
    private Verdict verify(SegmentScan scan, SlotStore slots) {
        if (scan.hasHole() && !isOfHost()) {
            HeadRecords head = new HeadRecords();
            scan.index().records().forEach(head::pair);
            head.requireComplete();
        }
        return scan.verify(slots);
    }

    @Override
    public OrderedStore openIntact() {
        return openIntactIn(path());
    }

    OrderedStore openIntactIn(Path folder) {
        return switch (kind) {
            case LEVELDB -> inFormat(folder, directory -> LevelDbStore.open(directory, levelDb), LogFolder::refuseLoss);
            case SEGMENTS ->
                inFormat(SegmentStore.open(
                        SegmentDirectory.open(folder), segments, isOfHost(), SegmentScan::requireIntact));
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
        return IdentityFile.encode(identity, format);
    }
}
