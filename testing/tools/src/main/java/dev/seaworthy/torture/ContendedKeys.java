package dev.seaworthy.torture;

import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

/**
 * A handful of keys that all clients use at the same time. After some hundred operations a key makes way for a new one:
 * a checker looks at each key for itself, and what is of unknown outcome stays possible for as long as its key is used.
 * Any thread.
 */
final class ContendedKeys {
    private static final int OPERATIONS_MAX = 300;

    private final List<String> prefixes;
    private final AtomicIntegerArray taken;
    private final AtomicReferenceArray<ObservedValue> seen;

    /**
     * A value that a client has observed.
     *
     * @param value null where there was none
     */
    record ObservedValue(String key, String value) {}

    /** @param prefixes one for each group */
    ContendedKeys(int slotsMin, List<String> prefixes) {
        this.prefixes = prefixes;
        int slots = Math.max(slotsMin, prefixes.size());
        taken = new AtomicIntegerArray(slots);
        seen = new AtomicReferenceArray<>(slots);
    }

    int slots() {
        return taken.length();
    }

    /** The key that is in use at a slot. */
    String currentKey(int slot) {
        return key(slot, taken.getAndIncrement(slot));
    }

    /** All keys that have been in use at a slot. */
    List<String> used(int slot) {
        return IntStream.iterate(0, use -> use < taken.get(slot), use -> use + OPERATIONS_MAX)
                .mapToObj(use -> key(slot, use))
                .toList();
    }

    /** Whether the key is in the group whose leader the faults aim at. */
    boolean isInFirstGroup(String key) {
        return key.startsWith(prefixes.get(0));
    }

    private String key(int slot, int use) {
        return prefixes.get(slot % prefixes.size()) + "k" + slot + "." + use / OPERATIONS_MAX;
    }

    /** Records a value of a key that a client has just observed. */
    void recordValue(int slot, String key, String value) {
        seen.set(slot, new ObservedValue(key, value));
    }

    /** What was seen of this key last; null where nothing was. */
    String lastSeen(int slot, String key) {
        ObservedValue last = seen.get(slot);
        return last != null && last.key().equals(key) ? last.value() : null;
    }
}
