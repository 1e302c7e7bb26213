package dev.seaworthy.storage.log;

import java.util.Iterator;
import java.util.LinkedHashMap;

/**
 * The chunks that were read last. With many busy groups, a chunk has an entry of each of several neighbors, which a
 * start reads one after the other. Not thread safe.
 */
final class ChunkCache {
    /** The memory is released after so many batches without a read. */
    private static final int UNUSED_BATCHES_MAX = 256;

    private final long bytesMax;
    private final LinkedHashMap<Long, byte[]> chunks = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long bytes;
    private int unusedBatches;

    ChunkCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Null if the chunk is not cached. */
    byte[] get(long number) {
        unusedBatches = 0;
        return chunks.get(number);
    }

    void put(long number, byte[] chunk) {
        chunks.put(number, chunk);
        bytes += chunk.length;
        shrinkTo(bytesMax);
    }

    void onBatchWritten() {
        if (++unusedBatches == UNUSED_BATCHES_MAX) {
            shrinkTo(0);
        }
    }

    private void shrinkTo(long limit) {
        for (Iterator<byte[]> oldest = chunks.values().iterator(); bytes > limit; oldest.remove()) {
            bytes -= oldest.next().length;
        }
    }
}
