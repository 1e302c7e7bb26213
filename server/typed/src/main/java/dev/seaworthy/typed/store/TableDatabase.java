package dev.seaworthy.typed.store;

import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.leveldb.LevelDbAudit;
import dev.seaworthy.storage.leveldb.LevelDbProvider;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The LevelDB database of one replica. For one thread at a time, except {@link #snapshot}, {@link #scrub} and
 * {@link #flush}.
 */
public final class TableDatabase {
    /** With these, writes need less free space than the log keeps in reserve. */
    public static final LevelDbOptions OPTIONS = new LevelDbOptions(4 << 20, 4 << 10, 0);

    static final String FOLDER = "tables";
    private static final int IMPORT_BATCH_BYTES = 1 << 20;

    /** An audit of more takes over a second, so the log explains the delay. */
    private static final long SILENT_AUDIT_BYTES_MAX = 200 << 20;

    /** A page also ends after a megabyte. */
    private static final int SCRUBBED_ROWS_MAX = 16_384;

    /** Written only with this object's lock. */
    private final LevelDbStore store;

    private final WriteBufferBudget budget;
    private WriteBatch batch = new WriteBatch();
    private long batchBytes;

    /** What the audit has found; null if nothing, or if none was due. */
    private DamagedStoreException damage;

    private TableDatabase(Path folder, WriteBufferBudget budget) {
        // A power failure can leave gaps after the last sync. The engine applies the commands after a cut again, and
        // refuses a database that ends before its log begins.
        store = LevelDbStore.openCutting(folder, OPTIONS, () -> auditIfDue(folder));
        this.budget = budget;
    }

    /** Leaves the rows that LevelDB might misread in the batch, to be written again. */
    private void auditIfDue(Path folder) {
        if (!LevelDbAudit.isDue(folder)) {
            return;
        }
        if (DiskSpace.bytesBelow(folder) > SILENT_AUDIT_BYTES_MAX) {
            System.getLogger(TableDatabase.class.getName())
                    .log(System.Logger.Level.INFO, "verifying all rows in " + folder);
        }
        try {
            StateVerifier verifier = new StateVerifier();
            batch = LevelDbAudit.run(folder, verifier);
            // An import verifies its result itself.
            if (Checkpoints.filesIn(folder.getParent()).isEmpty()) {
                verifier.requireComplete(folder);
            }
        } catch (DamagedStoreException e) {
            damage = e;
        } catch (IOException e) {
            throw new StoreException("the tables in " + folder + " could not be read", e);
        }
    }

    /**
     * Opens a directory that is empty, has a database, or has a checkpoint. Reads the whole database if an earlier
     * release or another program has opened it last, or if a read has met damage.
     */
    public static TableDatabase open(Path directory, WriteBufferBudget budget) throws IOException {
        Path folder = directory.resolve(FOLDER);
        if (Files.notExists(folder) || Directories.isEmpty(folder)) {
            create(folder);
        }
        TableDatabase database = new TableDatabase(folder, budget);
        try {
            if (!database.batch.changes().isEmpty()) {
                database.sync();
            }
            if (database.damage == null) {
                LevelDbAudit.onPassed(folder);
            }
            // A simulated LevelDB verifies its indexes itself, and must not depend on the time.
            database.store.verifyIndexes(
                    folder.getFileSystem() instanceof LevelDbProvider ? () -> 0 : System::nanoTime);
            Checkpoints.importInto(database, directory);
            return database;
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private static void create(Path folder) throws IOException {
        Path unfinished = folder.resolveSibling(FOLDER + ".new");
        Directories.delete(unfinished);
        Directories.delete(folder);
        List<Path> checkpoint = Checkpoints.filesIn(folder.getParent());
        for (Path file : Folders.list(folder.getParent())) {
            if (!checkpoint.contains(file) && !file.endsWith(Layout.NATIVE)) {
                throw new IncompatibleStateException(
                        file + " does not belong to a typed service: start the state machine that has written it,"
                                + " or move the file away");
            }
        }
        try (LevelDbStore store = LevelDbStore.create(unfinished, OPTIONS)) {
            store.write(
                    new WriteBatch().put(State.HEADER_KEY, State.EMPTY.header()).put(PairStream.LAST_KEY, new byte[1]),
                    true);
        }
        Directories.rename(unfinished, folder);
    }

    /** The damage that was found while the database was opened. It can be used nevertheless. */
    public Optional<DamagedStoreException> damage() {
        return Optional.ofNullable(damage);
    }

    /** The key of one of the engine's records. */
    public static byte[] recordKey(int slot) {
        return new byte[] {0, 1, (byte) (slot >> Byte.SIZE), (byte) slot};
    }

    /** The next pair that is none of those records; null at the end. */
    static Map.Entry<byte[], byte[]> nextExceptRecords(RowCursor pairs) {
        Map.Entry<byte[], byte[]> pair = pairs.next();
        while (pair != null && pair.getKey()[0] == 0 && pair.getKey()[1] == 1) {
            pair = pairs.next();
        }
        return pair;
    }

    /** Fills an empty database from the snapshot of a state in memory, and verifies that. */
    public void importSnapshot(InputStream snapshot) throws IOException {
        StateVerifier verifier = new StateVerifier();
        PairStream.read(snapshot, verifier.andThen(this::put));
        verifier.requireComplete();
        write(false);
    }

    /** Stores the changes of a state without a record. A replica could not resume from that, so it is for tools. */
    public void store(State state) {
        state.rows().changes().forEach(it -> add(it.key(), it.value()));
        add(State.HEADER_KEY, state.header());
        write(false);
    }

    /** Stores the changes of a state and a record, atomically. */
    public void commit(State state, int slot, byte[] record) {
        state.rows().changes().forEach(it -> add(it.key(), it.value()));
        add(State.HEADER_KEY, state.header());
        add(recordKey(slot), record);
        write(false);
    }

    /** Stores a pair, at the latest in the next {@link #sync}. */
    void put(byte[] key, byte[] value) {
        add(key, value);
        if (batchBytes >= IMPORT_BATCH_BYTES) {
            write(false);
        }
    }

    public void sync() {
        write(true);
    }

    private void add(byte[] key, byte[] value) {
        batch = value.length == 0 ? batch.delete(key) : batch.put(key, value);
        batchBytes += (long) key.length + value.length + Rows.OVERHEAD_BYTES;
    }

    private void write(boolean sync) {
        synchronized (this) {
            store.write(batch, sync);
        }
        // Without the lock, because this may flush another database.
        budget.onWritten(this, batchBytes);
        batch = new WriteBatch();
        batchBytes = 0;
    }

    /** Frees the write buffer. */
    synchronized void flush() {
        try {
            store.flush();
        } catch (StoreException ofAnotherReplica) {
            // The database is closed, or its own next write reports the failure.
        }
    }

    /** Reads a page from a key on, and returns the key after it; empty at the end. Begins with an empty key. */
    public Optional<byte[]> scrub(byte[] from) {
        try (LevelDbSnapshot view = snapshot()) {
            byte[] first = from.length == 0 ? State.HEADER_KEY : from;
            return Optional.ofNullable(view.page(first, Rows.successor(PairStream.LAST_KEY), false, SCRUBBED_ROWS_MAX)
                    .rest());
        }
    }

    public LevelDbSnapshot snapshot() {
        return store.snapshot();
    }

    public synchronized void close() {
        budget.release(this);
        store.close();
    }
}
