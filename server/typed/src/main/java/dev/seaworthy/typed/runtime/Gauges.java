package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.HeapUsage;
import dev.seaworthy.engine.evaluation.StateStatistics;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Copies of the few pairs of a state that other threads need: its sizes, and whether it is suspended. One thread at a
 * time updates them, and any may read.
 */
final class Gauges {
    private static final byte[] PARKED_KEY = TableFormat.SIZES.encodeKey(TableFormat.PARKED.table.name());

    private final Layout layout;
    private final AtomicReferenceArray<byte[]> values;

    /** 0 for tables on disk. */
    private volatile long heapBytes;

    /** The position of each pair. The replicas of a service share it. */
    static final class Layout {
        private final Map<byte[], Integer> slots = new TreeMap<>(Arrays::compareUnsigned);
        private final Map<String, Integer> tables = new TreeMap<>();
        private final Map<String, Integer> outboxes = new TreeMap<>();
        private final int suspended = add(State.SUSPENDED_KEY);
        private final int parked = add(PARKED_KEY);

        Layout(Schema schema) {
            schema.namesOf("table").forEach(it -> tables.put(it, add(TableFormat.SIZES.encodeKey(it))));
            schema.namesOf("outbox").forEach(it -> outboxes.put(it, add(OutboxFormat.sizeKeyOf(it))));
        }

        private int add(byte[] key) {
            slots.put(key, slots.size());
            return slots.size() - 1;
        }
    }

    Gauges(Layout layout) {
        this.layout = layout;
        values = new AtomicReferenceArray<>(layout.slots.size());
    }

    void load(Rows rows) {
        layout.slots.forEach((key, slot) -> values.set(slot, rows.get(key)));
    }

    /** @param value null if the pair is removed */
    void onChange(byte[] key, byte[] value) {
        Integer slot = key[0] == 0 || key[0] == '#' ? layout.slots.get(key) : null;
        if (slot != null) {
            values.set(slot, value);
        }
    }

    void onRows(Rows rows) {
        heapBytes = rows.base() == null ? rows.bytes() : 0;
    }

    /** See {@link Evaluator#heapUsage}. */
    HeapUsage heapUsage() {
        long bytes = heapBytes;
        long ofOutboxes = 0;
        for (int slot : layout.outboxes.values()) {
            ofOutboxes += numberOf(values.get(slot));
        }
        return new HeapUsage(bytes, Math.min(bytes, ofOutboxes));
    }

    boolean isSuspended() {
        return values.get(layout.suspended) != null;
    }

    StateStatistics statistics() {
        return new StateStatistics(read(layout.tables), read(layout.outboxes), numberOf(values.get(layout.parked)));
    }

    private Map<String, Long> read(Map<String, Integer> slots) {
        Map<String, Long> numbers = new TreeMap<>();
        slots.forEach((name, slot) -> numbers.put(name, numberOf(values.get(slot))));
        return numbers;
    }

    /** A stored counter; 0 if it is null. */
    static long numberOf(byte[] value) {
        return value == null ? 0 : Long.parseLong(new String(value, StandardCharsets.US_ASCII));
    }
}
