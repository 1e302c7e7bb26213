package dev.seaworthy.storage.group;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The keys of a store that begin with a prefix. Writes go to a sink, which decides when they take effect. */
public final class PrefixedStore implements OrderedStore {
    private final OrderedStore store;
    private final byte[] prefix;
    private final Consumer<WriteBatch> sink;

    /** Everything written since {@link #beginEmpty}; null otherwise. */
    private TreeMap<byte[], byte[]> staged;

    /** @param sink takes each batch, with the prefix added to its keys */
    public PrefixedStore(OrderedStore store, byte[] prefix, Consumer<WriteBatch> sink) {
        this.store = store;
        this.prefix = prefix;
        this.sink = sink;
    }

    /** Serves reads from memory until {@link #endEmpty}, so that a new log can be opened before it is written. */
    void beginEmpty() {
        staged = new TreeMap<>(Arrays::compareUnsigned);
    }

    void endEmpty() {
        staged = null;
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        WriteBatch prefixed = new WriteBatch();
        for (WriteBatch.Change change : batch.changes()) {
            prefixed.changes().add(new WriteBatch.Change(prefixed(change.key()), change.value()));
            if (staged != null) {
                staged.compute(change.key(), (key, old) -> change.value());
            }
        }
        sink.accept(prefixed);
    }

    @Override
    public byte[] get(byte[] key) {
        return staged == null ? store.get(prefixed(key)) : staged.get(key);
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        if (staged != null) {
            staged.subMap(from, to).forEach(visitor::pair);
            return;
        }
        store.scan(
                prefixed(from),
                prefixed(to),
                (key, value) -> visitor.pair(Arrays.copyOfRange(key, prefix.length, key.length), value));
    }

    /**
     * Deletes the keys of a log or of its slots below this one, and succeeds despite damage. Entries that cannot be
     * found then stay until the store is rebuilt. The other records must not, because a recovered catalog gets the same
     * prefix.
     */
    void deleteBefore(byte[] end, List<byte[]> recordKeys) {
        WriteBatch deletes = new WriteBatch();
        try {
            scan(new byte[0], end, (key, value) -> deletes.delete(key));
        } catch (StoreException unreadable) {
            recordKeys.forEach(deletes::delete);
        }
        write(deletes, true);
    }

    @Override
    public void reclaimEntriesBefore(byte[] entryKey) {
        store.reclaimEntriesBefore(prefixed(entryKey));
    }

    private byte[] prefixed(byte[] key) {
        byte[] whole = Arrays.copyOf(prefix, prefix.length + key.length);
        System.arraycopy(key, 0, whole, prefix.length, key.length);
        return whole;
    }

    /** The shared store stays open. */
    @Override
    public void close() {}
}
