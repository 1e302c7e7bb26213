package dev.seaworthy.sim.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.sim.scenario.StoreSpec;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.leveldb.LevelDbLogFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives real LevelDB and its model the same batches and the same damage. */
@SuppressWarnings("deprecation") // the store is internal to its module
class LevelDbModelTest {
    private static final int KEYS = 40;
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(1 << 20, 1_000, 0);

    private final SimDisk disk = SimDisk.withImmediateSyncs();

    @TempDir
    Path directory;

    @BeforeEach
    void writeOneBatchPerKey() {
        disk.files().configure(new StoreSpec(OPTIONS.blockBytes(), OPTIONS.writeBufferBytes()));
        try (OrderedStore real = LevelDbStore.create(directory.resolve("log"), OPTIONS);
                OrderedStore model = disk.open()) {
            DurableLogStore.init(SimDisk.withImmediateSyncs().open(), disk.slots(), Configuration.NONE);
            for (int i = 0; i < KEYS; i++) {
                WriteBatch batch = new WriteBatch().put(key(i), value(i).getBytes(StandardCharsets.ISO_8859_1));
                real.write(batch, true);
                model.write(batch, true);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 17, KEYS - 1})
    void wrongBitInTheLogFileTakesItsBatchAndAllLaterOnes(int damaged) throws IOException {
        flip("*.log", damaged);
        disk.files().cutLogFile(KEYS - damaged, true);
        SimStore model = disk.open();
        LevelDbLogFiles files = LevelDbLogFiles.open(directory.resolve("log"), disk.slots(), OPTIONS);
        try (OrderedStore real = files.store()) {
            assertEquals(files.verdict().word(), model.verdict().word());
            assertEquals(gets(real), gets(model));
            assertEquals("v".repeat(damaged) + "-".repeat(KEYS - damaged), gets(model));
        }
    }

    @Test
    void wrongBitInATableTakesItsBlockEvenAfterTheKeysAreDeleted() throws IOException {
        try (OrderedStore real = damageBlock()) {
            for (OrderedStore store : List.of(real, disk.open())) {
                assertEquals("v".repeat(16) + "!!!!" + "v".repeat(20), gets(store));
                store.write(
                        new WriteBatch()
                                .put(key(16), key(0))
                                .delete(key(17))
                                .delete(key(18))
                                .delete(key(19)),
                        true);
                assertEquals("v".repeat(17) + "---" + "v".repeat(20), gets(store));
                assertEquals(12, scan(store, 0, 12));
                assertEquals(20, scan(store, 20, KEYS));
                assertThrows(DamagedStoreException.class, () -> scan(store, 10, 18));
                assertThrows(DamagedStoreException.class, () -> scan(store, 19, 30));
            }
        }
    }

    @Test
    void scanFailsIfOnlyDeletedKeysLieBetweenItsEndAndTheBlock() throws IOException {
        try (OrderedStore real = damageBlock()) {
            for (OrderedStore store : List.of(real, disk.open())) {
                assertEquals(5, scan(store, 10, 15));
                store.write(new WriteBatch().delete(key(14)).delete(key(15)), true);
                assertEquals(3, scan(store, 10, 13));
                List<byte[]> visited = new ArrayList<>();
                assertThrows(
                        DamagedStoreException.class,
                        () -> store.scan(key(10), key(14), (key, value) -> visited.add(key)));
                assertEquals(4, visited.size());
            }
        }
    }

    @Tag("slow")
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void compactionMeetsTheBlockAndFailsAllWrites() throws IOException {
        try (OrderedStore real = damageBlock()) {
            for (OrderedStore store : List.of(real, disk.open())) {
                WriteBatch batch = new WriteBatch().delete(key(0));
                store.write(batch, true);
                store.reclaimSpace();
                while (store.failure() == null) {
                    Thread.onSpinWait();
                }
                String message = assertThrows(DamagedStoreException.class, () -> store.write(batch, true))
                        .getMessage();
                assertTrue(message.contains(LevelDbModel.BLOCK_DAMAGE), message);
            }
        }
    }

    /** A block has four pairs. */
    private OrderedStore damageBlock() throws IOException {
        LevelDbStore.open(directory.resolve("log"), OPTIONS).close();
        flip("*.sst", 18);
        disk.files().damageBlock(key(16), 4);
        return LevelDbStore.open(directory.resolve("log"), OPTIONS);
    }

    private void flip(String glob, int key) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.resolve("log"), glob)) {
            Path file = files.iterator().next();
            byte[] bytes = Files.readAllBytes(file);
            bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(value(key))] ^= 1;
            Files.write(file, bytes);
        }
    }

    /** For each key, whether it has a value, has none, or cannot be read. */
    private static String gets(OrderedStore store) {
        StringBuilder results = new StringBuilder();
        for (int i = 0; i < KEYS; i++) {
            try {
                results.append(store.get(key(i)) == null ? '-' : 'v');
            } catch (DamagedStoreException e) {
                results.append('!');
            }
        }
        return results.toString();
    }

    private static int scan(OrderedStore store, int from, int to) {
        List<byte[]> keys = new ArrayList<>();
        store.scan(key(from), key(to), (key, value) -> keys.add(key));
        return keys.size();
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) number};
    }

    private static String value(int number) {
        return "value " + number + ".".repeat(270);
    }
}
