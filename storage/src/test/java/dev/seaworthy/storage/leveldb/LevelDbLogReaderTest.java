package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reader against the real LevelDB, which wrote the file. */
class LevelDbLogReaderTest {
    private static final int INDEXES = 60;

    private final Random random = new Random(1);

    @TempDir
    private Path home;

    private WriteBatch put(WriteBatch batch, int index, int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return batch.put(KeyLayout.entryKey(index), value);
    }

    private static List<String> entries(OrderedStore store, int first, int end) {
        List<String> entries = new ArrayList<>();
        store.scan(
                KeyLayout.entryKey(first),
                KeyLayout.entryKey(end),
                (key, value) -> entries.add(KeyLayout.indexOf(key) + ":" + Arrays.hashCode(value)));
        return entries;
    }

    private LevelDbLogReader reader(String name) throws IOException {
        return LevelDbLogReader.of(home.resolve(name)).orElseThrow();
    }

    @Test
    void readsWhatLevelDbDoesAfterPutsAndDeletions() throws IOException {
        try (LevelDbStore store = LevelDbStore.create(home.resolve("db"))) {
            for (int batches = 0; batches < 100; batches++) {
                WriteBatch batch = new WriteBatch().put(KeyLayout.LOG_START, new byte[3]);
                for (int puts = random.nextInt(4); puts > 0; puts--) {
                    put(batch, random.nextInt(INDEXES), random.nextInt(1 << random.nextInt(18)));
                }
                store.write(batch.delete(KeyLayout.entryKey(random.nextInt(INDEXES))), false);
            }
            LevelDbLogReader reader = reader("db");
            for (int index = 0; index < INDEXES; index++) {
                assertArrayEquals(store.get(KeyLayout.entryKey(index)), reader.get(KeyLayout.entryKey(index)));
                assertEquals(entries(store, index, index + 9), entries(reader, index, index + 9));
            }
        }
    }

    @Test
    void valuesAndBatchesMayBeginAtAnyPlaceNearTheEndOfABlock() throws IOException {
        for (int shortBy = 20; shortBy < 80; shortBy++) {
            try (LevelDbStore store = LevelDbStore.create(home.resolve("db" + shortBy))) {
                store.write(put(new WriteBatch(), 0, LevelDbLogScan.BLOCK_BYTES - shortBy), false);
                store.write(put(put(new WriteBatch(), 1, 2 * LevelDbLogScan.BLOCK_BYTES - 64), 2, 40), false);
                assertEquals(entries(store, 0, 3), entries(reader("db" + shortBy), 0, 3));
            }
        }
    }

    @Test
    void damagedBatchIsLeftOutOrReportedIfItWasIndexedBefore() throws IOException {
        Path log = writeTwoBatches();
        LevelDbLogReader indexed = reader("db");
        assertTrue(indexed.isFirstLog());

        byte[] content = Files.readAllBytes(log);
        content[100] ^= 1;
        Files.write(log, content);

        assertThrows(DamagedStoreException.class, () -> indexed.get(KeyLayout.entryKey(0)));
        assertEquals(entries(indexed, 1, 2), entries(reader("db"), 0, 2));
    }

    @Test
    void verificationFindsAMissingBatchBetweenSoundOnes() throws IOException {
        try (LevelDbStore store = LevelDbStore.create(home.resolve("db"))) {
            for (int index = 0; index < 3; index++) {
                store.write(put(new WriteBatch(), index, 200), true);
            }
        }
        reader("db").verify();

        Path log = home.resolve("db/000003.log");
        byte[] content = Files.readAllBytes(log);
        int batchBytes =
                (int) LevelDbLogScan.of(content, (offset, data) -> null).soundBytes() / 3;
        System.arraycopy(content, 2 * batchBytes, content, batchBytes, batchBytes);
        Files.write(log, content);

        assertEquals(
                batchBytes,
                assertThrows(DamagedStoreException.class, reader("db")::verify).offset());
    }

    @Test
    void recordWithinAValueIsNotReadAfterDamage() throws IOException {
        byte[] records = Arrays.copyOf(Files.readAllBytes(writeTwoBatches()), 1_000);
        try (LevelDbStore store = LevelDbStore.create(home.resolve("outer"))) {
            store.write(new WriteBatch().put(KeyLayout.entryKey(2), records), true);
        }
        Path log = home.resolve("outer/000003.log");
        byte[] content = Files.readAllBytes(log);
        content[0] ^= 1;
        Files.write(log, content);

        assertEquals(List.of(), entries(reader("outer"), 0, 3));
    }

    @Test
    void fileThatFollowsALostTableIsNotTheFirstLog() throws IOException {
        writeTwoBatches();
        try (LevelDbStore store = LevelDbStore.open(home.resolve("db"))) {
            store.write(put(new WriteBatch(), 2, 1), true);
        }
        assertTrue(LevelDbLogReader.of(home.resolve("db")).isEmpty());

        Files.delete(home.resolve("db/000005.sst"));
        assertFalse(reader("db").isFirstLog());
    }

    private Path writeTwoBatches() {
        try (LevelDbStore store = LevelDbStore.create(home.resolve("db"))) {
            store.write(put(new WriteBatch(), 0, 200), true);
            store.write(put(new WriteBatch(), 1, 200), true);
        }
        return home.resolve("db/000003.log");
    }
}
