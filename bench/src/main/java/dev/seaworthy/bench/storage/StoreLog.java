package dev.seaworthy.bench.storage;

import dev.seaworthy.storage.EntryRecord;
import dev.seaworthy.storage.KeyLayout;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import java.util.Random;

/**
 * Imitates a replica's log on an ordered store: one key per entry, one synced batch per group. Old entries are deleted
 * in bulk once the log exceeds the size to keep by a quarter.
 */
final class StoreLog implements SyncedLog {
    private final OrderedStore store;
    private final byte[] value;
    private final long keep;
    private final boolean sync;
    private long first = 1;
    private long next = 1;

    /**
     * Creates an empty log.
     *
     * @param store an empty store, which is closed with the log
     * @param payloadBytes the payload of each entry
     * @param keepBytes how much of the log to keep
     * @param sync whether each group is durable when {@link #append} returns
     */
    StoreLog(OrderedStore store, int payloadBytes, long keepBytes, boolean sync) {
        this.store = store;
        value = new byte[EntryRecord.OVERHEAD_BYTES + payloadBytes];
        new Random(1).nextBytes(value);
        keep = keepBytes / value.length;
        this.sync = sync;
    }

    @Override
    public void append(int entries) {
        WriteBatch batch = new WriteBatch();
        if (next - first > keep + keep / 4) {
            for (; first < next - keep; first++) {
                batch.delete(KeyLayout.entryKey(first));
            }
        }
        for (int i = 0; i < entries; i++) {
            batch.put(KeyLayout.entryKey(next++), value);
        }
        store.write(batch, sync);
    }

    @Override
    public void close() {
        store.close();
    }
}
