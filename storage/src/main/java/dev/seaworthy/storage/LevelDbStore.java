package dev.seaworthy.storage;

import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.HeldDirectories;
import dev.seaworthy.storage.leveldb.FreeSpaceGuard;
import dev.seaworthy.storage.leveldb.LevelDbAudit;
import dev.seaworthy.storage.leveldb.LevelDbCondition;
import dev.seaworthy.storage.leveldb.LevelDbFiles;
import dev.seaworthy.storage.leveldb.LevelDbFirstUse;
import dev.seaworthy.storage.leveldb.LevelDbGuard;
import dev.seaworthy.storage.leveldb.LevelDbHardLinks;
import dev.seaworthy.storage.leveldb.LevelDbIndexes;
import dev.seaworthy.storage.leveldb.LevelDbLock;
import dev.seaworthy.storage.leveldb.LevelDbOpener;
import dev.seaworthy.storage.leveldb.LevelDbPageCache;
import dev.seaworthy.storage.leveldb.LevelDbReclaimer;
import dev.seaworthy.storage.leveldb.LevelDbScan;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import dev.seaworthy.storage.leveldb.LevelDbTruncator;
import dev.seaworthy.storage.leveldb.LevelDbViews;
import dev.seaworthy.storage.platform.OperatingSystem;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.segment.TornTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteOptions;
import org.jetbrains.annotations.ApiStatus;

/**
 * An ordered store on LevelDB, configured to fail where LevelDB's defaults would return wrong data:
 *
 * <ul>
 *   <li>Paranoid checks are on: otherwise a damaged log silently loses records, and a compaction gives damaged data a
 *       valid checksum.
 *   <li>Every read verifies checksums: otherwise a damaged table returns wrong values.
 *   <li>The files are examined before LevelDB opens them ({@link LevelDbCondition}). This detects missing files, and
 *       batches missing from the middle of a log. A torn end, which LevelDB would refuse as damage, is cut off.
 *   <li>LevelDB's repair is never used: it drops what it cannot read, and can return damaged values as sound ones.
 *   <li>Nothing is written to a disk that is nearly full ({@link DiskFullException}): LevelDB writes through memory
 *       maps, and a page for which there is no space kills the process.
 * </ul>
 *
 * <p>Errors that LevelDB hides make the store fail, too, and cost no data ({@link LevelDbGuard}).
 *
 * <p>LevelDB does not sync the names of all its files, so the file system must make a file's name durable when it syncs
 * the file, as ext4, XFS and Btrfs do.
 *
 * <p>Used by one thread at a time. The store must not be closed from within a scan.
 */
@ApiStatus.Internal
public final class LevelDbStore implements OrderedStore {
    private static final HeldDirectories HELD = new HeldDirectories();

    /** The size of the native memory blocks that a batch is copied through; larger data gets a block of its own. */
    private static final int POOL_BYTES = 64 << 10;

    private static final Pattern NEXT_LOG = Pattern.compile("/(\\d+\\.log): ");

    private final Path directory;
    private final Path held;
    private final DB db;
    private final LevelDbGuard guard;
    private final LevelDbReclaimer reclaimer;
    private final LevelDbPageCache pageCache;
    private final FreeSpaceGuard space;
    private final TornTail tornTail;
    private final LevelDbViews views = new LevelDbViews();

    /** Null unless snapshots verify them. */
    private volatile LevelDbIndexes indexes;

    private boolean unsynced;
    private boolean closed;
    private boolean failed;
    private int scans;

    private LevelDbStore(Path held, Opened opened, FreeSpaceGuard space, TornTail tornTail) {
        this.directory = opened.directory();
        this.held = held;
        this.db = opened.db();
        this.guard = opened.guard();
        this.reclaimer = new LevelDbReclaimer(db, guard, opened.options());
        this.pageCache = new LevelDbPageCache(directory);
        this.space = space;
        this.tornTail = tornTail;
    }

    /** A store that LevelDB has opened, and what watches over it. */
    private record Opened(Path directory, LevelDbOptions options, DB db, LevelDbGuard guard) {}

    /** Files that LevelDB can open: their torn end, which was cut off, or null; and the number of log files. */
    private record Prepared(TornTail tornTail, int logs) {}

    /**
     * Creates an empty store.
     *
     * @param directory the directory to create; it must be empty or not exist yet
     * @throws DiskFullException if the disk has too little space; at most the directory was created
     * @throws StoreException if it is not empty or cannot be written
     */
    public static LevelDbStore create(Path directory) {
        return create(directory, LevelDbOptions.DEFAULT);
    }

    /** The same, with the given options. */
    public static LevelDbStore create(Path directory, LevelDbOptions options) {
        try {
            Directories.create(directory);
            if (!Folders.list(directory).isEmpty()) {
                throw new StoreException("no store is made in " + directory
                        + " because it is not empty: open the store that is there, or name another directory");
            }
            FreeSpaceGuard space = new FreeSpaceGuard(directory, options);
            space.require(0);
            LevelDbStore store = openExclusively(
                    directory, held -> new LevelDbStore(held, openGuarded(directory, options, 0, true), space, null));
            try {
                Directories.sync(directory);
            } catch (IOException e) {
                store.close();
                throw e;
            }
            return store;
        } catch (IOException e) {
            throw new StoreException("no store could be made in " + directory, e);
        }
    }

    /**
     * Opens the store in a directory. A torn end of its log is cut off first, and kept in a file next to the log.
     *
     * @throws DamagedStoreException if its files are not as they were written; nothing was changed
     * @throws DiskFullException if the disk has too little space for opening, which writes the contents of the log to a
     *     table; nothing was changed
     * @throws StoreException if there is no store, or it is already in use
     */
    public static LevelDbStore open(Path directory) {
        return open(directory, LevelDbOptions.DEFAULT);
    }

    /** The same, with the given options. */
    public static LevelDbStore open(Path directory, LevelDbOptions options) {
        return open(directory, options, false, () -> {});
    }

    /**
     * Opens a store even if its log files are damaged, and keeps what was written before the damage: the log files are
     * cut, and the parts cut off are kept next to them. The store then contains the effect of some prefix of the
     * batches. Without damage this is the same as {@link #open(Path)}.
     *
     * @throws DamagedStoreException if the damage is not in log files; nothing was changed
     * @throws DiskFullException if the disk has too little space
     * @throws StoreException if there is no store, or it is already in use
     */
    public static LevelDbStore openCutting(Path directory, LevelDbOptions options) {
        return openCutting(directory, options, () -> {});
    }

    /** The same with a task that reads the files as LevelDB will find them, before that can compact them. */
    public static LevelDbStore openCutting(Path directory, LevelDbOptions options, Runnable beforeOpening) {
        return open(directory, options, true, beforeOpening);
    }

    /**
     * Examines the files in a directory. Changes nothing and takes no lock, so for a store that is in use the result
     * may be out of date, and wrong about the end of the log.
     *
     * @throws StoreException if they cannot be read
     */
    public static LevelDbCondition examine(Path directory) {
        return LevelDbFiles.examine(directory).condition();
    }

    private static LevelDbStore open(Path directory, LevelDbOptions options, boolean cutting, Runnable beforeOpening) {
        if (!Files.isDirectory(directory)) {
            throw new StoreException("no store in " + directory + ": there is no such directory");
        }
        return openExclusively(directory, held -> {
            FreeSpaceGuard space = new FreeSpaceGuard(directory, options);
            Prepared files = prepare(directory, space, cutting, beforeOpening);
            return new LevelDbStore(
                    held, openGuarded(directory, options, files.logs(), false), space, files.tornTail());
        });
    }

    /** Examines the files and cuts them where necessary. */
    private static Prepared prepare(Path directory, FreeSpaceGuard space, boolean cutting, Runnable beforeOpening) {
        try {
            LevelDbLock lock = LevelDbLock.acquire(directory);
            try {
                LevelDbHardLinks.putBack(directory);
                LevelDbFiles files = LevelDbFiles.examine(directory);
                if (cutting && files.damagedLog() != null) {
                    LevelDbTruncator.cutDamaged(files.damagedLog(), files.youngerLogs());
                    files = LevelDbFiles.examine(directory);
                }
                LevelDbCondition condition = files.condition();
                if (condition.damage() != null && !(cutting && files.endsEarly())) {
                    throw condition.damage();
                }
                space.require(condition.logBytes() + condition.manifest().bytes());
                TornTail tornTail = LevelDbTruncator.cutTorn(condition);
                beforeOpening.run();
                LevelDbHardLinks.beginOpening(directory);
                return new Prepared(tornTail, condition.logs().size());
            } finally {
                lock.close();
            }
        } catch (IOException e) {
            throw new StoreException("the files of the store in " + directory + " could not be prepared", e);
        }
    }

    private static LevelDbStore openExclusively(Path directory, Function<Path, LevelDbStore> opening) {
        Path held;
        try {
            held = directory.toRealPath();
        } catch (IOException e) {
            throw new StoreException("no store in " + directory, e);
        }
        requireUsable(held.toString());
        if (!HELD.add(held)) {
            throw LevelDbLock.inUse(directory, "this process has opened it");
        }
        boolean opened = false;
        try {
            LevelDbStore store = opening.apply(held);
            opened = true;
            return store;
        } finally {
            if (!opened) {
                HELD.remove(held);
            }
        }
    }

    /** Lets LevelDB open a store. If that fails, or only seems to succeed, the files are as before. */
    private static Opened openGuarded(Path directory, LevelDbOptions options, int logs, boolean create) {
        DB db = null;
        try {
            db = LevelDbOpener.open(directory, options, create);
            return new Opened(directory, options, db, new LevelDbGuard(directory, options, logs));
        } catch (IOException e) {
            undo(directory, db);
            throw new StoreException("the store in " + directory + " could not be watched", e);
        } catch (RuntimeException e) {
            undo(directory, db);
            throw e;
        }
    }

    /** LevelDB's binding hands over characters beyond U+FFFF in an encoding that no file system knows. */
    static void requireUsable(String path) {
        for (int character : path.codePoints().toArray()) {
            if (Character.isSupplementaryCodePoint(character)) {
                throw new StoreException("LevelDB cannot use the directory " + path + " because its path contains the"
                        + " character " + Character.toString(character) + " (U+"
                        + Integer.toHexString(character).toUpperCase(Locale.ROOT)
                        + "): rename it, or name another directory");
            }
        }
    }

    private static void undo(Path directory, DB db) {
        try {
            if (db != null) {
                db.close();
            }
            LevelDbLock lock = LevelDbLock.acquire(directory);
            try {
                LevelDbHardLinks.putBack(directory);
            } finally {
                lock.close();
            }
        } catch (IOException | RuntimeException e) {
            // Another process has the store open, or the next opening puts the files back.
        }
    }

    /** What was cut from the end of the log when the store was opened; null if nothing was. */
    public TornTail tornTail() {
        return tornTail;
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        requireUsable();
        long bytes = FreeSpaceGuard.sizeOf(batch);
        // Before the space is determined, because this also deletes files that are no longer needed.
        guard.beforeWrite(bytes);
        space.require(bytes);
        // Keys and values are copied through native memory. A pool costs a quarter less than separate allocations.
        boolean isNative = LevelDbFirstUse.isNative(db);
        if (isNative) {
            JniDBFactory.pushMemoryPool(POOL_BYTES);
        }
        try (org.iq80.leveldb.WriteBatch changes = db.createWriteBatch()) {
            for (WriteBatch.Change change : batch.changes()) {
                if (change.value() == null) {
                    changes.delete(change.key());
                    reclaimer.onDeleted();
                } else {
                    changes.put(change.key(), change.value());
                }
            }
            if (sync && unsynced) {
                guard.syncLogFiles();
            }
            views.beforeWrite(batch);
            LevelDbFirstUse.write(db, changes, new WriteOptions().sync(sync));
            if (sync && !OperatingSystem.CURRENT.levelDbFlushesDrive()) {
                guard.syncLogFiles();
            }
            unsynced = !sync;
        } catch (IOException | RuntimeException e) {
            throw writeFailure(batch, e);
        } finally {
            views.afterWrite();
            if (isNative) {
                JniDBFactory.popMemoryPool();
            }
        }
        StoreException hidden = guard.failure();
        if (hidden != null) {
            failed = true;
            throw hidden;
        }
        try {
            // A manual compaction truncates the log file on its own thread.
            pageCache.afterWrite(bytes, reclaimer.isIdle());
        } catch (StoreException e) {
            failed = true;
            throw e;
        }
    }

    /**
     * Begins to move the write buffer to a table, after waiting for an earlier buffer. Throws as {@link #write} does.
     */
    public void flush() {
        requireUsable();
        guard.beforeWrite(0);
        requireSpace();
        try {
            // LevelDB does this for a null batch, as which its binding passes a closed one. A manual compaction would
            // wait for the table, and forever if that cannot be written.
            org.iq80.leveldb.WriteBatch closedBatch = db.createWriteBatch();
            closedBatch.close();
            LevelDbFirstUse.write(db, closedBatch, new WriteOptions());
            guard.onNewLogFile();
        } catch (IOException | RuntimeException e) {
            throw writeFailure(new WriteBatch(), e);
        }
    }

    /** Throws {@link DiskFullException} if every write would. */
    public void requireSpace() {
        space.require(0);
    }

    private StoreException writeFailure(WriteBatch batch, Exception e) {
        String reason = String.valueOf(e.getMessage());
        Matcher next = NEXT_LOG.matcher(reason);
        if (OsErrorAdvice.isShortage(reason) && next.find() && Files.notExists(directory.resolve(next.group(1)))) {
            // LevelDB wanted to begin a log file and has not written anything. Any other error concerns a file it has.
            return new ShortageException("LevelDB cannot begin a log file in " + directory, reason);
        }
        failed = true;
        if (reason.contains("Corruption: ")) {
            // A compaction has failed since the guard's check.
            return LevelDbOpener.failure("could not be compacted", directory, e);
        }
        return new StoreException(
                "a batch of " + batch.changes().size() + " changes could not be written to " + directory + " (" + reason
                        + "): close the store, " + OsErrorAdvice.remedy(reason) + ", and open it again",
                e);
    }

    @Override
    public void reclaimEntriesBefore(byte[] entryKey) {
        requireUsable();
        reclaimer.reclaimBefore(entryKey);
    }

    @Override
    public void reclaimSpace() {
        requireUsable();
        space.require(0);
        reclaimer.reclaimAll();
    }

    @Override
    public StoreException failure() {
        return guard.failure();
    }

    @Override
    public byte[] get(byte[] key) {
        requireUsable();
        try {
            // Entries are rarely read twice, and a host may have many databases open.
            return db.get(key, verified().fillCache(!KeyLayout.isEntryKey(key)));
        } catch (DBException e) {
            throw readFailure(e);
        }
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        requireUsable();
        scans++;
        try {
            new LevelDbScan(() -> db.iterator(verified().fillCache(false)), this::readFailure).run(from, to, visitor);
        } finally {
            scans--;
        }
    }

    /**
     * Verifies the index blocks of all tables, and has later snapshots verify those that their reads use.
     *
     * @param clock monotonic, in nanoseconds
     * @throws DamagedStoreException for the first that is damaged
     */
    public void verifyIndexes(LongSupplier clock) throws IOException {
        indexes = new LevelDbIndexes(directory, guard, clock);
    }

    /** Pins the present contents. May be called by any thread while the store is open. */
    public LevelDbSnapshot snapshot() {
        requireUsable();
        return new LevelDbSnapshot(db, views, indexes, e -> {
            StoreException failure = readFailure(e);
            if (failure instanceof DamagedStoreException) {
                LevelDbAudit.request(directory);
            }
            return failure;
        });
    }

    @Override
    public void close() {
        if (scans > 0) {
            // Freeing the database under an open iterator would crash the process.
            throw new IllegalStateException("the store in " + directory + " is closed from within a scan");
        }
        if (closed) {
            return;
        }
        closed = true;
        try {
            views.closeAll();
            reclaimer.close();
            db.close();
            guard.close();
        } catch (IOException | RuntimeException e) {
            throw new StoreException("the store in " + directory + " could not be closed", e);
        } finally {
            HELD.remove(held);
        }
    }

    private static ReadOptions verified() {
        return new ReadOptions().verifyChecksums(true);
    }

    private StoreException readFailure(Exception e) {
        return LevelDbOpener.failure("could not be read", directory, e);
    }

    private void requireUsable() {
        if (closed) {
            throw new StoreException("the store in " + directory + " is closed");
        }
        if (failed) {
            if (guard.failure() instanceof DamagedStoreException damage) {
                throw damage;
            }
            throw new StoreException(
                    "the store in " + directory + " is not used any more because a write failed: close it, look at the"
                            + " disk, and open it again");
        }
    }
}
