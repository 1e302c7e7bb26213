package dev.seaworthy.kv.watch;

import dev.seaworthy.kv.KeyRange;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds the watchers of a key. Most watch a single key or all keys with a prefix, which takes one look per length of
 * prefix; other ranges are compared one by one. Not thread safe.
 */
final class WatchIndex<W> {
    private final TreeMap<byte[], Set<W>> singles = new TreeMap<>(Arrays::compareUnsigned);
    private final TreeMap<byte[], Set<W>> prefixes = new TreeMap<>(Arrays::compareUnsigned);
    /** How many different prefixes have each length. */
    private final TreeMap<Integer, Integer> prefixLengths = new TreeMap<>();

    private final TreeMap<KeyRange, Set<W>> ranges = new TreeMap<>((a, b) -> {
        int side = Arrays.compareUnsigned(a.first(), b.first());
        return side != 0 ? side : Arrays.compareUnsigned(a.end(), b.end());
    });
    private int size;

    int size() {
        return size;
    }

    void add(KeyRange keys, W watcher) {
        boolean added;
        if (keys.isSingle()) {
            added = at(singles, keys.first()).add(watcher);
        } else if (isPrefix(keys)) {
            if (!prefixes.containsKey(keys.first())) {
                prefixLengths.merge(keys.first().length, 1, Integer::sum);
            }
            added = at(prefixes, keys.first()).add(watcher);
        } else {
            added = at(ranges, keys).add(watcher);
        }
        size += added ? 1 : 0;
    }

    void remove(KeyRange keys, W watcher) {
        boolean removed;
        if (keys.isSingle()) {
            removed = remove(singles, keys.first(), watcher);
        } else if (isPrefix(keys)) {
            removed = remove(prefixes, keys.first(), watcher);
            if (removed && !prefixes.containsKey(keys.first())) {
                prefixLengths.computeIfPresent(keys.first().length, (length, count) -> count == 1 ? null : count - 1);
            }
        } else {
            removed = remove(ranges, keys, watcher);
        }
        size -= removed ? 1 : 0;
    }

    private static boolean isPrefix(KeyRange keys) {
        return keys.equals(KeyRange.prefix(keys.first()));
    }

    private static <K, W> Set<W> at(Map<K, Set<W>> map, K key) {
        return map.computeIfAbsent(key, absent -> new LinkedHashSet<>(2));
    }

    private static <K, W> boolean remove(Map<K, Set<W>> map, K key, W watcher) {
        Set<W> watchers = map.get(key);
        boolean removed = watchers != null && watchers.remove(watcher);
        if (removed && watchers.isEmpty()) {
            map.remove(key);
        }
        return removed;
    }

    /** Visits the watchers of a key. */
    void visit(byte[] key, Consumer<W> visitor) {
        visit(singles.get(key), visitor);
        for (int length : prefixLengths.keySet()) {
            if (length > key.length) {
                break;
            }
            visit(prefixes.get(Arrays.copyOf(key, length)), visitor);
        }
        for (Map.Entry<KeyRange, Set<W>> entry : ranges.entrySet()) {
            if (Arrays.compareUnsigned(entry.getKey().first(), key) > 0) {
                break;
            }
            if (entry.getKey().contains(key)) {
                visit(entry.getValue(), visitor);
            }
        }
    }

    private static <W> void visit(Set<W> watchers, Consumer<W> visitor) {
        if (watchers != null) {
            watchers.forEach(visitor);
        }
    }

    void forEach(Consumer<W> visitor) {
        singles.values().forEach(watchers -> watchers.forEach(visitor));
        prefixes.values().forEach(watchers -> watchers.forEach(visitor));
        ranges.values().forEach(watchers -> watchers.forEach(visitor));
    }
}
