package dev.seaworthy.storage;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * An in-memory ordered store on a map that survives it: the next store on the same map finds what this one wrote. Tests
 * can damage the contents of the map.
 */
public class MemoryStore implements OrderedStore {
    private final NavigableMap<byte[], byte[]> disk;
    private boolean closed;
    private int writes;
    private int syncs;
    private RuntimeException failure;

    public MemoryStore(NavigableMap<byte[], byte[]> disk) {
        this.disk = disk;
    }

    /** An empty disk, ordered as the contract requires. */
    public static NavigableMap<byte[], byte[]> emptyDisk() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    /** An independent copy of a disk. */
    static NavigableMap<byte[], byte[]> copyOf(NavigableMap<byte[], byte[]> disk) {
        NavigableMap<byte[], byte[]> copy = emptyDisk();
        disk.forEach((key, value) -> copy.put(key, value.clone()));
        return copy;
    }

    /** Makes every write from now on fail with this exception. */
    void failWith(RuntimeException failure) {
        this.failure = failure;
    }

    /** The number of batches written. */
    int writes() {
        return writes;
    }

    /** The number of batches synced. */
    int syncs() {
        return syncs;
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        requireOpen();
        writes++;
        syncs += sync ? 1 : 0;
        if (failure != null) {
            throw failure;
        }
        for (WriteBatch.Change change : batch.changes()) {
            if (change.value() == null) {
                disk.remove(change.key());
            } else {
                disk.put(change.key().clone(), change.value().clone());
            }
        }
    }

    @Override
    public byte[] get(byte[] key) {
        requireOpen();
        byte[] value = disk.get(key);
        return value == null ? null : value.clone();
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        requireOpen();
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return;
        }
        for (Map.Entry<byte[], byte[]> pair : disk.subMap(from, to).entrySet()) {
            visitor.pair(pair.getKey().clone(), pair.getValue().clone());
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    private void requireOpen() {
        if (closed) {
            throw new StoreException("the memory store is closed");
        }
    }
}
