package dev.seaworthy.storage;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Range;

/**
 * Frees the disk space of deleted log entries, by manual compactions on a background thread.
 *
 * <p>LevelDB compacts a level when it is too large. Tombstones are much smaller than the entries that they delete, so
 * they can stay in an upper level while gigabytes of deleted entries lie below them, and every start reads those.
 *
 * <p>Used by one thread at a time.
 */
final class LevelDbReclaimer {
    /** Up to this many write buffers of deleted entries are left to LevelDB, which compacts level 0 at that size. */
    private static final int GARBAGE_BUFFERS_MAX = 4;

    /** A compaction cannot be interrupted, so one covers about this many write buffers, and closing waits for it. */
    private static final int SLICE_BUFFERS = 16;

    private final DB db;
    private final LevelDbGuard guard;
    private final long bufferBytes;

    /** All entries before this index are deleted from the log whose keys have this prefix. */
    private record Garbage(byte[] prefix, long endIndex) {
        byte[] keyOf(long index) {
            byte[] entryKey = KeyLayout.entryKey(index);
            return ByteBuffer.allocate(prefix.length + entryKey.length)
                    .put(prefix)
                    .put(entryKey)
                    .array();
        }
    }

    private volatile boolean closed;

    /** Null until the first request. */
    private Thread thread;

    /** Whether pairs may have been deleted since the whole store was last compacted. */
    private boolean hasDeletions = true;

    LevelDbReclaimer(DB db, LevelDbGuard guard, LevelDbOptions options) {
        this.db = db;
        this.guard = guard;
        bufferBytes = options.writeBufferBytes();
    }

    /**
     * Returns at once. A request that meets an earlier one is dropped; the next one for its log covers it.
     *
     * @param key the key of an entry, after the prefix of its log if several logs share the store
     */
    void reclaimBefore(byte[] key) {
        int prefixBytes = key.length - KeyLayout.ENTRY_KEY_BYTES;
        Garbage garbage = new Garbage(
                Arrays.copyOf(key, prefixBytes), KeyLayout.indexOf(Arrays.copyOfRange(key, prefixBytes, key.length)));
        if (isIdle() && tableBytes(garbage, 0, garbage.endIndex()) > GARBAGE_BUFFERS_MAX * bufferBytes) {
            thread = DaemonThreads.daemon("storage-reclaim", () -> reclaim(garbage));
            thread.start();
        }
    }

    void onDeleted() {
        hasDeletions = true;
    }

    /** Begins to compact the whole store, unless that would free nothing or another compaction runs. */
    void reclaimAll() {
        if (hasDeletions && isIdle() && guard.beginManualCompaction()) {
            hasDeletions = false;
            thread = DaemonThreads.daemon("storage-reclaim", () -> compact(null, null));
            thread.start();
        }
    }

    private boolean isIdle() {
        return thread == null || !thread.isAlive();
    }

    private void compact(byte[] first, byte[] last) {
        try {
            db.compactRange(first, last);
        } finally {
            guard.endManualCompaction();
        }
    }

    private void reclaim(Garbage garbage) {
        for (long from = 0; !closed && from < garbage.endIndex() && guard.beginManualCompaction(); ) {
            long to = sliceEnd(garbage, from);
            compact(garbage.keyOf(from), garbage.keyOf(to - 1));
            from = to;
        }
    }

    private long sliceEnd(Garbage garbage, long from) {
        long low = from + 1;
        long high = garbage.endIndex();
        while (low < high) {
            long middle = high - (high - low) / 2;
            if (tableBytes(garbage, from, middle) <= SLICE_BUFFERS * bufferBytes) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private long tableBytes(Garbage garbage, long fromIndex, long toIndex) {
        return db.getApproximateSizes(new Range(garbage.keyOf(fromIndex), garbage.keyOf(toIndex)))[0];
    }

    /** Waits until LevelDB is no longer in use, so that it can be closed. */
    void close() {
        closed = true;
        if (thread != null) {
            DaemonThreads.join(thread, () -> Long.MAX_VALUE);
        }
    }
}
