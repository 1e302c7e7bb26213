package dev.seaworthy.storage.leveldb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Folders;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("deprecation")
class LevelDbIndexesTest {
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(1 << 20, 1 << 10, 0);
    private static final byte[] VALUE = new byte[200];

    @TempDir
    Path directory;

    private LevelDbStore store;
    private long nowNanos;

    /** Each opening writes a table. */
    @BeforeEach
    void createTwoTables() throws IOException {
        store = LevelDbStore.create(directory, OPTIONS);
        for (String prefix : List.of("apple", "pear")) {
            write(prefix);
            store.close();
            store = LevelDbStore.open(directory, OPTIONS);
        }
        store.verifyIndexes(() -> nowNanos);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void damageWhileTheStoreIsOpenFailsOnlyTheReadsThatItAffects() throws IOException {
        try (LevelDbSnapshot view = store.snapshot()) {
            assertArrayEquals(VALUE, view.get(bytes("apple199")));
            damageIndex("apple");
            assertNull(store.get(bytes("apple199")), "LevelDB does not notice the damage");

            assertThrows(DamagedStoreException.class, () -> view.get(bytes("apple199")));
            assertThrows(DamagedStoreException.class, () -> view.page(bytes("a"), bytes("z"), false, 1));
            assertThrows(DamagedStoreException.class, () -> view.page(bytes("a"), bytes("pear100"), true, 1));
            assertArrayEquals(VALUE, view.get(bytes("pear199")));
        }
    }

    @Test
    void tableThatWasWrittenLaterIsVerifiedToo() throws IOException {
        flush("quince");
        damageIndex("quince");
        try (LevelDbSnapshot view = store.snapshot()) {
            assertThrows(DamagedStoreException.class, () -> view.get(bytes("quince199")));
        }
    }

    @Test
    void compactionOfATableWithADamagedIndexFailsTheStore() throws IOException {
        Path table = tableOf("apple");
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            // With no restart points, the index appears empty. Their number precedes the trailer and the footer.
            file.seek(file.length() - 48 - 5 - Integer.BYTES);
            file.writeInt(0);
        }
        nowNanos += LevelDbIndexes.TRUSTED_NANOS;

        assertThrows(DamagedStoreException.class, () -> {
            for (int i = 0; i < 10_000; i++) {
                store.write(new WriteBatch().put(bytes("apple"), VALUE).put(bytes("pear"), VALUE), false);
                store.flush();
            }
        });
        // If the damage was found after a write and not before it, the store also refuses views.
        assertThrows(DamagedStoreException.class, () -> {
            try (LevelDbSnapshot view = store.snapshot()) {
                view.get(bytes("apple150"));
            }
        });
    }

    private void write(String prefix) {
        WriteBatch batch = new WriteBatch();
        for (int i = 100; i < 200; i++) {
            batch.put(bytes(prefix + i), VALUE);
        }
        store.write(batch, false);
    }

    /** The second flush waits for the table of the first. */
    private void flush(String prefix) {
        write(prefix);
        store.flush();
        store.flush();
    }

    /** Makes the last key in the index that has the prefix larger than the keys after it. */
    private void damageIndex(String prefix) throws IOException {
        Path table = tableOf(prefix);
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            file.seek(Files.readString(table, ISO_8859_1).lastIndexOf(prefix));
            file.write('z');
        }
        nowNanos += LevelDbIndexes.TRUSTED_NANOS;
    }

    private Path tableOf(String prefix) throws IOException {
        for (Path file : Folders.list(directory)) {
            if (file.toString().endsWith(".sst")
                    && Files.readString(file, ISO_8859_1).contains(prefix)) {
                return file;
            }
        }
        throw new AssertionError("no table has " + prefix);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
