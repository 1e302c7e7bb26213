package dev.seaworthy.storage;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.storage.directory.CustomLogFolder;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.HostLogRebuild;
import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.directory.LogLocation;
import dev.seaworthy.storage.directory.OwnerMarkers;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.FileOwner;
import dev.seaworthy.storage.files.FileSlotStore;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.leveldb.LevelDbFiles;
import dev.seaworthy.storage.log.BatchCopier;
import dev.seaworthy.storage.log.DurabilityMarks;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.log.LogScan;
import dev.seaworthy.storage.log.MultiplexedStore;
import dev.seaworthy.storage.log.UnpackedLogs;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.rotation.LevelDbSequence;
import dev.seaworthy.storage.rotation.RotatingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Moves the log of a member's or a host's data directory to another {@linkplain LogStoreKind kind of store}. The
 * records are copied as they are, so marks, hard state and snapshots stay valid.
 *
 * <p>The format in the file {@code identity} says which store counts. That file is replaced in one atomic step, after
 * the copy is durable and has been read back, and before the original is deleted. After a crash at any moment, a node
 * therefore starts with its whole log, and repeating the migration removes what was left over. Stateless.
 */
public final class LogMigration {
    private LogMigration() {}

    /**
     * Migrates a data directory that is not in use. Takes as much memory as a start of its node, and disk space for a
     * second copy of the log. The files keep their owner.
     *
     * @return the kind of store that the log was in before, which may be {@code target}
     * @throws DirectoryInUseException if a node uses the directory
     * @throws AmnesiaException if the record of what the member promised is lost
     * @throws StoreException if it is no data directory, its log is damaged, or the disk fails or is full
     */
    public static LogStoreKind migrate(Path data, LogStoreKind target) {
        return migrate(data, () -> existing(data), from -> builtIn(from, target))
                .kind();
    }

    /** Moves a log from the other kind of store to this folder, in its format. Not part of the supported API. */
    public static void migrate(LogFolder target) {
        migrate(target.data(), () -> existing(target.data()), _ -> target);
    }

    private static LogFolder existing(Path data) {
        return HostDirectory.isOfHost(data) ? LogFolder.ofHost(data) : LogFolder.existing(data);
    }

    /**
     * Gives a log in LevelDB that an earlier release has made the faster format of new directories. If there is space
     * for a second copy of the log, it also divides the old database, whose space could otherwise be freed only as a
     * whole. If that is interrupted, the log is intact, and repeating it completes it.
     *
     * <p>The log of a host is always copied. Throws what {@link #migrate(Path, LogStoreKind)} does.
     *
     * @return false if the log had the newest format of its kind already
     */
    public static boolean upgradeFormat(Path data) {
        return locked(data, (identity, owner) -> {
            LogFolder from = existing(data);
            LogFolder to = from.movedTo(from.kind());
            migrate(from, to, identity, owner);
            if (hasFirstDatabase(data) && hasSpaceToCopy(to, 0)) {
                try (RotatingStore store = (RotatingStore) to.openIntact()) {
                    if (hasSpaceToCopy(to, store.firstDatabaseBytes())) {
                        store.splitFirstDatabase();
                    }
                }
            }
            return from.isOutdated();
        });
    }

    /**
     * Whether a data directory still has the LevelDB database with which its log began. After {@link #upgradeFormat},
     * that means that there was no space to divide it. Throws what {@link DataDirectory#identityOf} does.
     */
    public static boolean hasFirstDatabase(Path data) {
        return !HostDirectory.isOfHost(data)
                && DataDirectory.logStoreOf(data) == LogStoreKind.LEVELDB
                && Files.exists(Layout.logIn(data, LogStoreKind.LEVELDB).resolve(LevelDbFiles.CURRENT));
    }

    /** A node must be able to start, which may write a table, even if the copy is interrupted at its very end. */
    private static boolean hasSpaceToCopy(LogFolder log, long bytes) {
        return log.leftBytes().getAsLong() >= bytes + 2L * log.levelDb().writeBufferBytes();
    }

    /** Moves the log from a built-in store to a custom one; otherwise like {@link #migrate(Path, LogStoreKind)}. */
    public static void migrate(Path data, LogStoreProvider target) {
        migrate(data, () -> current(data, target), from -> new CustomLogFolder(data, target));
    }

    /** Moves the log from a custom store to a built-in one; otherwise like {@link #migrate(Path, LogStoreKind)}. */
    public static void migrate(Path data, LogStoreProvider source, LogStoreKind target) {
        migrate(data, () -> current(data, source), from -> builtIn(from, target));
    }

    /** A migration that is repeated may find the log in either store. */
    private static LogLocation current(Path data, LogStoreProvider custom) {
        return IdentityFile.customLogStoreOf(IdentityFile.read(data)).isPresent()
                ? CustomLogFolder.existing(data, custom)
                : LogFolder.existing(data);
    }

    /** A log that is in the target's store already keeps its format. */
    private static LogLocation builtIn(LogLocation from, LogStoreKind target) {
        if (from instanceof LogFolder folder) {
            return folder.kind() == target ? from : folder.movedTo(target);
        }
        return new LogFolder(from.data(), target);
    }

    /** Returns the source, which is determined under the directory's lock. */
    private static <L extends LogLocation> L migrate(Path data, Supplier<L> source, Function<L, LogLocation> target) {
        return locked(data, (identity, owner) -> {
            L from = source.get();
            migrate(from, target.apply(from), identity, owner);
            return from;
        });
    }

    private interface Steps<T> {
        T run(StoreIdentity identity, FileOwner owner) throws IOException;
    }

    private static <T> T locked(Path data, Steps<T> steps) {
        StoreIdentity identity = OwnerMarkers.ownerOf(data);
        OwnerMarkers.require(data);
        DirectoryLock lock = DirectoryLock.acquire(data);
        try {
            FileOwner owner = FileOwner.of(data.resolve(Layout.IDENTITY));
            try {
                return steps.run(identity, owner);
            } finally {
                // Even opening a store creates files.
                changeOwner(data, owner);
            }
        } catch (IOException e) {
            throw new StoreException("the log in " + data + " is intact, but its migration has to be repeated", e);
        } finally {
            lock.close();
        }
    }

    private static void migrate(LogLocation from, LogLocation to, StoreIdentity identity, FileOwner owner)
            throws IOException {
        Path data = from.data();
        // Opening the slots syncs the directory, and with it an identity that a killed migration has put there.
        try (SlotStore slots = FileSlotStore.open(data)) {
            if (HostLogRebuild.isRequested(data)) {
                throw damaged(data, "it is yet to be rebuilt");
            }
            LogFolder.OpenedStore source = from.open(slots);
            try (OrderedStore store = source.store()) {
                if (from instanceof LogFolder folder && folder.isOfHost()) {
                    copyOfHost(folder, source, to);
                } else {
                    requireSound(data, source, slots);
                    if (!from.path().equals(to.path())) {
                        copy(store, to, () -> Folders.deleteOrClear(to.path()));
                    }
                }
                if (!Arrays.equals(IdentityFile.read(data), to.encode(identity))) {
                    changeOwner(data, owner);
                    Directories.replace(data.resolve(Layout.IDENTITY), to.encode(identity));
                }
            }
        }
        for (Path folder : folders(data)) {
            if (!folder.equals(to.path())) {
                Folders.deleteOrClear(folder);
            }
        }
        if (to instanceof LogFolder log && log.isOfHost() && log.kind() == LogStoreKind.LEVELDB && !log.isOutdated()) {
            // The database of the earlier format, which an upgrade has copied to subfolders.
            new LevelDbSequence(log.path(), log.levelDb(), LevelDbStore::open).delete(0);
        }
        Directories.sync(data);
    }

    /** Each replica's log is copied as it is, and so gets the same verdict at the next start. */
    private static void copyOfHost(LogFolder from, LogFolder.OpenedStore source, LogLocation to) throws IOException {
        Optional<String> skipped = MultiplexedStore.skippedDamageOf(source.store());
        if (skipped.isPresent() || source.verdict() instanceof Verdict.Damaged) {
            throw damaged(from.data(), skipped.map(it -> "its folder " + it).orElse("it has lost writes"));
        }
        OrderedStore pairs = from.hasPackedLogs() ? new UnpackedLogs(source.store()) : source.store();
        try {
            if (!from.path().equals(to.path())) {
                copy(pairs, to, () -> Folders.deleteOrClear(to.path()));
            } else if (!from.equals(to)) {
                copy(pairs, to, () -> LevelDbSequence.deleteSubfolders(to.path()));
            }
        } catch (DamagedStoreException e) {
            HostLogRebuild.request(from.data());
            throw damaged(from.data(), "its folder " + e.reason());
        }
    }

    private static StoreException damaged(Path data, String why) {
        return new StoreException("the log in " + data + " is not migrated because it is damaged (" + why
                + "): start the node and let it recover first");
    }

    private static List<Path> folders(Path data) {
        return Stream.concat(
                        Stream.of(LogStoreKind.values()).map(kind -> Layout.logIn(data, kind)),
                        Stream.of(data.resolve(CustomLogFolder.FOLDER)))
                .toList();
    }

    private static void requireSound(Path data, LogFolder.OpenedStore source, SlotStore slots) {
        HardState hardState = HardStateCopies.read(slots).state();
        LogScan scan = LogScan.of(source.store(), hardState, DurabilityMarks.read(slots, MarkSync.LATER), 0);
        if (DurableLogStore.worse(scan.damage(), source.verdict()) instanceof Verdict.Damaged damaged) {
            throw damaged(data, damaged.why());
        }
    }

    private interface Cleanup {
        void run() throws IOException;
    }

    /** @param deleteCopy also deletes that of an interrupted migration */
    private static void copy(OrderedStore source, LogLocation to, Cleanup deleteCopy) throws IOException {
        deleteCopy.run();
        try {
            try (OrderedStore target = to.create()) {
                BatchCopier copier = new BatchCopier(target);
                source.scan(KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL, copier);
                copier.flush();
            }
            BatchCopier.verify(BatchCopier.digestOf(source), () -> {
                try (OrderedStore target = to.openIntact()) {
                    return BatchCopier.digestOf(target);
                }
            });
            Directories.sync(to.path());
        } catch (StoreException e) {
            deleteCopy.run();
            throw e;
        }
    }

    /** Not the whole directory: on a file system of its own, it has a {@code lost+found} that belongs to root. */
    private static void changeOwner(Path data, FileOwner owner) throws IOException {
        List<Path> made = new ArrayList<>(List.of(data.resolve(Layout.NATIVE), data.resolve(DirectoryLock.FILE)));
        made.addAll(folders(data));
        made.add(HostLogRebuild.requestIn(data));
        Stream.of(Slot.values()).forEach(slot -> made.add(data.resolve(slot.fileName())));
        for (Path path : made) {
            if (Files.exists(path)) {
                owner.giveFollowingLink(path);
            }
        }
    }
}
