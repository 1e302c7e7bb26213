package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.math.BigInteger;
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
public final class LevelDbReclaimer {
    /** Up to this many write buffers of deleted entries are left to LevelDB, which compacts level 0 at that size. */
    private static final int GARBAGE_BUFFERS_MAX = 4;

    /** A compaction cannot be interrupted, so one covers about this many write buffers, and closing waits for it. */
    private static final int SLICE_BUFFERS = 16;

    /** No key is longer. Padded to this length, keys are numbers, so a range of them can be halved. */
    private static final int KEY_BYTES = 32;

    private static final BigInteger LAST_KEY =
            BigInteger.ONE.shiftLeft(KEY_BYTES * Byte.SIZE).subtract(BigInteger.ONE);

    private final DB db;
    private final LevelDbGuard guard;
    private final long bufferBytes;

    private volatile boolean closed;

    /** Null until the first request. */
    private Thread thread;

    /** Whether pairs may have been deleted since the whole store was last compacted. */
    private boolean hasDeletions = true;

    public LevelDbReclaimer(DB db, LevelDbGuard guard, LevelDbOptions options) {
        this.db = db;
        this.guard = guard;
        bufferBytes = options.writeBufferBytes();
    }

    /**
     * Returns at once. A request that meets an earlier one is dropped; the next one for its log covers it.
     *
     * @param key the key of an entry, after the prefix of its log if several logs share the store
     */
    public void reclaimBefore(byte[] key) {
        BigInteger first = numberOf(Arrays.copyOf(key, key.length - Long.BYTES));
        BigInteger end = numberOf(key);
        if (isIdle() && tableBytes(first, end) > GARBAGE_BUFFERS_MAX * bufferBytes) {
            start(first, end);
        }
    }

    public void onDeleted() {
        hasDeletions = true;
    }

    /** Begins to compact the whole store, unless that would free nothing or another compaction runs. */
    public void reclaimAll() {
        if (hasDeletions && isIdle()) {
            hasDeletions = false;
            start(BigInteger.ZERO, LAST_KEY);
        }
    }

    /** Whether no compaction of this class is running. Only the calling thread can start one. */
    public boolean isIdle() {
        return thread == null || !thread.isAlive();
    }

    private void start(BigInteger first, BigInteger end) {
        if (!LevelDbFirstUse.isNative(db)) {
            // A simulation has one thread.
            reclaim(first, end);
            return;
        }
        thread = DaemonThreads.daemon("storage-reclaim", () -> reclaim(first, end));
        thread.start();
    }

    private void reclaim(BigInteger first, BigInteger end) {
        for (BigInteger from = first; !closed && from.compareTo(end) < 0 && guard.beginManualCompaction(); ) {
            BigInteger to = sliceEnd(from, end);
            try {
                db.compactRange(keyOf(from), keyOf(to.subtract(BigInteger.ONE)));
            } finally {
                guard.endManualCompaction();
            }
            from = to;
        }
    }

    private BigInteger sliceEnd(BigInteger from, BigInteger end) {
        BigInteger low = from.add(BigInteger.ONE);
        BigInteger high = end;
        while (low.compareTo(high) < 0) {
            BigInteger middle = high.subtract(high.subtract(low).shiftRight(1));
            if (tableBytes(from, middle) <= SLICE_BUFFERS * bufferBytes) {
                low = middle;
            } else {
                high = middle.subtract(BigInteger.ONE);
            }
        }
        return low;
    }

    private long tableBytes(BigInteger from, BigInteger to) {
        return db.getApproximateSizes(new Range(keyOf(from), keyOf(to)))[0];
    }

    private static BigInteger numberOf(byte[] key) {
        return new BigInteger(1, Arrays.copyOf(key, KEY_BYTES));
    }

    /** The added bit keeps the leading zeros. */
    private static byte[] keyOf(BigInteger number) {
        return Arrays.copyOfRange(number.setBit(KEY_BYTES * Byte.SIZE).toByteArray(), 1, 1 + KEY_BYTES);
    }

    /** Waits until LevelDB is no longer in use, so that it can be closed. */
    public void close() {
        closed = true;
        if (thread != null) {
            DaemonThreads.join(thread, () -> Long.MAX_VALUE);
        }
    }
}
