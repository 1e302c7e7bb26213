package dev.seaworthy.storage;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.storage.directory.CustomLogFolder;
import dev.seaworthy.storage.directory.DirectoryInitializer;
import dev.seaworthy.storage.directory.FormationDirectory;
import dev.seaworthy.storage.directory.FoundersFile;
import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.directory.LogLocation;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.FileSlotStore;
import dev.seaworthy.storage.files.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Everything that one member stores on disk, in one directory with an exclusive lock:
 *
 * <pre>
 *   identity                      the owner, {@link StoreIdentity}; written last, when everything else is in place
 *   founders                      the members that the cluster began with, {@link FoundersFile}; optional
 *   lock                          held while the directory is open
 *   runtime                       the entry point that uses it, {@link RuntimeMarker}
 *   hard-state-a, hard-state-b    term and vote, in two copies
 *   mark-a, mark-b                marks of the last acknowledged batches
 *   log/ or segments/             the log, depending on its {@link LogStoreKind}
 *   custom-log/                   the log instead, if it is in the store of a {@link LogStoreProvider}
 *   snapshots/                    one file per snapshot
 *   state/                        the database of a durable state machine, if there is one
 *   native/                       LevelDB's native library, unpacked
 *   initialising                  exists only during initialization
 *   formation/                    exists only until the cluster has formed, {@link FormationDirectory}
 * </pre>
 *
 * <p>Not thread safe; {@link #log} and {@link #snapshots} have thread rules of their own.
 */
public final class DataDirectory implements AutoCloseable {

    private final Path path;
    private final StoreIdentity identity;
    private final DirectoryLock lock;
    private final DurableLogStore log;
    private final SnapshotArchive snapshots;
    private final LongSupplier space;
    private volatile long founders;

    private DataDirectory(
            LongSupplier space,
            StoreIdentity identity,
            DirectoryLock lock,
            DurableLogStore log,
            SnapshotArchive archive) {
        path = lock.directory();
        this.space = space;
        this.identity = identity;
        this.lock = lock;
        this.log = log;
        snapshots = archive;
    }

    /**
     * Durably creates the data directory of a member that has never run; this must happen only once in its life.
     * {@link #open} refuses what an interrupted call leaves behind; call this again to complete it.
     *
     * @param path the directory to initialize; it must not exist, or be empty, or hold what an interrupted call left
     *     behind
     * @param configuration the cluster's initial configuration, which must include this member; or
     *     {@link Configuration#NONE} for a node that has yet to join a cluster
     * @throws StoreException if the configuration has members but not this one; if the directory holds anything else,
     *     is in use, or cannot be written
     */
    public static void init(Path path, StoreIdentity identity, Configuration configuration) {
        init(path, identity, configuration, LogStoreKind.LEVELDB);
    }

    /** The same, with the log in this kind of store instead of LevelDB. */
    public static void init(Path path, StoreIdentity identity, Configuration configuration, LogStoreKind logStore) {
        Objects.requireNonNull(logStore, "logStore");
        IdentityFile.requireAmong(path, identity, configuration);
        DirectoryInitializer.init(
                new LogFolder(path, logStore),
                IdentityFile.encode(identity, logStore),
                (store, slots) -> DurableLogStore.init(store, slots, configuration));
    }

    /**
     * Opens a member's data with the setting for production: marks are synced {@linkplain MarkSync#LATER later}.
     *
     * @see #open(Path, StoreIdentity, MarkSync)
     */
    public static DataDirectory open(Path path, StoreIdentity expected) {
        return open(path, expected, MarkSync.LATER);
    }

    /**
     * Opens a member's data, verifies its whole log, and deletes all snapshots except the one that the log starts from.
     *
     * @param expected the caller's identity according to its own configuration
     * @throws DirectoryInUseException if it is already open, in this process or another
     * @throws AmnesiaException if the record of what the member promised is lost
     * @throws StoreException if it is not a data directory, was not completely initialized, belongs to another member,
     *     or cannot be read or written
     */
    public static DataDirectory open(Path path, StoreIdentity expected, MarkSync markSync) {
        return open(path, expected, markSync, LevelDbOptions.DEFAULT);
    }

    /** The same, with the given options for LevelDB. */
    public static DataDirectory open(Path path, StoreIdentity expected, MarkSync markSync, LevelDbOptions options) {
        return open(path, expected, markSync, options, SegmentOptions.DEFAULT);
    }

    /** The same, with options for either kind of log store; the directory says which it has. */
    public static DataDirectory open(
            Path path, StoreIdentity expected, MarkSync markSync, LevelDbOptions levelDb, SegmentOptions segments) {
        return open(
                lock(path, expected),
                expected,
                markSync,
                () -> LogFolder.existing(path, levelDb, segments),
                Long.MAX_VALUE);
    }

    /**
     * Like {@link #open(Path, StoreIdentity)}, in bounded memory: the whole log is verified, but only its newest
     * entries stay loaded.
     *
     * @param loadedBytesMax the memory for the entries of {@link DurableLogStore#restored}
     */
    public static DataDirectory open(Path path, StoreIdentity expected, long loadedBytesMax) {
        return open(lock(path, expected), expected, loadedBytesMax, Optional.empty());
    }

    private static DataDirectory open(
            DirectoryLock lock, StoreIdentity expected, long loadedBytesMax, Optional<LogStoreProvider> custom) {
        Path path = lock.directory();
        return open(
                lock,
                expected,
                MarkSync.LATER,
                () -> custom.isPresent() ? CustomLogFolder.existing(path, custom.get()) : LogFolder.existing(path),
                loadedBytesMax);
    }

    /**
     * Like {@link #open(Path, StoreIdentity, long)}, for a caller that restores the snapshot right afterwards. The
     * snapshot is verified while the log is opened, so that the first {@link SnapshotArchive#open} returns at once.
     *
     * @param background runs one task, which only reads and has ended when this method returns or throws
     */
    public static DataDirectory open(Path path, StoreIdentity expected, long loadedBytesMax, Executor background) {
        try (DirectoryLock lock = lock(path, expected)) {
            return open(lock, expected, loadedBytesMax, background, Optional.empty());
        }
    }

    /**
     * The same for a caller that holds the lock, and still has to close it. Internal: not part of the supported API.
     */
    public static DataDirectory open(
            DirectoryLock lock,
            StoreIdentity expected,
            long loadedBytesMax,
            Executor background,
            Optional<LogStoreProvider> custom) {
        Path path = lock.directory();
        requireIdentity(path, expected);
        SnapshotArchive view = new SnapshotArchive(FileBlobStore.view(path.resolve(Layout.SNAPSHOTS)));
        CompletableFuture<SnapshotMeta> verified = CompletableFuture.supplyAsync(view::verifyNewest, background)
                // If the snapshot is needed, opening it reports the failure.
                .exceptionally(failure -> null);
        try {
            DataDirectory opened = open(lock.share(), expected, loadedBytesMax, custom);
            opened.snapshots.setVerified(verified.join());
            return opened;
        } finally {
            // After a failure, this stops the task at its next read.
            view.close();
            verified.join();
        }
    }

    /** Locks the directory of this member. Internal: not part of the supported API. */
    public static DirectoryLock lock(Path path, StoreIdentity expected) {
        requireIdentity(path, expected);
        return DirectoryLock.acquire(path);
    }

    private static void requireIdentity(Path path, StoreIdentity expected) {
        IdentityFile.requireSame(path, identityOf(path), expected);
    }

    /** Takes ownership of the lock. */
    private static DataDirectory open(
            DirectoryLock lock,
            StoreIdentity identity,
            MarkSync markSync,
            Supplier<LogLocation> location,
            long loadedBytesMax) {
        Path path = lock.directory();
        try {
            DirectoryInitializer.deleteLeftovers(path);
            // Read under the lock, because a migration may just have ended.
            LogLocation folder = location.get();
            DurableLogStore log = openLog(folder.data(), folder::open, markSync, loadedBytesMax);
            DataDirectory opened =
                    new DataDirectory(folder.leftBytesOrUnlimited(), identity, lock, log, openSnapshots(path, log));
            opened.findFounders();
            return opened;
        } catch (IOException e) {
            lock.close();
            throw new StoreException("the data directory " + path + " could not be opened", e);
        } catch (RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    private static SnapshotArchive openSnapshots(Path path, DurableLogStore log) {
        try {
            SnapshotArchive snapshots = new SnapshotArchive(FileBlobStore.open(path.resolve(Layout.SNAPSHOTS)));
            snapshots.keepSnapshotOf(log.restored());
            return snapshots;
        } catch (RuntimeException | Error e) {
            log.close();
            throw e;
        }
    }

    /**
     * The identity of the member whose data a directory holds.
     *
     * @throws AmnesiaException if that can no longer be determined
     * @throws StoreException if it is not a data directory or was not completely initialized
     */
    public static StoreIdentity identityOf(Path path) {
        return IdentityFile.decode(IdentityFile.read(path));
    }

    /**
     * The kind of store in which a directory keeps its log. Throws what {@link #identityOf} does, and
     * {@link StoreException} for a custom store.
     */
    public static LogStoreKind logStoreOf(Path path) {
        return IdentityFile.logStoreOf(IdentityFile.read(path));
    }

    static DurableLogStore openLog(
            Path data, Function<SlotStore, LogFolder.OpenedStore> opener, MarkSync markSync, long loadedBytesMax) {
        SlotStore slots = FileSlotStore.open(data);
        LogFolder.OpenedStore files = null;
        try {
            files = opener.apply(slots);
            return DurableLogStore.open(files.store(), slots, files.verdict(), markSync, loadedBytesMax);
        } catch (RuntimeException | Error e) {
            slots.close();
            if (files != null) {
                files.store().close();
            }
            throw e;
        }
    }

    private void findFounders() {
        try {
            founders = FoundersFile.read(path);
        } catch (IOException unreadable) {
            // The founders may still be found in the log, and otherwise are learned from a leader.
            founders = InitialMembersDigest.UNKNOWN;
        }
        if (founders == InitialMembersDigest.UNKNOWN) {
            learnFounders(InitialMembersDigest.of(log.restored()));
        }
    }

    /**
     * The {@linkplain InitialMembersDigest digest} of the members that the cluster began with;
     * {@link InitialMembersDigest#UNKNOWN} if this member has yet to learn it from its leader. May be called by any
     * thread.
     */
    public long founders() {
        return founders;
    }

    /**
     * Keeps the digest of the members that the cluster began with, unless it is known already. If it cannot be written,
     * it is known until the directory is closed. May be called by any thread, but writes to the disk.
     */
    public synchronized void learnFounders(long digest) {
        if (founders != InitialMembersDigest.UNKNOWN || digest == InitialMembersDigest.UNKNOWN) {
            return;
        }
        founders = digest;
        try {
            FoundersFile.write(path, digest);
        } catch (IOException full) {
            // The next start learns it again.
        }
    }

    /** The path of the directory. */
    public Path path() {
        return path;
    }

    /** The member that owns the data. */
    public StoreIdentity identity() {
        return identity;
    }

    /** The condition in which the data was found when it was opened. */
    public Verdict verdict() {
        return log.verdict();
    }

    /** The log and the hard state; closed with the directory. */
    public DurableLogStore log() {
        return log;
    }

    /** The snapshots; closed with the directory. */
    public SnapshotArchive snapshots() {
        return snapshots;
    }

    /**
     * The number of bytes that can be written before the log refuses a batch with {@link DiskFullException}; 0 or less
     * if it refuses every batch. On a disk with plenty of space this is a lower bound. If the free space cannot be
     * determined, it is {@link Long#MAX_VALUE}: the write itself then reports the problem. May be called by any thread,
     * even after closing.
     */
    public long leftBytes() {
        return space.getAsLong();
    }

    /** Closes the log and the snapshots, then releases the lock. */
    @Override
    public void close() {
        try {
            log.close();
        } finally {
            snapshots.close();
            lock.close();
        }
    }
}
