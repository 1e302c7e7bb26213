package dev.seaworthy.storage.log;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads a store, and keeps all changes in memory. Opening a log writes to it, which LevelDB refuses once a compaction
 * has met a damaged block. Not thread safe, and not part of the supported API.
 */
public final class OverlayStore implements OrderedStore {
    private final OrderedStore below;

    /** Null for a deleted key. */
    private final TreeMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);

    /** Closing this store closes that one. */
    public OverlayStore(OrderedStore below) {
        this.below = below;
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        batch.changes().forEach(it -> changes.put(it.key(), it.value()));
    }

    @Override
    public byte[] get(byte[] key) {
        return changes.containsKey(key) ? changes.get(key) : below.get(key);
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return;
        }
        TreeMap<byte[], byte[]> left = new TreeMap<>(changes.subMap(from, to));
        below.scan(from, to, (key, value) -> {
            left.put(key, left.getOrDefault(key, value));
            drain(left.headMap(key, true), visitor);
        });
        drain(left, visitor);
    }

    private static void drain(Map<byte[], byte[]> pairs, Visitor visitor) {
        pairs.forEach((key, value) -> {
            if (value != null) {
                visitor.pair(key, value);
            }
        });
        pairs.clear();
    }

    @Override
    public void close() {
        below.close();
    }
}
