package dev.seaworthy.typed.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.leveldb.LevelDbOpener;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Snapshot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens databases that were written with an open snapshot of LevelDB, as release 0.6.0 did. */
@Tag("slow")
class MisplacedRowsTest {
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(4 << 20, 1 << 10, 0);
    private static final byte[] NEIGHBOR = bytes("a");
    private static final byte[] BEYOND = bytes("m");

    /** It leaves less than a block of a table's 2 MiB. */
    private static final byte[] FILLER = new byte[(2 << 20) - 500];

    /** It fills a block even without a value. */
    private static final byte[] KEY = bytes("k".repeat(1_100));

    private static final byte[] OLD = bytes("old");
    private static final byte[] NEW = bytes("new");

    @TempDir
    Path home;

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(ISO_8859_1);
    }

    private Path tables() {
        return home.resolve(TableDatabase.FOLDER);
    }

    private static void flush(DB db) {
        db.compactRange(bytes("z"), bytes("z"));
    }

    /** Leaves the newer version at the end of one table of level 1, and the older one in the next. */
    private DB split(byte[] newer) throws IOException {
        DB db = LevelDbOpener.open(Files.createDirectory(tables()), OPTIONS, true);
        // With two tables in level 2, a compaction of the first table above them does not add the second.
        db.put(NEIGHBOR, OLD);
        flush(db);
        db.put(BEYOND, OLD);
        flush(db);
        db.put(NEIGHBOR, OLD);
        db.delete(BEYOND);
        db.put(KEY, OLD);
        flush(db);
        try (Snapshot _ = db.getSnapshot()) {
            db.put(NEIGHBOR, FILLER);
            if (newer == null) {
                db.delete(KEY);
            } else {
                db.put(KEY, newer);
            }
            db.compactRange(KEY, KEY);
        }
        return db;
    }

    private static void moveNewerVersionDown(DB db) {
        db.compactRange(NEIGHBOR, NEIGHBOR);
    }

    /** A table with both of these keys would merge all others, and so repair them by chance. */
    private static void commit(DB db, byte[] value) {
        Rows rows = Rows.EMPTY.with(NEIGHBOR, null, FILLER).with(KEY, null, value);
        db.put(State.HEADER_KEY, State.EMPTY.with(rows).header());
        flush(db);
        db.put(PairStream.LAST_KEY, new byte[1]);
        flush(db);
    }

    /** Opens the database, and returns the damage that it reports. */
    private Optional<DamagedStoreException> assertOpensWith(byte[] value) throws IOException {
        TableDatabase database = TableDatabase.open(home, new WriteBufferBudget(16 << 20));
        try (LevelDbSnapshot view = database.snapshot()) {
            assertArrayEquals(value, view.get(KEY));
            return database.damage();
        } finally {
            database.close();
        }
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "new")
    void splitRowSurvivesLaterCompactions(String newer) throws IOException {
        try (DB db = split(bytes(newer))) {
            assertEquals("2", db.getProperty("leveldb.num-files-at-level1"));
            commit(db, bytes(newer));
        }

        assertEquals(Optional.empty(), assertOpensWith(bytes(newer)));

        try (DB db = LevelDbOpener.open(tables(), OPTIONS, false)) {
            moveNewerVersionDown(db);
            assertArrayEquals(bytes(newer), db.get(KEY));
            db.compactRange(State.HEADER_KEY, PairStream.LAST_KEY);
            assertArrayEquals(bytes(newer), db.get(KEY));
        }
    }

    @Test
    void rowThatAnOlderVersionHidesIsReadAgain() throws IOException {
        try (DB db = split(NEW)) {
            moveNewerVersionDown(db);
            assertArrayEquals(OLD, db.get(KEY));
            commit(db, NEW);
        }

        assertEquals(Optional.empty(), assertOpensWith(NEW));
    }

    @Test
    void repairDoesNotUndoALaterWrite() throws IOException {
        try (DB db = split(NEW)) {
            moveNewerVersionDown(db);
            commit(db, null);
            db.delete(KEY);
        }

        assertEquals(Optional.empty(), assertOpensWith(null));
    }

    @Test
    void deletedRowThatHasComeBackIsDamageAtEveryOpening() throws IOException {
        try (DB db = split(null)) {
            moveNewerVersionDown(db);
            commit(db, null);
        }

        assertThrows(DamagedStoreException.class, () -> DatabaseVerifier.verify(home, bytes -> {}));
        assertTrue(assertOpensWith(OLD).isPresent());
        assertTrue(assertOpensWith(OLD).isPresent());
    }

    @Test
    void writeOnTopOfAnOldRowIsDamage() throws IOException {
        try (DB db = split(NEW)) {
            moveNewerVersionDown(db);
            Rows rows = Rows.EMPTY.with(NEIGHBOR, null, FILLER).with(KEY, null, NEW);
            byte[] derived = bytes("derived");
            db.put(
                    State.HEADER_KEY,
                    State.EMPTY.with(rows.with(KEY, db.get(KEY), derived)).header());
            db.put(KEY, derived);
        }

        assertTrue(assertOpensWith(bytes("derived")).isPresent());
    }

    @Test
    void databaseIsReadAgainOnlyAfterAnotherProgramHasOpenedIt() throws IOException {
        damageFillerAfterAnAudit();
        assertEquals(Optional.empty(), assertOpensWith(NEW));

        LevelDbOpener.open(tables(), OPTIONS, false).close();
        assertTrue(assertOpensWith(NEW).isPresent());
    }

    @Test
    void damageThatAReadHasMetIsKnownAfterARestart() throws IOException {
        damageFillerAfterAnAudit();
        TableDatabase database = TableDatabase.open(home, new WriteBufferBudget(16 << 20));
        assertThrows(DamagedStoreException.class, () -> database.snapshot().get(NEIGHBOR));
        database.close();

        assertTrue(assertOpensWith(NEW).isPresent());
    }

    private void damageFillerAfterAnAudit() throws IOException {
        try (DB db = split(NEW)) {
            commit(db, NEW);
        }
        assertEquals(Optional.empty(), assertOpensWith(NEW));
        Path table = Directories.files(tables(), it -> it.toString().endsWith(".sst")).stream()
                .map(tables()::resolve)
                .max(Comparator.comparingLong(it -> it.toFile().length()))
                .orElseThrow();
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            file.seek(1 << 20);
            file.write(1);
        }
    }
}
