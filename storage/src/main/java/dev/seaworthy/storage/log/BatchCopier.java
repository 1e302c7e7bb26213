package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.function.Supplier;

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

    /** The digest of all pairs of a log, with which a copy is verified. */
    public static String digestOf(OrderedStore store) {
        Digest digest = new Digest();
        store.scan(
                KeyLayout.BEFORE_ALL,
                KeyLayout.AFTER_ALL,
                (key, value) -> digest.add(key).add(value));
        return digest.hex();
    }

    /**
     * Reads a copy back.
     *
     * @param digest opens it again, and gives its digest
     * @throws StoreException if it differs; never one that reports damage, because the original has none
     */
    public static void verify(String expected, Supplier<String> digest) {
        StoreException damage = null;
        try {
            if (digest.get().equals(expected)) {
                return;
            }
        } catch (DamagedStoreException | AmnesiaException e) {
            damage = e;
        }
        throw new StoreException(
                "the log stays as it was, because its copy differs from what was written: look at the disk", damage);
    }
}
