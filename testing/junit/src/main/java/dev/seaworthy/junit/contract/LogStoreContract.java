package dev.seaworthy.junit.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * The contract of {@link OrderedStore}, as tests that can run against any implementation:
 *
 * <pre>
 *   &#64;TestFactory
 *   Stream&lt;DynamicTest&gt; keepsTheContractOfALogStore(&#64;TempDir Path directory) {
 *       return LogStoreContract.tests(new MyProvider(), directory);
 *   }
 * </pre>
 *
 * <p>Crashes and disk failures are not covered, so the tests cannot show that a batch is atomic or a sync durable.
 */
public final class LogStoreContract {
    private static final byte[] LOWEST = {};
    private static final byte[] HIGHEST = bytes("ffffffff");

    private LogStoreContract() {}

    /** The tests. Each runs in a new folder below {@code directory}, which the caller deletes. */
    public static Stream<DynamicTest> tests(LogStoreProvider provider, Path directory) {
        return Stream.of(
                        onOpenStore("a new store is empty", LogStoreContract::aNewStoreIsEmpty),
                        onOpenStore(
                                "keys are ordered as unsigned bytes", LogStoreContract::keysAreOrderedAsUnsignedBytes),
                        onOpenStore(
                                "a scan runs from its first bound up to, not including, its second",
                                LogStoreContract::scanBounds),
                        onOpenStore(
                                "a later change of a key wins, within a batch and across",
                                LogStoreContract::laterChangeWins),
                        onOpenStore("an empty value is a value", LogStoreContract::emptyValuesAreValues),
                        onOpenStore("an empty key is a key", LogStoreContract::emptyKeysAreKeys),
                        onOpenStore(
                                "deleting what is absent does nothing", LogStoreContract::deletingTheAbsentDoesNothing),
                        onOpenStore("an empty batch can be written", LogStoreContract::anEmptyBatchCanBeWritten),
                        new Rule("all changes of a batch take effect", LogStoreContract::allChangesOfABatchTakeEffect),
                        new Rule(
                                "what was written is there after closing and opening, synced or not",
                                LogStoreContract::reopening),
                        new Rule("a large value comes back as it was", LogStoreContract::largeValues),
                        onOpenStore(
                                "what a visitor throws reaches the caller and the store stays usable",
                                LogStoreContract::visitorThrows),
                        onOpenStore("a store can be read within a scan", LogStoreContract::readingWithinAScan),
                        new Rule(
                                "a closed store refuses everything, and closing it again does nothing",
                                LogStoreContract::closing))
                .map(rule -> DynamicTest.dynamicTest(
                        rule.name(),
                        () -> rule.check()
                                .accept(new Folder(provider, Files.createTempDirectory(directory, "store")))));
    }

    private static void aNewStoreIsEmpty(OrderedStore store) {
        assertNull(store.get(bytes("61")));
        assertEquals(List.of(), pairs(store, LOWEST, HIGHEST));
    }

    private static void keysAreOrderedAsUnsignedBytes(OrderedStore store) {
        List<String> ascending = List.of("00", "0000", "01", "7f", "7fff", "80", "8000", "fe", "ff", "ff00", "ffff");
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < ascending.size(); i++) {
            // 7 and 11 have no common factor, so this visits every key once, out of order.
            batch.put(bytes(ascending.get(i * 7 % ascending.size())), new byte[] {1});
        }
        store.write(batch, false);
        List<String> met = new ArrayList<>();
        store.scan(LOWEST, HIGHEST, (key, value) -> met.add(hex(key)));
        assertEquals(ascending, met);
    }

    private static void scanBounds(OrderedStore store) {
        store.write(
                put("02", "0a")
                        .put(bytes("04"), bytes("0b"))
                        .put(bytes("0400"), bytes("0c"))
                        .put(bytes("06"), bytes("0d")),
                true);
        assertEquals(List.of("04=0b", "0400=0c"), pairs(store, bytes("04"), bytes("06")), "bounds that are keys");
        assertEquals(List.of("04=0b", "0400=0c"), pairs(store, bytes("03"), bytes("05")), "bounds between keys");
        assertEquals(
                List.of("04=0b"), pairs(store, bytes("04"), bytes("0400")), "a bound that the other is a prefix of");
        assertEquals(List.of("06=0d"), pairs(store, bytes("0401"), HIGHEST), "to the end");
        assertEquals(List.of(), pairs(store, bytes("04"), bytes("04")), "equal bounds");
        assertEquals(List.of(), pairs(store, bytes("06"), bytes("02")), "bounds the wrong way round");
        assertEquals(List.of(), pairs(store, bytes("07"), HIGHEST), "beyond the last key");
    }

    private static void laterChangeWins(OrderedStore store) {
        byte[] key = bytes("6b");
        store.write(new WriteBatch().put(key, bytes("01")).put(key, bytes("02")), true);
        assertArrayEquals(bytes("02"), store.get(key));
        store.write(new WriteBatch().put(key, bytes("03")).delete(key), true);
        assertNull(store.get(key));
        store.write(new WriteBatch().delete(key).put(key, bytes("04")), true);
        assertArrayEquals(bytes("04"), store.get(key));
        store.write(new WriteBatch().put(key, bytes("05")), true);
        assertEquals(List.of("6b=05"), pairs(store, LOWEST, HIGHEST));
    }

    private static void emptyValuesAreValues(OrderedStore store) {
        store.write(new WriteBatch().put(bytes("6b"), new byte[0]), true);
        assertArrayEquals(new byte[0], store.get(bytes("6b")));
        assertEquals(List.of("6b="), pairs(store, LOWEST, HIGHEST));
    }

    private static void emptyKeysAreKeys(OrderedStore store) {
        store.write(new WriteBatch().put(new byte[0], bytes("01")).put(bytes("00"), bytes("02")), true);
        assertArrayEquals(bytes("01"), store.get(new byte[0]));
        assertEquals(List.of("=01", "00=02"), pairs(store, LOWEST, HIGHEST));
    }

    private static void deletingTheAbsentDoesNothing(OrderedStore store) {
        store.write(put("6b", "01"), true);
        store.write(new WriteBatch().delete(bytes("6a")).delete(bytes("6b00")), true);
        assertEquals(List.of("6b=01"), pairs(store, LOWEST, HIGHEST));
    }

    private static void anEmptyBatchCanBeWritten(OrderedStore store) {
        store.write(new WriteBatch(), true);
        store.write(new WriteBatch(), false);
        assertEquals(List.of(), pairs(store, LOWEST, HIGHEST));
    }

    private static void allChangesOfABatchTakeEffect(Folder folder) throws IOException {
        try (OrderedStore store = folder.open()) {
            store.write(put("01", "01").put(bytes("02"), bytes("02")).put(bytes("03"), bytes("03")), false);
            store.write(
                    new WriteBatch()
                            .delete(bytes("01"))
                            .put(bytes("02"), bytes("12"))
                            .put(bytes("04"), bytes("14")),
                    true);
            assertEquals(List.of("02=12", "03=03", "04=14"), pairs(store, LOWEST, HIGHEST));
        }
        try (OrderedStore store = folder.open()) {
            assertEquals(List.of("02=12", "03=03", "04=14"), pairs(store, LOWEST, HIGHEST));
        }
    }

    private static void reopening(Folder folder) throws IOException {
        for (int i = 0; i < 5; i++) {
            try (OrderedStore store = folder.open()) {
                assertEquals(2 * i, pairs(store, LOWEST, HIGHEST).size());
                store.write(new WriteBatch().put(new byte[] {(byte) i, 0}, new byte[] {(byte) i}), true);
                store.write(new WriteBatch().put(new byte[] {(byte) i, 1}, new byte[] {(byte) i}), false);
            }
        }
    }

    private static void largeValues(Folder folder) throws IOException {
        byte[] large = new byte[1 << 20];
        for (int i = 0; i < large.length; i++) {
            large[i] = (byte) (i * 31 >> 3);
        }
        try (OrderedStore store = folder.open()) {
            store.write(new WriteBatch().put(bytes("6b"), large), true);
            assertArrayEquals(large, store.get(bytes("6b")));
        }
        try (OrderedStore store = folder.open()) {
            assertArrayEquals(large, store.get(bytes("6b")));
        }
    }

    private static void visitorThrows(OrderedStore store) {
        store.write(put("01", "01").put(bytes("02"), bytes("02")), true);
        IllegalStateException thrown = new IllegalStateException("enough");
        assertSame(
                thrown,
                assertThrows(
                        IllegalStateException.class,
                        () -> store.scan(LOWEST, HIGHEST, (key, value) -> {
                            throw thrown;
                        })));
        assertEquals(List.of("01=01", "02=02"), pairs(store, LOWEST, HIGHEST));
    }

    private static void readingWithinAScan(OrderedStore store) {
        store.write(put("01", "02").put(bytes("02"), bytes("01")), true);
        List<String> met = new ArrayList<>();
        store.scan(LOWEST, HIGHEST, (key, value) -> met.add(hex(key) + "->" + hex(store.get(value))));
        assertEquals(List.of("01->01", "02->02"), met);
    }

    private static void closing(Folder folder) throws IOException {
        OrderedStore store = folder.open();
        store.write(put("6b", "01"), true);
        store.close();
        store.close();
        assertThrows(StoreException.class, () -> store.get(bytes("6b")));
        assertThrows(StoreException.class, () -> store.scan(LOWEST, HIGHEST, (key, value) -> {}));
        assertThrows(StoreException.class, () -> store.write(put("6b", "02"), true));
    }

    private static Rule onOpenStore(String name, Consumer<OrderedStore> check) {
        return new Rule(name, folder -> {
            try (OrderedStore store = folder.open()) {
                check.accept(store);
            }
        });
    }

    private static WriteBatch put(String key, String value) {
        return new WriteBatch().put(bytes(key), bytes(value));
    }

    private static List<String> pairs(OrderedStore store, byte[] from, byte[] to) {
        List<String> pairs = new ArrayList<>();
        store.scan(from, to, (key, value) -> pairs.add(hex(key) + "=" + hex(value)));
        return pairs;
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private record Rule(String name, ThrowingConsumer<Folder> check) {}

    private record Folder(LogStoreProvider provider, Path path) {
        OrderedStore open() throws IOException {
            return provider.open(path);
        }
    }
}
