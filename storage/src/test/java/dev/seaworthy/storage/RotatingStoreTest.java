package dev.seaworthy.storage;

import static dev.seaworthy.storage.PackedStoreTest.pairs;
import static dev.seaworthy.storage.PackedStoreTest.randomBatch;
import static dev.seaworthy.storage.PackedStoreTest.randomKey;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.log.PackedStore;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.rotation.LevelDbSequence;
import dev.seaworthy.storage.rotation.RotatingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On real LevelDB. The simulator and the power failure tests interrupt rotations. */
@Timeout(120)
class RotatingStoreTest {
    private static final int VALUE_BYTES = 1000;

    @TempDir
    private Path home;

    private Path log;

    @BeforeEach
    void create() {
        log = home.resolve("log");
        LevelDbStore.create(log).close();
    }

    private RotatingStore open() {
        return new RotatingStore(new LevelDbSequence(log, LevelDbOptions.DEFAULT, LevelDbStore::open), VALUE_BYTES, 12);
    }

    /** Gives each entry a database, whose number is its index if the store was empty. */
    private static void append(OrderedStore store, int first, int end) {
        for (int index = first; index < end; index++) {
            store.write(new WriteBatch().put(KeyLayout.entryKey(index), new byte[VALUE_BYTES]), true);
        }
    }

    private static void deleteBefore(OrderedStore store, int end) {
        WriteBatch batch = new WriteBatch();
        IntStream.range(0, end).forEach(index -> batch.delete(KeyLayout.entryKey(index)));
        store.write(batch, true);
    }

    private List<Long> databases() {
        return List.copyOf(new LevelDbSequence(log, LevelDbOptions.DEFAULT, LevelDbStore::open).numbers());
    }

    @Tag("slow")
    @Test
    void holdsWhatAPlainStoreWouldAfterAnyBatchesAndRestarts() {
        Random random = new Random(1);
        OrderedStore plain = new MemoryStore(MemoryStore.emptyDisk());
        for (int opening = 0; opening < 20; opening++) {
            try (OrderedStore store = open()) {
                assertEquals(pairs(plain), pairs(store));
                for (int step = 0; step < 15; step++) {
                    WriteBatch batch = randomBatch(random);
                    plain.write(batch, true);
                    store.write(batch, true);
                    byte[] from = randomKey(random);
                    byte[] to = randomKey(random);
                    assertArrayEquals(plain.get(from), store.get(from));
                    assertEquals(pairs(plain, from, to), pairs(store, from, to));
                }
            }
        }
        assertTrue(databases().get(0) > 20, databases()::toString);
    }

    @Test
    void unneededDatabasesStayUntilTheNextRotationOrAFullDisk() throws IOException {
        try (OrderedStore store = open()) {
            append(store, 0, 3);
            Files.writeString(log.resolve("db-000001/000003.log.cut-7"), "evidence");
            deleteBefore(store, 2);
            assertEquals(List.of(0L, 1L, 2L, 3L), databases());

            store.reclaimSpace();
            assertEquals(List.of(2L, 4L), databases());
            assertEquals("evidence", Files.readString(log.resolve("db-000001.000003.log.cut-7")));
        }
    }

    @Test
    void ofManyUnneededDatabasesFourAreLeftToBeDeletedOneByOne() {
        try (OrderedStore store = open()) {
            append(store, 0, 8);
            deleteBefore(store, 7);
            deleteBefore(store, 0);
            assertEquals(List.of(1L, 2L, 3L, 4L, 7L, 9L), databases());

            for (int index = 8; index < 11; index++) {
                store.write(new WriteBatch().put(KeyLayout.entryKey(index), new byte[VALUE_BYTES / 8]), true);
            }
            assertEquals(List.of(3L, 4L, 7L, 9L), databases());

            store.reclaimSpace();
            assertEquals(List.of(7L, 9L, 10L), databases());
        }
    }

    @Test
    void olderDatabasesAreClosedAndReadWithoutWritingATable() throws IOException {
        try (OrderedStore store = open()) {
            append(store, 0, 3);
            // Only an open database has second names for its files.
            assertEquals(List.of("000003.log"), dataFiles(1));
            assertEquals(3, pairs(store).size());
        }
        try (OrderedStore store = open()) {
            assertEquals(3, pairs(store).size());
        }
        assertEquals(List.of("000003.log"), dataFiles(1));
    }

    private List<String> dataFiles(int database) throws IOException {
        try (Stream<Path> files = Files.list(log.resolve("db-00000" + database))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains(".log") || name.contains(".sst"))
                    .toList();
        }
    }

    @Test
    void databaseThatHasATableFromARestartReleasesItsWriteBufferToo() {
        try (OrderedStore store = open()) {
            store.write(new WriteBatch().put(KeyLayout.entryKey(0), new byte[1]), true);
        }
        try (OrderedStore store = open()) {
            append(store, 1, 4);
        }
        assertEquals(2, LevelDbStore.examine(log).tables());
    }

    @Test
    void entriesThatWereNeverDeletedOneByOneDoNotKeepTheirDatabase() {
        try (OrderedStore store = open()) {
            append(store, 0, 3);
            store.reclaimEntriesBefore(KeyLayout.entryKey(2));
            store.reclaimSpace();
            assertEquals(List.of(2L, 3L), databases());
        }
    }

    @Test
    void splitSingleDatabaseIsFreedInPartsAndKeepsItsPairs() {
        int entries = 3_000;
        List<String> before;
        try (OrderedStore single = new PackedStore(LevelDbStore.open(log))) {
            WriteBatch batch = new WriteBatch().put(KeyLayout.LOG_START, new byte[] {1});
            IntStream.range(0, entries).forEach(index -> batch.put(KeyLayout.entryKey(index), new byte[VALUE_BYTES]));
            single.write(batch, true);
            before = pairs(single);
        }
        try (RotatingStore store = open()) {
            store.splitFirstDatabase();
        }
        assertEquals(List.of(1L, 2L, 3L, 5L), databases());
        try (OrderedStore store = open()) {
            assertEquals(before, pairs(store));
            deleteBefore(store, entries - 1);
            store.reclaimSpace();
        }
        assertEquals(List.of(3L, 6L), databases());
    }

    @Test
    void splitNeedsNoSpaceForEntriesThatAreCopiedAlready() {
        try (RotatingStore store = open()) {
            WriteBatch batch = new WriteBatch();
            IntStream.range(0, 4).forEach(index -> batch.put(KeyLayout.entryKey(index), new byte[VALUE_BYTES]));
            store.write(batch, true);
            assertEquals(4, store.firstDatabaseBytes() / VALUE_BYTES);

            append(store, 0, 3);
            assertEquals(1, store.firstDatabaseBytes() / VALUE_BYTES);
        }
    }

    @Test
    void databasesOfAVeryLongLogGrow() {
        try (OrderedStore store = open()) {
            append(store, 0, 24);
        }
        assertEquals(20, databases().size());
    }

    @Test
    void missingDatabaseIsRefusedUntilItIsBack() throws IOException {
        try (OrderedStore store = open()) {
            append(store, 0, 3);
        }
        Files.move(log.resolve("db-000001"), home.resolve("moved"));
        assertTrue(assertThrows(AmnesiaException.class, this::open).getMessage().contains("database 1 of the log"));

        Files.move(home.resolve("moved"), log.resolve("db-000001"));
        try (OrderedStore store = open()) {
            assertEquals(3, pairs(store).size());
        }
    }

    @Test
    void formatOfTheRangesDoesNotChange() {
        try (OrderedStore store = open()) {
            append(store, 5, 7);
        }
        try (OrderedStore newest = LevelDbStore.open(log.resolve("db-000001"))) {
            assertEquals(
                    List.of("ff52=010000000000000005000000000000000600000000000000003041ae58"),
                    pairs(newest, KeyLayout.AFTER_ALL, new byte[] {-1, -1}));
        }
    }
}
