package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.codec.LimitExceededException;
import java.lang.ref.WeakReference;

/**
 * Fails a call that keeps so much of what it reads that the heap would run out, which could halt the replica. A limit
 * on the bytes read would also refuse a scan that keeps nothing.
 *
 * <p>The heap is measured after each collection that the JVM has made anyway. A call fails if it has taken half of what
 * was free, and less than a fifth is left even after a full collection. For one call; not thread safe.
 */
final class HeapGuard {
    private static final long CHECK_BYTES = 256 << 10;
    private static final int FREE_PART_MIN = 5;
    private static final int LARGE_OUTCOME_BYTES = 8 << 20;
    private static final long LOG_BYTES = 24 << 20;
    private static final int LOG_CACHE_PART = 16;

    private long uncheckedBytes;
    private long usedBytes;
    private long usedBytesMin = Long.MAX_VALUE;

    /** Cleared by the next collection; null before the first check. */
    private WeakReference<Object> sentinel;

    /** @throws LimitExceededException if the call must end */
    void onRead(long bytes) {
        uncheckedBytes += bytes;
        if (uncheckedBytes < CHECK_BYTES) {
            return;
        }
        uncheckedBytes = 0;
        if (!wasCollected()) {
            return;
        }
        if (isExceeded()) {
            // Old garbage must not count against the call.
            System.gc();
            if (isExceeded()) {
                throw new LimitExceededException(
                        "what it holds of the rows that it has read", limitBytes() - usedBytesMin, "bytes");
            }
        }
        sentinel = new WeakReference<>(new Object());
    }

    /**
     * Applying an outcome takes as much memory as the leader needs for its rows and its bytes together, and some more
     * for the log. A call must fail here rather than halt every replica there.
     *
     * @throws OutOfMemoryError if there is too little beyond those two
     */
    static void requireRoomToApply(int outcomeBytes) {
        if (outcomeBytes >= LARGE_OUTCOME_BYTES && lacksRoom()) {
            System.gc();
            if (lacksRoom()) {
                throw new OutOfMemoryError("the heap has no room to apply " + outcomeBytes + " bytes of changes");
            }
        }
    }

    private static boolean lacksRoom() {
        Runtime jvm = Runtime.getRuntime();
        long freeBytes = jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
        return freeBytes < LOG_BYTES + jvm.maxMemory() / LOG_CACHE_PART;
    }

    /** A collection that promotes the sentinel does not clear it, which is likely while a call keeps much. */
    private boolean wasCollected() {
        long previousBytes = usedBytes;
        measure();
        return sentinel == null || sentinel.refersTo(null) || usedBytes < previousBytes - CHECK_BYTES;
    }

    private void measure() {
        usedBytes = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private boolean isExceeded() {
        measure();
        usedBytesMin = Math.min(usedBytesMin, usedBytes);
        return usedBytes > limitBytes();
    }

    private long limitBytes() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return Math.max(heapBytes - heapBytes / FREE_PART_MIN, usedBytesMin + (heapBytes - usedBytesMin) / 2);
    }
}
