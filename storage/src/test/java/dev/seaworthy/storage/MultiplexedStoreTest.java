package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.log.MultiplexedStore;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MultiplexedStoreTest {
    private static final MultiplexedStore.Limits LIMITS = new MultiplexedStore.Limits(1024, 512, 2048, 200);
    private static final LogId IDLE = new LogId(1, 1);
    private static final LogId BUSY = new LogId(2, 1);
    private static final List<LogId> LOGS = List.of(IDLE, BUSY, new LogId(2, 7), new LogId(-1, 3));
    private static final int VALUE_BYTES = 100;

    private final NavigableMap<byte[], byte[]> disk = MemoryStore.emptyDisk();
    private MemoryStore below;
    private OrderedStore store = open();

    private OrderedStore open() {
        below = new MemoryStore(disk);
        return new MultiplexedStore(below, LIMITS);
    }

    private void append(LogId log, long first, long end) {
        LongStream.range(first, end)
                .forEach(index -> store.write(new WriteBatch().put(log.entryKey(index), new byte[VALUE_BYTES]), true));
    }

    private void delete(LogId log, long first, long end) {
        WriteBatch batch = new WriteBatch();
        LongStream.range(first, end).forEach(index -> batch.delete(log.entryKey(index)));
        store.write(batch, true);
    }

    private long storedBytes() {
        return disk.values().stream().mapToLong(it -> it.length).sum();
    }

    private static List<String> pairs(OrderedStore source, byte[] from, byte[] to) {
        List<String> pairs = new ArrayList<>();
        if (Arrays.compareUnsigned(from, to) < 0) {
            source.scan(
                    from, to, (key, value) -> pairs.add(HexFormat.of().formatHex(key) + "=" + Arrays.hashCode(value)));
        }
        return pairs;
    }

    private List<String> pairs() {
        return pairs(store, KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL);
    }

    private static byte[] randomKey(Random random) {
        byte[] key =
                LOGS.get(random.nextInt(LOGS.size())).entryKey(random.nextInt(70) + (random.nextInt(20) / 19L << 40));
        return switch (random.nextInt(12)) {
            case 0 -> Arrays.copyOf(key, 1 + random.nextInt(key.length + 1));
            case 1 -> new byte[] {(byte) "AJRV".charAt(random.nextInt(4))};
            default -> key;
        };
    }

    private static WriteBatch randomBatch(Random random) {
        WriteBatch batch = new WriteBatch();
        for (int runs = random.nextInt(5); runs > 0; runs--) {
            byte[] first = randomKey(random);
            boolean deletes = random.nextBoolean();
            for (int i = 0, count = LogId.isEntryKey(first) ? random.nextInt(20) : 1; i < count; i++) {
                byte[] key = i == 0 ? first : LogId.of(first).entryKey(LogId.indexOf(first) + i);
                byte[] value = new byte[random.nextInt(1 << random.nextInt(11))];
                random.nextBytes(value);
                batch.changes().add(new WriteBatch.Change(key, deletes ? null : value));
            }
        }
        return batch;
    }

    @Test
    void holdsWhatAPlainStoreWouldAfterAnyBatchesAndRestarts() {
        Random random = new Random(1);
        OrderedStore plain = new MemoryStore(MemoryStore.emptyDisk());
        for (int step = 0; step < 3000; step++) {
            WriteBatch batch = randomBatch(random);
            plain.write(batch, true);
            store.write(batch, true);
            if (random.nextInt(20) == 0) {
                store.reclaimSpace();
            }
            if (random.nextInt(50) == 0) {
                store = open();
                assertEquals(pairs(plain, KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL), pairs());
            }
            byte[] from = randomKey(random);
            byte[] to = randomKey(random);
            assertArrayEquals(plain.get(from), store.get(from));
            assertEquals(pairs(plain, from, to), pairs(store, from, to));
        }
    }

    @Test
    void idleLogDoesNotKeepTheChunksAfterItsEntries() {
        append(IDLE, 1, 4);
        List<String> idle = pairs();

        for (long index = 1; index < 2000; index += 10) {
            append(BUSY, index, index + 10);
            delete(BUSY, index, index + 10);
        }

        assertTrue(storedBytes() < 3 * LIMITS.keptBytes(), "bytes: " + storedBytes());
        store = open();
        assertEquals(idle, pairs());
    }

    @Test
    void overwrittenRecordsCountAsGarbage() {
        append(IDLE, 1, 2);

        for (int i = 0; i < 100; i++) {
            store.write(new WriteBatch().put(new byte[] {'V'}, new byte[VALUE_BYTES]), true);
        }

        assertNull(disk.get(KeyLayout.entryKey(0)));
        assertEquals(2, pairs().size());
    }

    @Test
    void largeDeletionBehindManyNeededEntriesIsFreedByFewSmallBatches() {
        append(IDLE, 1, 200);
        long neededBytes = storedBytes();
        append(BUSY, 1, 1000);
        delete(BUSY, 1, 1000);

        LongStream.range(0, 60).forEach(_ -> store.write(new WriteBatch(), true));

        assertTrue(storedBytes() < 2 * neededBytes, "bytes: " + storedBytes());
    }

    @Test
    void entriesAreNotCopiedWhileMostBytesAreNeeded() {
        append(IDLE, 1, 200);
        append(BUSY, 1, 100);
        delete(BUSY, 1, 100);
        append(BUSY, 100, 110);

        assertTrue(disk.containsKey(KeyLayout.entryKey(0)));
    }

    @Test
    void fullDiskFreesGarbageBehindNeededEntriesAndThenStopsWriting() {
        append(IDLE, 1, 200);
        long neededBytes = storedBytes();
        append(BUSY, 1, 100);
        delete(BUSY, 1, 100);

        LongStream.range(0, 20).forEach(_ -> store.reclaimSpace());
        int writes = below.writes();
        store.reclaimSpace();

        assertTrue(storedBytes() <= neededBytes + LIMITS.stepBytes(), "bytes: " + storedBytes());
        assertEquals(writes, below.writes());
        assertEquals(199, pairs().size());
    }

    @Test
    void refusedBatchChangesNothingAndCanBeRepeated() {
        append(IDLE, 1, 3);
        append(BUSY, 1, 100);
        delete(BUSY, 1, 100);
        List<String> before = pairs();
        below.failWith(new DiskFullException(Path.of("."), 0, 1));

        assertThrows(DiskFullException.class, () -> append(BUSY, 100, 101));
        assertEquals(before, pairs());

        below.failWith(null);
        append(BUSY, 100, 101);
        store = open();
        assertEquals(3, pairs().size());
    }

    @Test
    void lostChunkCostsOnlyItsEntriesAndIsReported() {
        append(IDLE, 1, 3);
        append(BUSY, 1, 3);
        assertEquals(Optional.empty(), MultiplexedStore.skippedDamageOf(open()));
        disk.remove(KeyLayout.entryKey(3));

        StoreException failure = assertThrows(StoreException.class, () -> store.get(BUSY.entryKey(2)));
        assertTrue(failure.getMessage().contains("chunk 3"), failure.getMessage());

        store = open();
        assertEquals(3, pairs().size());
        assertEquals(Optional.of("has lost chunk 3 of its entries"), MultiplexedStore.skippedDamageOf(store));
    }
}
