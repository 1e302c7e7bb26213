package dev.seaworthy.storage.log;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;

/** Writes the pairs of a scan to a store, in synced batches. Not thread-safe, and not part of the supported API. */
public final class BatchCopier implements OrderedStore.Visitor {
    private static final int BATCH_BYTES = 1 << 20;

    private final OrderedStore target;
    private WriteBatch batch = new WriteBatch();
    private long bytes;

    public BatchCopier(OrderedStore target) {
        this.target = target;
    }

    @Override
    public void pair(byte[] key, byte[] value) {
        batch.put(key, value);
        bytes += value.length;
        if (bytes >= BATCH_BYTES) {
            flush();
        }
    }

    /** Writes the pairs that are left. To be called after the scan. */
    public void flush() {
        target.write(batch, true);
        batch = new WriteBatch();
        bytes = 0;
    }
}
