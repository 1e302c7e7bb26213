package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Several records of one store are wrong at once, so that one damage can hide the evidence of another. After each batch
 * of a short life, every choice of up to three records is missing, unreadable, or as it was at any earlier time.
 */
@Tag("slow")
class CombinedDamageTest {
    private static final int WRONG_RECORDS_MAX = 3;
    private static final byte[] UNREADABLE = {1, 2, 3};

    /** The terms of the entries of every log that the store has held, from index 1. */
    private static final List<List<Integer>> LOGS =
            List.of(List.of(1, 1, 1, 1), List.of(1, 1, 2, 2, 2), List.of(1, 1, 2, 2, 3, 3, 3, 3));

    private static final HardState STATE = new HardState(3, null, 0, false);

    private static final List<StorageBatch> LIFE = List.of(
            new StorageBatch(1, STATE, 0, null, List.of(entry(1, 1), entry(2, 1))),
            new StorageBatch(2, null, 0, null, List.of(entry(3, 1), entry(4, 1))),
            new StorageBatch(3, null, 3, null, List.of(entry(3, 2), entry(4, 2), entry(5, 2))),
            new StorageBatch(4, null, 0, start(4, 2, new EntryId(1, 1)), List.of()),
            new StorageBatch(5, null, 5, null, List.of(entry(5, 3), entry(6, 3))),
            new StorageBatch(6, null, 2, start(7, 3, new EntryId(3, 7)), List.of()),
            new StorageBatch(7, null, 0, null, List.of(entry(8, 3))));

    private final NavigableMap<byte[], byte[]> disk = MemoryStore.emptyDisk();
    private final MemorySlots slots = new MemorySlots();
    private final List<NavigableMap<byte[], byte[]>> past = new ArrayList<>();
    private Restored whole;
    private int opened;

    /** @param value null if the record is missing */
    private record Wrong(byte[] key, byte[] value) {}

    @Test
    void openedLogIsPartOfAnEarlierLogAndEveryLossIsDetected() {
        DurableLogStore.init(new MemoryStore(disk), slots, LogModel.CONFIGURATION);
        DurableLogStore log = DurableLogStore.open(new MemoryStore(disk), slots);
        for (StorageBatch batch : LIFE) {
            past.add(MemoryStore.copyOf(disk));
            log.write(batch);
            whole = DurableLogStore.open(new MemoryStore(MemoryStore.copyOf(disk)), slots.copy())
                    .restored();
            combine(wrongs(), new ArrayList<>());
        }
        assertTrue(opened > 10_000, "opened only " + opened + " times");
    }

    /** Ordered by key. */
    private List<Wrong> wrongs() {
        NavigableSet<byte[]> keys = new TreeSet<>(disk.navigableKeySet());
        past.forEach(earlier -> keys.addAll(earlier.keySet()));
        keys.remove(KeyLayout.configurationKey());
        List<Wrong> wrongs = new ArrayList<>();
        for (byte[] key : keys) {
            List<byte[]> values = new ArrayList<>(Arrays.asList(disk.get(key), UNREADABLE));
            for (NavigableMap<byte[], byte[]> earlier : past) {
                if (values.stream().noneMatch(value -> Arrays.equals(value, earlier.get(key)))) {
                    values.add(earlier.get(key));
                }
            }
            values.subList(1, values.size()).forEach(value -> wrongs.add(new Wrong(key, value)));
        }
        return wrongs;
    }

    private void combine(List<Wrong> left, List<Wrong> chosen) {
        check(chosen);
        for (int i = 0; i < left.size() && chosen.size() < WRONG_RECORDS_MAX; i++) {
            Wrong next = left.get(i);
            if (chosen.stream().noneMatch(wrong -> Arrays.equals(wrong.key(), next.key()))) {
                chosen.add(next);
                combine(left.subList(i + 1, left.size()), chosen);
                chosen.remove(chosen.size() - 1);
            }
        }
    }

    private void check(List<Wrong> wrongs) {
        NavigableMap<byte[], byte[]> damaged = MemoryStore.copyOf(disk);
        wrongs.forEach(wrong -> damaged.compute(wrong.key(), (key, sound) -> wrong.value()));
        try {
            opensSoundly(damaged, slots.copy());
        } catch (AssertionError | RuntimeException e) {
            List<String> records = wrongs.stream().map(this::describe).toList();
            throw new AssertionError("after batch " + past.size() + " with " + records + ": " + e, e);
        }
    }

    private void opensSoundly(NavigableMap<byte[], byte[]> damaged, MemorySlots copied) {
        MemoryStore store = new MemoryStore(damaged);
        DurableLogStore log;
        try {
            log = DurableLogStore.open(store, copied);
        } catch (AmnesiaException refused) {
            assertEquals(0, store.writes(), "nothing was written");
            return;
        }
        opened++;
        Restored found = log.restored();
        List<EntryId> ids = idsOf(found);
        assertTrue(LOGS.stream().anyMatch(terms -> holds(terms, ids)), "no log had " + ids);
        if (found.start() != null) {
            assertTrue(ids.contains(found.start().snapshot().last()), ids + " lacks the snapshot's last entry");
        }
        if (!ids.equals(idsOf(whole))) {
            assertInstanceOf(Verdict.Damaged.class, log.verdict());
        }
        LogEntry next = entry(found.lastIndex() + 1, 3);
        log.write(new StorageBatch(1, null, 0, null, List.of(next)));
        DurableLogStore again = DurableLogStore.open(new MemoryStore(damaged), copied);
        ids.add(new EntryId(next.term(), next.index()));
        assertEquals(ids, idsOf(again.restored()), "the log goes on");
        assertEquals(new Verdict.Clean(), again.verdict());
    }

    /** The base and all entries. */
    private static List<EntryId> idsOf(Restored restored) {
        List<EntryId> ids = new ArrayList<>(List.of(restored.base()));
        restored.entries().forEach(entry -> ids.add(new EntryId(entry.term(), entry.index())));
        return ids;
    }

    private static boolean holds(List<Integer> terms, List<EntryId> ids) {
        return ids.stream()
                .allMatch(id -> id.index() == 0
                        || (id.index() <= terms.size() && terms.get((int) id.index() - 1) == id.term()));
    }

    private String describe(Wrong wrong) {
        String how = Arrays.equals(wrong.value(), UNREADABLE) ? " unreadable" : " outdated";
        return KeyLayout.describe(wrong.key()) + (wrong.value() == null ? " missing" : how);
    }

    private static LogStart start(long index, long term, EntryId base) {
        return new LogStart(LogModel.snapshot(index, term, 5), base);
    }

    private static LogEntry entry(long index, long term) {
        return new LogEntry(index, term, EntryKind.COMMAND, new byte[] {(byte) index, (byte) term});
    }
}
