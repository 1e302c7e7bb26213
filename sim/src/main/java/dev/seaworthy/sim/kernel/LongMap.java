package dev.seaworthy.sim.kernel;

import dev.seaworthy.engine.core.Digest;

/** A map from longs to longs that allocates only when it grows. Nothing is ever removed. */
public final class LongMap {
    private static final int INITIAL_CAPACITY = 64;

    private long[] keys = new long[INITIAL_CAPACITY];
    private long[] values = new long[INITIAL_CAPACITY];
    private boolean[] used = new boolean[INITIAL_CAPACITY];
    private int size;

    /** The value of this key; 0 if it has none. */
    public long get(long key) {
        return values[slotOf(key)];
    }

    /** Sets the value of a key, replacing any earlier one. */
    public void put(long key, long value) {
        int slot = slotOf(key);
        if (!used[slot]) {
            used[slot] = true;
            keys[slot] = key;
            size++;
        }
        values[slot] = value;
        if (2 * size > keys.length) {
            grow();
        }
    }

    /** Adds one to the value of a key, and returns the value that it had before. */
    public long increment(long key) {
        long before = get(key);
        put(key, before + 1);
        return before;
    }

    private int slotOf(long key) {
        int mask = keys.length - 1;
        int slot = (int) Digest.mix(key) & mask;
        while (used[slot] && keys[slot] != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldKeys = keys;
        long[] oldValues = values;
        keys = new long[2 * oldKeys.length];
        values = new long[2 * oldKeys.length];
        used = new boolean[2 * oldKeys.length];
        size = 0;
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldValues[i] != 0) {
                put(oldKeys[i], oldValues[i]);
            }
        }
    }
}
