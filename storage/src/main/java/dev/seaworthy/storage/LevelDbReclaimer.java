package dev.seaworthy.storage;

import dev.seaworthy.storage.concurrent.DaemonThreads;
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

    /** All entries before this index are deleted. */
    private volatile long endIndex;

    private volatile boolean closed;

    /** Null until the first request. */
    private Thread thread;

    LevelDbReclaimer(DB db, LevelDbGuard guard, LevelDbOptions options) {
        this.db = db;
        this.guard = guard;
        bufferBytes = options.writeBufferBytes();
    }

    /** Returns at once. If the request meets the end of an earlier one, the next request covers it. */
    void reclaimBefore(long index) {
        endIndex = index;
        if ((thread == null || !thread.isAlive()) && tableBytes(0, index) > GARBAGE_BUFFERS_MAX * bufferBytes) {
            thread = DaemonThreads.daemon("storage-reclaim", this::reclaim);
            thread.start();
        }
    }

    private void reclaim() {
        for (long from = 0; !closed && from < endIndex && guard.beginManualCompaction(); ) {
            long to = sliceEnd(from, endIndex);
            try {
                db.compactRange(KeyLayout.entryKey(from), KeyLayout.entryKey(to - 1));
            } finally {
                guard.endManualCompaction();
            }
            from = to;
        }
    }

    private long sliceEnd(long from, long end) {
        long low = from + 1;
        long high = end;
        while (low < high) {
            long middle = high - (high - low) / 2;
            if (tableBytes(from, middle) <= SLICE_BUFFERS * bufferBytes) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private long tableBytes(long fromIndex, long toIndex) {
        return db.getApproximateSizes(new Range(KeyLayout.entryKey(fromIndex), KeyLayout.entryKey(toIndex)))[0];
    }

    /** Waits until LevelDB is no longer in use, so that it can be closed. */
    void close() {
        closed = true;
        if (thread != null) {
            DaemonThreads.join(thread, () -> Long.MAX_VALUE);
        }
    }
}
