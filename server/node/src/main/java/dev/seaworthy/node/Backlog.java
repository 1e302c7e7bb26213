package dev.seaworthy.node;

import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * The number and total size of requests waiting for their outcome. Both are bounded, so that clients cannot exhaust the
 * memory by sending requests faster than they are answered, or while there is no leader. Thread-safe.
 */
@ApiStatus.Internal
public final class Backlog {
    private final int countMax;
    private final long bytesMax;
    private int count;
    private long bytes;
    /** Requests counted in whose answer has not been passed on yet. */
    private int unanswered;

    /** An empty backlog with a capacity in requests and in bytes. */
    public Backlog(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    /**
     * Admits a request if there is capacity. A request that exceeds the byte limit by itself is accepted if no other is
     * waiting.
     */
    public synchronized boolean enter(long size) {
        if (count >= countMax || count > 0 && bytes + size > bytesMax) {
            return false;
        }
        count++;
        bytes += size;
        unanswered++;
        return true;
    }

    /** Counts a request out, just before it is answered; requires the size passed to {@link #enter}. */
    public synchronized void leave(long size) {
        count--;
        bytes -= size;
    }

    /** Called after each {@link #leave}, when the answer has been passed on. */
    public synchronized void answered() {
        unanswered--;
        if (unanswered == 0) {
            notifyAll();
        }
    }

    /** How many requests wait. */
    public synchronized int count() {
        return count;
    }

    /** Their total size. */
    public synchronized long bytes() {
        return bytes;
    }

    /** Waits until every request has been answered or the time is over. */
    public synchronized void awaitAnswers(long nanos) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        long left = nanos;
        while (unanswered > 0 && left > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = deadline - System.nanoTime();
        }
    }
}
