package dev.seaworthy.node;

import dev.seaworthy.node.runtime.CallbackExecutor;
import dev.seaworthy.node.runtime.Inbox;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Pending requests of one kind, bounded in number and bytes. Each receives exactly one outcome, whatever happens to the
 * replica.
 *
 * @param <T> the replica, or the host
 * @param <O> the outcome
 */
final class PendingRequests<T, O> {
    /**
     * Outcomes that do not come from the replica.
     *
     * @param overloaded too many requests are waiting; this one was not accepted
     * @param stopped the request did not reach the replica and never will
     * @param lost the request reached the replica, which ended without an outcome
     */
    record FailureOutcomes<O>(Supplier<O> overloaded, Supplier<O> stopped, Supplier<O> lost) {}

    private final class Request {
        private final CompletableFuture<O> future = new CompletableFuture<>();
        private final AtomicBoolean completed = new AtomicBoolean();
        private final long bytes;
        private final Consumer<O> onEnd;
        private volatile boolean delivered;

        // Its place in a circular list, guarded by the lock. A hash set would cost more than the rest of a read.
        private Request previous = this;
        private Request next = this;

        Request(long bytes, Consumer<O> onEnd) {
            this.bytes = bytes;
            this.onEnd = onEnd;
        }
    }

    private final Inbox<T> inbox;
    private final CallbackExecutor callbacks;
    private final FailureOutcomes<O> ends;
    private final int countMax;
    private final long bytesMax;

    // Guarded by this object's lock.
    private final Request head = new Request(0, outcome -> {});
    private int count;
    private long bytes;
    private boolean closed;

    PendingRequests(Inbox<T> inbox, CallbackExecutor callbacks, FailureOutcomes<O> ends, int countMax, long bytesMax) {
        this.inbox = inbox;
        this.callbacks = callbacks;
        this.ends = ends;
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    /**
     * Submits a request to the replica. One that exceeds the limit on bytes by itself is accepted if it is alone.
     *
     * @param size how many bytes the request occupies while it waits
     * @param submit passes the request to the replica, on the loop; the consumer takes the outcome there
     */
    CompletableFuture<O> submit(long size, BiConsumer<T, Consumer<O>> submit) {
        return submit(size, submit, outcome -> {});
    }

    /**
     * @param onEnd gets the outcome of an accepted request after the callbacks of its future, even if the caller has
     *     ended that
     */
    CompletableFuture<O> submit(long size, BiConsumer<T, Consumer<O>> submit, Consumer<O> onEnd) {
        Request request = new Request(size, onEnd);
        synchronized (this) {
            if (closed) {
                return CompletableFuture.completedFuture(ends.stopped().get());
            }
            if (count >= countMax || count > 0 && bytes + size > bytesMax) {
                return CompletableFuture.completedFuture(ends.overloaded().get());
            }
            count++;
            bytes += size;
            request.previous = head.previous;
            request.next = head;
            head.previous.next = request;
            head.previous = request;
        }
        boolean taken = inbox.addRequest(replica -> {
            request.delivered = true;
            submit.accept(replica, outcome -> completeRequest(request, outcome));
        });
        if (!taken) {
            completeRequest(request, ends.stopped().get());
            callbacks.flush();
        }
        return request.future;
    }

    private synchronized void remove(Request request) {
        request.previous.next = request.next;
        request.next.previous = request.previous;
        // A dead request in the old generation would otherwise keep all later ones alive.
        request.previous = null;
        request.next = null;
        bytes -= request.bytes;
        if (--count == 0) {
            notifyAll();
        }
    }

    /** Runs a task on the loop, after the requests so far have reached the replica. */
    void executeInOrder(Runnable task) {
        inbox.addRequest(replica -> task.run());
    }

    /** Accepts no more requests. */
    synchronized void close() {
        closed = true;
    }

    /** The number of pending requests. */
    synchronized int count() {
        return count;
    }

    /** Waits until no request is pending or the time is over. */
    synchronized void awaitNone(long nanos) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        for (long left = nanos; count > 0 && left > 0; left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    /**
     * Called when the loop has ended: completes the pending requests, depending on whether they had reached the
     * replica.
     */
    synchronized void endAll() {
        closed = true;
        for (Request request = head.next; !request.equals(head); request = request.next) {
            completeRequest(request, (request.delivered ? ends.lost() : ends.stopped()).get());
        }
    }

    private void completeRequest(Request request, O outcome) {
        if (request.completed.compareAndSet(false, true)) {
            try {
                callbacks.add(() -> {
                    // Before the caller hears of it, because the caller may close the node, which waits for this.
                    remove(request);
                    request.future.complete(outcome);
                    request.onEnd.accept(outcome);
                });
            } catch (OutOfMemoryError e) {
                request.completed.set(false);
                throw e;
            }
        }
    }
}
