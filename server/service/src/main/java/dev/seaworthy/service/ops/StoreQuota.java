package dev.seaworthy.service.ops;

import dev.seaworthy.kv.mvcc.StoreView;

/** The part of the heap that the store may take. */
public final class StoreQuota {
    /**
     * The {@linkplain StoreView#footprint footprint} above which nothing is added to the store, in bytes. It is 60 % of
     * the heap, and down to a third of heaps below 320 MiB, in which the fixed costs of a member weigh more.
     */
    public static final long BYTES_MAX = bytesMax(Runtime.getRuntime().maxMemory());

    private static final long RESERVE_BYTES = 128L << 20;

    private StoreQuota() {}

    private static long bytesMax(long heapBytes) {
        return Math.max(heapBytes / 3, Math.min(heapBytes / 5 * 3, heapBytes - RESERVE_BYTES));
    }
}
