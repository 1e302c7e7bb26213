package dev.seaworthy.storage.leveldb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelDbSnapshotTest {
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(1 << 20, 1 << 10, 0);
    private static final byte[] FIRST = bytes("a");
    private static final byte[] LAST = bytes("z");
    private static final int KEYS = 300;

    @TempDir
    Path directory;

    private LevelDbStore store;

    @BeforeEach
    void create() {
        store = LevelDbStore.create(directory, OPTIONS);
        store.write(new WriteBatch().put(LAST, LAST), false);
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** Keys have versions and deletions in memory and in several tables, both older and newer than the snapshot. */
    @Test
    void descendingPagesHaveThePairsOfAscendingOnes() {
        Random random = new Random(1);
        for (int round = 0; round < 8; round++) {
            change(random);
            try (LevelDbSnapshot view = store.snapshot()) {
                change(random);
                if (round % 3 != 0) {
                    store.flush();
                    change(random);
                }
                List<String> ascending =
                        texts(view.page(FIRST, bytes("zz"), false, KEYS + 1).pairs());
                for (int number = 0; number <= KEYS; number++) {
                    String bound = key(number);
                    List<String> expected = new ArrayList<>(ascending);
                    expected.removeIf(pair -> pair.compareTo(bound) >= 0);
                    Collections.reverse(expected);
                    int count = number % 10 == 0 ? KEYS : 1 + random.nextInt(4);
                    assertEquals(
                            expected.subList(0, Math.min(count, expected.size())),
                            texts(before(view, bytes(bound), count)),
                            "below " + bound + " in round " + round);
                }
            }
        }
    }

    @Test
    void stepsWithoutTheNativeIteratorReachTheSamePairs() throws IOException {
        Random random = new Random(2);
        for (int round = 0; round < 3; round++) {
            change(random);
            store.flush();
        }
        store.close();
        try (DB db = LevelDbFirstUse.open(directory.toFile(), new Options());
                DBIterator pairs = db.iterator()) {
            DBIterator foreign = (DBIterator) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {DBIterator.class},
                    (proxy, method, arguments) -> method.invoke(pairs, arguments));
            List<String> expected = allBelowLast(pairs);
            assertFalse(expected.isEmpty());
            assertEquals(expected, allBelowLast(foreign));
        }
    }

    private static List<String> allBelowLast(DBIterator pairs) {
        pairs.seek(LAST);
        return texts(Stream.generate(() -> LevelDbCursor.previous(pairs))
                .takeWhile(Objects::nonNull)
                .toList());
    }

    /** Writes or deletes runs of neighboring keys. */
    private void change(Random random) {
        WriteBatch batch = new WriteBatch();
        for (int run = 0; run < 20; run++) {
            boolean deletes = random.nextInt(3) == 0;
            for (int i = random.nextInt(25), number = random.nextInt(KEYS); i >= 0; i--, number++) {
                byte[] key = bytes(key(number % KEYS));
                if (deletes) {
                    batch.delete(key);
                } else {
                    batch.put(key, bytes(Integer.toString(random.nextInt()).repeat(random.nextInt(20))));
                }
            }
        }
        store.write(batch, false);
    }

    @Test
    void descendingPageEndsAfterAMegabyte() {
        for (int number = 0; number < 3; number++) {
            store.write(new WriteBatch().put(bytes(key(number)), new byte[600_000]), false);
        }
        try (LevelDbSnapshot view = store.snapshot()) {
            assertEquals(2, before(view, LAST, 10).size());
            assertEquals(1, before(view, bytes(key(1)), 10).size());
        }
    }

    @Test
    void nothingIsBelowTheFirstKeyAndAReadFromBeyondTheLastOneFails() {
        try (LevelDbSnapshot view = store.snapshot()) {
            assertEquals(List.of(), before(view, LAST, 1));
            assertThrows(StoreException.class, () -> before(view, bytes("zz"), 1));
        }
    }

    @Test
    void descendingPageThatReachesADamagedBlockFails() throws IOException {
        writeAllAndDamageKey100();
        try (LevelDbSnapshot view = store.snapshot()) {
            assertEquals(150, before(view, LAST, 150).size());
            assertThrows(DamagedStoreException.class, () -> before(view, LAST, 200));
        }
    }

    /** A step over the deleted keys would reach the damaged block. */
    @Test
    void pageTakesNoStepThatItDoesNotNeed() throws IOException {
        writeAllAndDamageKey100();
        WriteBatch deletions = new WriteBatch();
        IntStream.range(50, 150).forEach(number -> deletions.delete(bytes(key(number))));
        store.write(deletions, false);
        byte[] below = bytes(key(49));
        byte[] above = bytes(key(150));

        try (LevelDbSnapshot view = store.snapshot()) {
            assertThrows(DamagedStoreException.class, () -> view.page(below, LAST, false, 2));
            assertArrayEquals(
                    bytes(key(49) + "\0"), view.page(below, LAST, false, 1).rest());
            assertLastPage(49, view.page(FIRST, below, false, KEYS));
            assertLastPage(50, view.page(FIRST, bytes(key(49) + "\0"), false, KEYS));
            assertLastPage(149, view.page(bytes(key(151)), LAST, true, KEYS));
            assertLastPage(0, view.page(bytes(key(100)), bytes(key(100)), false, KEYS));
            assertLastPage(0, view.page(above, bytes(key(100)), true, KEYS));
        }
    }

    /** A seek for the deleted key would step into the damaged block. */
    @Test
    void oldViewDoesNotSeekForAKeyThatIsUnchanged() throws IOException {
        writeAllAndDamageKey100();
        WriteBatch deletions = new WriteBatch();
        IntStream.range(50, 150).forEach(number -> deletions.delete(bytes(key(number))));
        store.write(deletions, false);

        try (LevelDbSnapshot view = store.snapshot()) {
            byte[] before = view.get(bytes(key(200)));
            store.write(new WriteBatch().delete(bytes(key(200))), false);
            assertNull(view.get(bytes(key(50))));
            assertArrayEquals(before, view.get(bytes(key(200))));
        }
    }

    @Test
    void viewThatOutlivesTheRecordOfWrittenKeysKeepsItsValues() {
        store.write(new WriteBatch().put(FIRST, FIRST), false);
        try (LevelDbSnapshot view = store.snapshot()) {
            WriteBatch batch = new WriteBatch().delete(FIRST);
            IntStream.range(0, LevelDbViews.WRITTEN_KEYS_MAX + 9)
                    .forEach(number -> batch.put(bytes(key(number)), LAST));
            store.write(batch, false);

            assertNull(view.get(bytes(key(0))));
            assertNull(view.get(bytes(key(1))));
            assertArrayEquals(FIRST, view.get(FIRST));
            assertArrayEquals(LAST, view.get(LAST));
        }
    }

    @Test
    void viewsThatAreOpenedDuringWritesSeeWholeBatches() {
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int number = 0; number < 2_000; number++) {
                byte[] value = bytes(key(number));
                store.write(new WriteBatch().put(FIRST, value).put(bytes("b"), value), false);
            }
        });
        while (!writer.isDone()) {
            try (LevelDbSnapshot view = store.snapshot()) {
                byte[] first = view.get(FIRST);
                assertArrayEquals(first, view.get(bytes("b")));
                view.page(FIRST, LAST, false, 2).pairs().forEach(it -> assertArrayEquals(first, it.getValue()));
            }
        }
        writer.join();
    }

    @Test
    void closingTheStoreClosesItsViews() {
        LevelDbSnapshot view = store.snapshot();
        store.write(new WriteBatch().put(FIRST, FIRST), false);
        store.close();
        assertThrows(IllegalStateException.class, () -> view.get(FIRST));
    }

    private static void assertLastPage(int pairs, LevelDbSnapshot.Page page) {
        assertEquals(pairs, page.pairs().size());
        assertNull(page.rest());
    }

    private void writeAllAndDamageKey100() throws IOException {
        WriteBatch batch = new WriteBatch();
        for (int number = 0; number < KEYS; number++) {
            batch.put(bytes(key(number)), bytes(("value" + number + ".").repeat(10)));
        }
        store.write(batch, false);
        store.close();
        store = LevelDbStore.open(directory, OPTIONS);
        List<Path> tables = Directories.files(directory, it -> it.toString().endsWith(".sst"));
        assertEquals(1, tables.size());
        try (RandomAccessFile file = new RandomAccessFile(tables.get(0).toFile(), "rw")) {
            file.seek(Files.readString(tables.get(0), ISO_8859_1).indexOf("value100."));
            file.write('V');
        }
    }

    private static List<Map.Entry<byte[], byte[]>> before(LevelDbSnapshot view, byte[] key, int countMax) {
        return view.page(FIRST, key, true, countMax).pairs();
    }

    private static String key(int number) {
        return "key" + (1000 + number);
    }

    private static List<String> texts(List<Map.Entry<byte[], byte[]>> pairs) {
        return pairs.stream()
                .map(it -> new String(it.getKey(), ISO_8859_1) + "=" + new String(it.getValue(), ISO_8859_1))
                .toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
