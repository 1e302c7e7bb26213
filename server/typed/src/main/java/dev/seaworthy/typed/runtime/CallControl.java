package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Connects the calls of one worker with the replica, which watches their progress and can cancel them. Only
 * {@link #progress}, {@link #isCancelled}, {@link #cancel} and {@link #timeOut} are for other threads than the worker.
 */
class CallControl {
    /** For commands that every replica runs: their result must not depend on its speed or its heap. */
    static final CallControl NONE = new CallControl() {
        @Override
        void onRead(byte[] key, byte[] value) {}

        @Override
        void onProgress() {}

        @Override
        <T> T fromDatabase(Supplier<T> read) {
            return read.get();
        }
    };

    /** Whether a call was postponed because the cluster has not reached the version of this code. */
    volatile boolean awaitsVersion;

    private final AtomicLong progress = new AtomicLong();
    private volatile boolean cancelled;

    // Used by the worker.
    private HeapGuard heap;
    private StoreException databaseFailure;
    private boolean wasInterrupted;

    // Guarded by this object's lock. The thread is null between calls.
    private Thread thread;
    private String method = "a call";
    private String timerId;
    private Runnable onReturn = () -> {};

    synchronized void onCallBegun(String name, String ofTimer) {
        thread = Thread.currentThread();
        method = name;
        timerId = ofTimer;
        heap = new HeapGuard();
        wasInterrupted = thread.isInterrupted();
    }

    synchronized void onCallEnded() {
        thread = null;
        onReturn.run();
        onReturn = () -> {};
        if (!wasInterrupted) {
            // Neither a cancellation nor the rules may interrupt whatever this thread does next.
            var _ = Thread.interrupted();
        }
    }

    /** Reads stored bytes, without any of the user's code. */
    <T> T fromDatabase(Supplier<T> read) {
        try {
            return read.get();
        } catch (StoreException e) {
            databaseFailure = e;
            throw e;
        }
    }

    /** Throws the failure of such a read, whatever the rules have made of it. */
    void requireIntactDatabase() {
        if (databaseFailure != null) {
            throw databaseFailure;
        }
    }

    void onRead(byte[] key, byte[] value) {
        if (heap != null && value != null) {
            heap.onRead((long) key.length + value.length + Rows.OVERHEAD_BYTES);
        }
    }

    /** Only for work that must end: scans and writes. A loop over the same rows is none. */
    void onProgress() {
        progress.lazySet(progress.get() + 1);
    }

    /** Returns the next row of a scan; null at its end. */
    Map.Entry<byte[], byte[]> next(RowCursor cursor) {
        Map.Entry<byte[], byte[]> row = fromDatabase(cursor::next);
        if (row != null) {
            onProgress();
            onRead(row.getKey(), row.getValue());
        }
        return row;
    }

    long progress() {
        return progress.get();
    }

    boolean isCancelled() {
        return cancelled;
    }

    void requireWanted() {
        if (cancelled) {
            throw new CancellationException("the call has timed out, or its leader was deposed");
        }
    }

    /** The current call ends at its next use of the transaction, or if it waits for something. */
    synchronized void cancel(Definition definition) {
        cancel(definition, definition.options.callTimeout());
    }

    private void cancel(Definition definition, Duration grace) {
        if (!cancelled && thread != null) {
            onReturn = definition.stuckCalls.add(method, grace);
            cancelled = true;
            thread.interrupt();
        }
        cancelled = true;
    }

    /** Cancels the current call, which counts as stuck until it returns. The failure has the stack where it was. */
    synchronized CallFailure timeOut(Definition definition) {
        CallFailure failure = Failures.timeout(definition, method, timerId);
        Throwable place = null;
        if (thread != null) {
            place = new TimeoutException("the call was here");
            place.setStackTrace(thread.getStackTrace());
        }
        cancel(definition, Duration.ZERO);
        return new CallFailure(method, timerId, failure.cause(), failure.description(), place);
    }
}
