package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.log.LogWriter;
import dev.seaworthy.storage.log.PackedStore;
import dev.seaworthy.storage.records.KeyLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class PackedStoreTest {
    private static final int INDEXES = 40;

    private final NavigableMap<byte[], byte[]> disk = MemoryStore.emptyDisk();
    private final MemorySlots slots = new MemorySlots();

    @Property(tries = 300)
    void holdsWhatAPlainStoreWouldAfterAnyBatchesRefusalsAndRestarts(@ForAll long seed) {
        Random random = new Random(seed);
        NavigableMap<byte[], byte[]> packs = MemoryStore.emptyDisk();
        OrderedStore plain = new MemoryStore(MemoryStore.emptyDisk());
        MemoryStore below = new MemoryStore(packs);
        OrderedStore packed = new PackedStore(below, 12);
        for (int step = 0; step < 60; step++) {
            WriteBatch batch = randomBatch(random);
            switch (random.nextInt(8)) {
                case 0 -> packed = new PackedStore(below, 1 + random.nextInt(30));
                case 1 -> {
                    below.failWith(new DiskFullException(Path.of("."), 0, 1));
                    OrderedStore refusing = packed;
                    assertThrows(DiskFullException.class, () -> refusing.write(batch, true));
                    below.failWith(null);
                }
                case 2 -> {
                    byte[] key = randomKey(random);
                    assertArrayEquals(plain.get(key), packed.get(key));
                }
                case 3 -> {
                    byte[] from = randomKey(random);
                    byte[] to = random.nextInt(4) == 0 ? KeyLayout.AFTER_ALL : randomKey(random);
                    assertEquals(pairs(plain, from, to), pairs(packed, from, to));
                }
                default -> {
                    plain.write(batch, true);
                    packed.write(batch, true);
                }
            }
        }
        assertEquals(pairs(plain), pairs(packed));
        assertEquals(pairs(plain), pairs(new PackedStore(below)));
    }

    static byte[] randomKey(Random random) {
        return random.nextInt(8) == 0
                ? new byte[] {(byte) ('K' + random.nextInt(3))}
                : KeyLayout.entryKey(random.nextInt(INDEXES));
    }

    /** Runs of puts and deletes that may overlap, with values that may begin like a pack. */
    static WriteBatch randomBatch(Random random) {
        WriteBatch batch = new WriteBatch().put(randomKey(random), new byte[] {7});
        for (int runs = random.nextInt(4); runs > 0; runs--) {
            boolean puts = random.nextInt(3) > 0;
            int first = random.nextInt(INDEXES);
            for (int index = first, end = first + random.nextInt(12); index < end; index++) {
                byte[] value = new byte[random.nextInt(5)];
                for (int i = 0; i < value.length; i++) {
                    value[i] = (byte) random.nextInt(4);
                }
                batch.changes().add(new WriteBatch.Change(KeyLayout.entryKey(index), puts ? value : null));
            }
        }
        return batch;
    }

    static List<String> pairs(OrderedStore store) {
        return pairs(store, KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL);
    }

    static List<String> pairs(OrderedStore store, byte[] from, byte[] to) {
        List<String> pairs = new ArrayList<>();
        HexFormat hex = HexFormat.of();
        store.scan(from, to, (key, value) -> pairs.add(hex.formatHex(key) + "=" + hex.formatHex(value)));
        return pairs;
    }

    @Test
    void formatOfAPackDoesNotChange() {
        WriteBatch batch = new WriteBatch()
                .put(KeyLayout.entryKey(8), new byte[] {1, 10})
                .put(KeyLayout.entryKey(9), new byte[] {1});
        new PackedStore(new MemoryStore(disk)).write(batch, true);
        assertEquals(List.of("4c0000000000000009=0200000002010a0000000101afffc8ec"), pairs(new MemoryStore(disk)));
    }

    @Test
    void damagedPackCutsTheLogBeforeItsFirstEntry() {
        try (DurableLogStore log = newLog()) {
            log.write(batch(1, 1, 0, 1, 4));
            log.write(batch(2, 1, 0, 5, 8));
            log.write(batch(3, 1, 0, 9, 12));
        }
        disk.get(KeyLayout.entryKey(8))[40] ^= 1;
        assertCutAfter(4);
    }

    @Test
    void packThatReappearsAfterATruncationIsDamage() {
        byte[] truncated;
        try (DurableLogStore log = newLog()) {
            log.write(batch(1, 1, 0, 1, 8));
            truncated = disk.get(KeyLayout.entryKey(8));
            log.write(batch(2, 2, 5, 5, 6));
            log.write(batch(3, 2, 0, 7, 10));
        }
        disk.put(KeyLayout.entryKey(8), truncated);
        assertCutAfter(6);
    }

    private void assertCutAfter(long index) {
        try (DurableLogStore log = open()) {
            assertEquals(
                    index + 1,
                    assertInstanceOf(Verdict.Damaged.class, log.verdict()).firstIndex());
            assertEquals(index, log.read(1, INDEXES).size());
        }
        assertTrue(
                disk.subMap(KeyLayout.entryKey(index + 1), KeyLayout.AFTER_ALL).isEmpty());
        try (DurableLogStore log = open()) {
            assertEquals(new Verdict.Clean(), log.verdict());
        }
    }

    @Test
    void packThatIsDamagedWhileTheLogIsOpenFailsTheRead() {
        try (DurableLogStore log = newLog()) {
            log.write(batch(1, 1, 0, 1, 4));
            disk.get(KeyLayout.entryKey(4))[9] ^= 1;
            assertThrows(StoreException.class, () -> log.read(2, 3));
        }
    }

    @Test
    void gradualDeletionOfACompactedPrefixEndsAtTheEndOfAPack() {
        int perBatch = LogWriter.DELETES_PER_BATCH - 1;
        try (DurableLogStore log = newLog()) {
            for (int i = 0; i < 4; i++) {
                log.write(batch(i + 1, 1, 0, (long) i * perBatch + 1, (i + 1L) * perBatch));
            }
            long last = 4L * perBatch;
            LogStart start = new LogStart(LogModel.snapshot(last, 1, 0), new EntryId(1, last));
            log.write(new StorageBatch(5, null, 0, start, List.of()));
            assertFalse(disk.containsKey(KeyLayout.entryKey(2L * perBatch)));
            assertTrue(disk.containsKey(KeyLayout.entryKey(3L * perBatch)));
        }
    }

    private DurableLogStore newLog() {
        DurableLogStore.init(new PackedStore(new MemoryStore(disk)), slots, LogModel.CONFIGURATION);
        return open();
    }

    private DurableLogStore open() {
        return DurableLogStore.open(new PackedStore(new MemoryStore(disk)), slots);
    }

    private static StorageBatch batch(long ioSeq, long term, long truncateFrom, long first, long last) {
        List<LogEntry> entries = LongStream.rangeClosed(first, last)
                .mapToObj(index -> new LogEntry(index, term, EntryKind.COMMAND, index, new byte[] {(byte) index}))
                .toList();
        return new StorageBatch(ioSeq, new HardState(term, LogModel.member(1), 0, false), truncateFrom, null, entries);
    }
}
