package dev.seaworthy.storage.segment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MemorySlots;
import dev.seaworthy.storage.MemoryStore;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.SmallDisk;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.records.BigEndian;
import dev.seaworthy.storage.records.KeyLayout;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What is peculiar to segments, on real files. The contracts that all stores share are tested elsewhere. */
class SegmentStoreTest {
    private static final SegmentOptions SMALL = new SegmentOptions(8 << 10, 2, 0);
    private static final int SECTOR = SegmentFiles.SECTOR_BYTES;

    /** A batch with such a value takes three sectors, so a file holds five after its first sector. */
    private static final byte[] VALUE = new byte[1_200];

    private final MemorySlots slots = new MemorySlots();

    @TempDir
    private Path root;

    SegmentStoreTest() {
        slots.setHardState(HardState.INITIAL);
    }

    @Test
    void storeMatchesAMapForAnyKeys() {
        Random random = new Random(1);
        OrderedStore model = new MemoryStore(MemoryStore.emptyDisk());
        fill(0, 0);
        for (int opening = 0; opening < 10; opening++) {
            try (SegmentStore store = open()) {
                for (int i = 0; i < 40; i++) {
                    WriteBatch batch = new WriteBatch();
                    while (random.nextInt(8) > 0) {
                        byte[] value = new byte[random.nextInt(random.nextInt(20) == 0 ? 5_000 : 20)];
                        random.nextBytes(value);
                        batch.changes()
                                .add(new WriteBatch.Change(anyKey(random), random.nextInt(3) == 0 ? null : value));
                    }
                    store.write(batch, true);
                    model.write(batch, true);
                    byte[] from = anyKey(random);
                    byte[] to = anyKey(random);
                    assertEquals(pairs(model, from, to), pairs(store, from, to));
                    assertArrayEquals(model.get(from), store.get(from));
                }
            }
        }
    }

    @Test
    void aLastBatchOfAnySizeIsFollowedByNothing() throws IOException {
        for (int size = 400; size <= 500; size++) {
            Directories.delete(root);
            try (SegmentStore store = SegmentStore.create(SegmentDirectory.create(root), SMALL)) {
                store.write(new WriteBatch().put(KeyLayout.entryKey(1), new byte[size]), true);
            }
            assertOpens("clean", 1);
        }
    }

    @Test
    void segmentsTakeFromOnePageTo256MiB() {
        assertEquals(256 << 20, new SegmentOptions(256 << 20, 0, 0).segmentBytes());
        assertThrows(IllegalArgumentException.class, () -> new SegmentOptions((256 << 20) + 1, 0, 0));
        assertThrows(IllegalArgumentException.class, () -> new SegmentOptions(SegmentFiles.PAGE_BYTES - 1, 0, 0));
    }

    @Test
    void aValueThatItsReaderChangesIsReadAnewForTheNext() {
        byte[] key = KeyLayout.entryKey(1);
        try (SegmentStore store = SegmentStore.create(SegmentDirectory.create(root), SMALL)) {
            store.write(new WriteBatch().put(key, new byte[] {7}), true);
            store.get(key)[0] = 8;
            assertEquals(7, store.get(key)[0]);
        }
    }

    @Test
    void theFormatNeverChanges() throws IOException {
        try (SegmentStore store = SegmentStore.create(SegmentDirectory.create(root), SMALL)) {
            store.write(
                    new WriteBatch()
                            .put(new byte[] {'B'}, new byte[] {7})
                            .delete(new byte[] {'C'})
                            .put(KeyLayout.entryKey(5), new byte[] {8})
                            .put(KeyLayout.entryKey(6), new byte[] {9})
                            .delete(KeyLayout.entryKey(2))
                            .delete(KeyLayout.entryKey(3)),
                    true);
        }
        byte[] file = Files.readAllBytes(root.resolve("0000000000000001.segment"));
        String batch = "00000056 4240bd15 01 0000000000000002 0000000000000001 7fffffffffffffff"
                + " 01 00000001 42 00000001 07 02 00000001 43"
                + " 03 0000000000000005 00000002 00000001 08 00000001 09 04 0000000000000002 00000002";
        assertEquals(
                (batch + "00".repeat(414) + "00000001 00000200 635e4c33").replace(" ", ""),
                HexFormat.of().formatHex(file, SECTOR, 2 * SECTOR));
    }

    @Test
    void filesAreRecycledAndTheirOldBatchesDoNotReappear() throws IOException {
        Assumptions.assumeTrue(root.toFile().getUsableSpace() > 2L << 30, "a small disk keeps no spare files");
        fill(101, 4);
        assertTrue(
                root.toFile().list().length <= 4, Arrays.toString(root.toFile().list()));
        assertEquals(SMALL.segmentBytes(), Files.size(file(21)), "one entry in a file of full size");
        assertOpens("clean", 98, 99, 100, 101);
    }

    @Test
    void aLastBatchThatLacksASectorIsTorn() throws IOException {
        fill(2, 9);
        change(1, bytes -> Arrays.fill(bytes, 5 * SECTOR, 6 * SECTOR, (byte) 0));
        assertOpens("torn", 1);
    }

    @Test
    void aLastBatchWithAWrongBitIsDamagedThoughItsPayloadIsZeros() throws IOException {
        fill(2, 9);
        change(1, bytes -> bytes[5 * SECTOR + 9] ^= 1);
        byte[] evidence = Files.readAllBytes(file(1));
        assertOpens("damaged", 1);
        assertArrayEquals(evidence, Files.readAllBytes(Path.of(file(1) + ".damaged")));
    }

    @Test
    void twoIncompleteBatchesAreDamaged() throws IOException {
        fill(3, 9);
        change(1, bytes -> Arrays.fill(bytes, 6 * SECTOR, 8 * SECTOR, (byte) 0));
        assertOpens("damaged", 1);
    }

    @Test
    void anIncompleteBatchBeforeAnotherFileIsDamaged() throws IOException {
        fill(5, 9);
        change(1, bytes -> Arrays.fill(bytes, 15 * SECTOR, 16 * SECTOR, (byte) 0));
        Files.createFile(file(2));
        assertOpens("damaged", 1, 2, 3, 4);
    }

    @Test
    void aHoleIsFoundOnceAndCostsOnlyItsBatch() throws IOException {
        fill(7, 9);
        change(1, bytes -> Arrays.fill(bytes, 13 * SECTOR, 16 * SECTOR, (byte) 0));
        assertOpens("damaged", 1, 2, 3, 4, 6, 7);
    }

    @Test
    void aHoleBringsNoDeletedPrefixBack() throws IOException {
        fill(5, 1);
        change(1, bytes -> bytes[7 * SECTOR] ^= 1);
        assertOpens("damaged", 5);
    }

    @Test
    void damageStaysUntilTheLossIsRecorded() throws IOException {
        fill(2, 9);
        change(1, bytes -> bytes[5 * SECTOR] ^= 1);
        slots.failWith(new StoreException("no"));
        assertThrows(StoreException.class, this::open);
        slots.failWith(null);
        assertOpens("damaged", 1);
    }

    @Test
    void aMissingFileIsNamedAndCanBeRestored() throws IOException {
        fill(6, 9);
        Path away = Files.move(file(1), root.resolve("away"));
        String message = assertThrows(AmnesiaException.class, this::open).getMessage();
        assertTrue(message.contains("0000000000000001.segment is missing"), message);
        Files.move(away, file(1));
        assertOpens("clean", 1, 2, 3, 4, 5, 6);
    }

    @Test
    void holeThatLostTheConfigurationChangesNothingSoTheFileCanBeRestored() throws IOException {
        Path data = root.resolve("data");
        StoreIdentity identity = new StoreIdentity(7, new Member(1, 1));
        DataDirectory.init(data, identity, Configuration.ofVoters(List.of(identity.member())), LogStoreKind.SEGMENTS);
        DataDirectory.open(data, identity).close();
        root = Layout.logIn(data, LogStoreKind.SEGMENTS);
        Consumer<byte[]> flip = bytes -> bytes[SECTOR + 9] ^= 1;
        change(1, flip);
        assertThrows(AmnesiaException.class, () -> DataDirectory.open(data, identity));
        change(1, flip);
        try (DataDirectory restored = DataDirectory.open(data, identity)) {
            assertEquals("clean", restored.log().verdict().word());
        }
    }

    @Test
    void damageAfterOpeningFailsTheRead() throws IOException {
        fill(2, 9);
        try (SegmentStore store = open()) {
            change(1, bytes -> bytes[5 * SECTOR] ^= 1);
            DamagedStoreException damage =
                    assertThrows(DamagedStoreException.class, () -> store.get(KeyLayout.entryKey(2)));
            assertEquals(4 * SECTOR, damage.offset());
        }
    }

    @Test
    void aWrongReadWhileOpeningIsNotWrittenBack() {
        fill(2, 9);
        SegmentFiles real = SegmentDirectory.open(root);
        // Reads of whole files, which the scan verifies, are right; all others return zeros.
        InvocationHandler flaky = (proxy, method, arguments) ->
                method.getName().equals("read") && ((byte[]) arguments[2]).length < real.size((long) arguments[0])
                        ? arguments[2]
                        : method.invoke(real, arguments);
        Class<?>[] type = {SegmentFiles.class};
        SegmentStore.open((SegmentFiles) Proxy.newProxyInstance(getClass().getClassLoader(), type, flaky), slots, SMALL)
                .close();
        assertOpens("clean", 1, 2);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes files that are open")
    void aDirectoryThatIsGoneIsAFailureAndNotAFullDisk() throws IOException {
        fill(1, 9);
        try (SegmentStore store = open()) {
            Directories.delete(root);
            StoreException failure = assertThrows(StoreException.class, () -> store.write(put(2), true));
            assertEquals(StoreException.class, failure.getClass());
        }
    }

    @Test
    void aBatchOfANewerReleaseIsRefusedAndNotCutOff() throws IOException {
        fill(0, 0);
        ByteBuffer batch = SegmentBatch.encode(new WriteBatch(), 2, 1, 0, ByteBuffer.allocate(99))
                .put(8, (byte) 2);
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(8));
        change(1, bytes -> new Sectors(1, 0, bytes).put(SECTOR, batch.putInt(4, (int) crc.getValue())));
        String message = assertThrows(StoreException.class, this::open).getMessage();
        assertTrue(message.contains("newer release"), message);
    }

    @Test
    void afterAFailedWriteEverythingIsRefused() throws IOException {
        fill(5, 9);
        try (SegmentStore store = open()) {
            Files.createDirectory(file(2));
            assertThrows(StoreException.class, () -> store.write(put(6), true));
            Files.delete(file(2));
            assertThrows(StoreException.class, () -> store.write(put(6), true));
        }
        assertOpens("clean", 1, 2, 3, 4, 5);
    }

    @Test
    void fullDiskRefusesBatchesUntilSpaceIsFreeAndStillOpens() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "size=1m")) {
            root = disk.directory();
            fill(1, 9);
            Path other = Files.write(
                    root.resolve("other"), new byte[(int) root.toFile().getUsableSpace()]);
            try (SegmentStore store = open()) {
                assertThrows(DiskFullException.class, () -> store.write(put(2), true));
                Files.delete(other);
                store.write(put(3), true);
            }
            assertOpens("clean", 1, 3);
        }
    }

    /** Creates a store and writes entries one by one, of which it keeps the last few. */
    private void fill(int entries, int kept) {
        try (SegmentStore store = SegmentStore.create(SegmentDirectory.create(root), SMALL)) {
            for (int index = 1; index <= entries; index++) {
                store.write(put(index).delete(KeyLayout.entryKey(Math.max(0, index - kept))), true);
            }
        }
    }

    private static WriteBatch put(long index) {
        return new WriteBatch().put(KeyLayout.entryKey(index), VALUE);
    }

    private SegmentStore open() {
        return SegmentStore.open(SegmentDirectory.open(root), slots, SMALL);
    }

    /** The first opening has this verdict, the second is clean, and both find these entries. */
    private void assertOpens(String verdict, Integer... indexes) {
        for (String expected : List.of(verdict, "clean")) {
            try (SegmentStore store = open()) {
                List<Integer> found = new ArrayList<>();
                store.scan(
                        KeyLayout.BEFORE_ALL,
                        KeyLayout.AFTER_ALL,
                        (key, value) -> found.add((int) KeyLayout.indexOf(key)));
                assertEquals(expected, store.verdict().word());
                assertEquals(List.of(indexes), found);
                assertEquals(verdict.equals("damaged"), slots.hardState().recovering());
            }
        }
    }

    private Path file(long number) {
        return root.resolve(SegmentDirectory.nameOf(number));
    }

    private void change(long number, Consumer<byte[]> damage) throws IOException {
        byte[] bytes = Files.readAllBytes(file(number));
        damage.accept(bytes);
        Files.write(file(number), bytes);
    }

    /** Mostly keys of entries; also keys that sort between them, and at both ends of their range. */
    private static byte[] anyKey(Random random) {
        byte[] key = KeyLayout.entryKey(0);
        BigEndian.putLong(key, 1, random.nextInt(12) + (random.nextInt(5) == 0 ? Long.MAX_VALUE - 6 : 0));
        return random.nextInt(6) == 0 ? Arrays.copyOf(key, random.nextInt(11)) : key;
    }

    private static List<String> pairs(OrderedStore store, byte[] from, byte[] to) {
        List<String> pairs = new ArrayList<>();
        store.scan(from, to, (key, value) -> pairs.add(Arrays.toString(key) + Arrays.hashCode(value)));
        return pairs;
    }
}
