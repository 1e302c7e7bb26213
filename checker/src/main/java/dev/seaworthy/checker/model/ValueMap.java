package dev.seaworthy.checker.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;

/**
 * An immutable map of values. A modified copy shares all but one path with the original, so that thousands of states of
 * one history fit into memory and compare quickly.
 *
 * <p>The map is a trie over the mixed bits of the keys' hashes, with four bits per level. Its shape depends on the
 * content alone, except for the order of keys whose 32 mixed bits are equal. Because iteration would follow hash order,
 * the map offers none, only {@link #describe}.
 */
final class ValueMap {
    static final ValueMap EMPTY = new ValueMap(0, 0, 0, new Object[0]);

    /** A larger state is described by its size: a page describes one for each operation. */
    static final int DESCRIBED_MAX = 50;

    private static final int BITS = 4;
    private static final int MASK = (1 << BITS) - 1;
    private static final int DEPTH_MAX = Integer.SIZE / BITS;

    private record Entry(int mixed, Object key, Object value) {
        int hash() {
            return mix(mixed + value.hashCode());
        }
    }

    /** Which of the 16 children exist; unused at the bottom level, where the slots are entries with equal hashes. */
    private final int children;

    private final int size;
    private final int hash;
    /** The children, each an Entry or a ValueMap. */
    private final Object[] slots;

    private ValueMap(int children, int size, int hash, Object[] slots) {
        this.children = children;
        this.size = size;
        this.hash = hash;
        this.slots = slots;
    }

    int size() {
        return size;
    }

    boolean contains(Object key) {
        return find(key) != null;
    }

    Object get(Object key, Object otherwise) {
        Entry entry = find(key);
        return entry == null ? otherwise : entry.value();
    }

    private Entry find(Object key) {
        int mixed = mix(key.hashCode());
        Object slot = this;
        for (int depth = 0; slot instanceof ValueMap node; depth++) {
            int at = node.indexOf(key, mixed, depth);
            slot = at < 0 ? null : node.slots[at];
        }
        return slot instanceof Entry entry
                        && entry.mixed() == mixed
                        && entry.key().equals(key)
                ? entry
                : null;
    }

    /** The slot for a key; if there is none, -1 minus the place for one. */
    private int indexOf(Object key, int mixed, int depth) {
        if (depth < DEPTH_MAX) {
            int at = Integer.bitCount(children & (bit(mixed, depth) - 1));
            return (children & bit(mixed, depth)) == 0 ? -1 - at : at;
        }
        for (int at = 0; at < slots.length; at++) {
            if (((Entry) slots[at]).key().equals(key)) {
                return at;
            }
        }
        return -1;
    }

    private static int bit(int mixed, int depth) {
        return depth == DEPTH_MAX ? 0 : 1 << (mixed >>> (depth * BITS) & MASK);
    }

    /** This map with a value for the key. */
    ValueMap with(Object key, Object value) {
        return with(new Entry(mix(key.hashCode()), key, value), 0);
    }

    /** This map without the key, or this map itself if it does not contain the key. */
    ValueMap without(Object key) {
        Entry entry = find(key);
        return entry == null ? this : without(entry, 0);
    }

    private ValueMap with(Entry entry, int depth) {
        int at = indexOf(entry.key(), entry.mixed(), depth);
        if (at < 0) {
            Object[] longer = new Object[slots.length + 1];
            System.arraycopy(slots, 0, longer, 0, -1 - at);
            longer[-1 - at] = entry;
            System.arraycopy(slots, -1 - at, longer, -at, slots.length + 1 + at);
            return new ValueMap(children | bit(entry.mixed(), depth), size + 1, hash + entry.hash(), longer);
        }
        Object[] changed = slots.clone();
        if (slots[at] instanceof Entry old
                && old.mixed() == entry.mixed()
                && old.key().equals(entry.key())) {
            changed[at] = entry;
            return new ValueMap(children, size, hash - old.hash() + entry.hash(), changed);
        }
        ValueMap below = slots[at] instanceof ValueMap node ? node : EMPTY.with((Entry) slots[at], depth + 1);
        ValueMap next = below.with(entry, depth + 1);
        changed[at] = next;
        return new ValueMap(children, size - below.size + next.size, hash - below.hash + next.hash, changed);
    }

    private ValueMap without(Entry entry, int depth) {
        int at = indexOf(entry.key(), entry.mixed(), depth);
        if (slots[at] instanceof ValueMap below) {
            ValueMap smaller = below.without(entry, depth + 1);
            Object[] changed = slots.clone();
            // A node with a single entry is replaced by it, or the shape would depend on past removals.
            changed[at] = smaller.size == 1 ? smaller.slots[0] : smaller;
            return new ValueMap(children, size - 1, hash - entry.hash(), changed);
        }
        Object[] shorter = Arrays.copyOf(slots, slots.length - 1);
        System.arraycopy(slots, at + 1, shorter, at, shorter.length - at);
        return new ValueMap(children & ~bit(entry.mixed(), depth), size - 1, hash - entry.hash(), shorter);
    }

    private static int mix(int hash) {
        int mixed = hash * 0x9E3779B9;
        return mixed ^ mixed >>> 16;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof ValueMap that && isSameAs(that, 0);
    }

    @SuppressWarnings("ReferenceEquality") // equal references skip the comparison of shared parts
    private boolean isSameAs(ValueMap that, int depth) {
        if (size != that.size || hash != that.hash || children != that.children) {
            return false;
        }
        if (depth == DEPTH_MAX) {
            return Arrays.asList(slots).containsAll(Arrays.asList(that.slots));
        }
        for (int i = 0; i < slots.length; i++) {
            Object one = slots[i];
            Object two = that.slots[i];
            boolean same = one == two
                    || (one instanceof ValueMap below
                            ? two instanceof ValueMap other && below.isSameAs(other, depth + 1)
                            : one.equals(two));
            if (!same) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** The texts of the entries, sorted; or their number, with this plural, if they are too many. */
    String describe(String plural, BiFunction<Object, Object, String> entryText) {
        if (size > DESCRIBED_MAX) {
            return size + " " + plural;
        }
        List<String> texts = new ArrayList<>(size);
        collect(texts, entryText);
        texts.sort(null);
        return texts.toString();
    }

    private void collect(List<String> texts, BiFunction<Object, Object, String> entryText) {
        for (Object slot : slots) {
            if (slot instanceof ValueMap below) {
                below.collect(texts, entryText);
            } else {
                texts.add(entryText.apply(((Entry) slot).key(), ((Entry) slot).value()));
            }
        }
    }

    @Override
    public String toString() {
        return describe("keys", (key, value) -> key + "=" + value);
    }
}
