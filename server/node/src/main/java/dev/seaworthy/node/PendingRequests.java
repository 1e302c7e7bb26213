package dev.seaworthy.node;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.node.runtime.CallbackExecutor;
import dev.seaworthy.node.runtime.Inbox;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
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
     * @param refused the request did not reach the replica and never will: {@link Reason#OVERLOADED} if too many are
     *     waiting, or else {@link Reason#STOPPED}
     * @param lost the request reached the replica, which ended without an outcome
     */
    record FailureOutcomes<O>(Function<Reason, O> refused, Supplier<O> lost) {
        /** The same outcome for every failure. */
        static <O> FailureOutcomes<O> always(Supplier<O> outcome) {
            return new FailureOutcomes<>(reason -> outcome.get(), outcome);
        }

        /** For a request whose loss is reported like a refusal. */
        static <O> FailureOutcomes<O> of(Function<Reason, O> refused) {
            return new FailureOutcomes<>(refused, () -> refused.apply(Reason.STOPPED));
        }
    }

    private final class Request {
        private final CompletableFuture<O> future = new CompletableFuture<>();
        private final AtomicBoolean completed = new AtomicBoolean();
        private final long bytes;
        private volatile boolean delivered;

        Request(long bytes) {
            this.bytes = bytes;
        }
    }

    private final Inbox<T> inbox;
    private final CallbackExecutor callbacks;
    private final FailureOutcomes<O> ends;
    private final Backlog backlog;
    private final Set<Request> waiting = ConcurrentHashMap.newKeySet();

    private boolean closed;

    PendingRequests(Inbox<T> inbox, CallbackExecutor callbacks, FailureOutcomes<O> ends, int countMax, long bytesMax) {
        this.inbox = inbox;
        this.callbacks = callbacks;
        this.ends = ends;
        backlog = new Backlog(countMax, bytesMax);
    }

    /**
     * Submits a request to the replica.
     *
     * @param size how many bytes the request occupies while it waits
     * @param submit passes the request to the replica, on the loop; the consumer takes the outcome there
     */
    CompletableFuture<O> submit(long size, BiConsumer<T, Consumer<O>> submit) {
        Request request = new Request(size);
        synchronized (this) {
            if (closed) {
                return CompletableFuture.completedFuture(ends.refused().apply(Reason.STOPPED));
            }
            if (!backlog.enter(size)) {
                return CompletableFuture.completedFuture(ends.refused().apply(Reason.OVERLOADED));
            }
        }
        waiting.add(request);
        boolean taken = inbox.addRequest(replica -> {
            request.delivered = true;
            submit.accept(replica, outcome -> completeRequest(request, outcome));
        });
        if (!taken) {
            completeRequest(request, ends.refused().apply(Reason.STOPPED));
            callbacks.flush();
        }
        return request.future;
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
    int count() {
        return backlog.count();
    }

    /** Waits until no request is pending or the time is over. */
    void awaitNone(long nanos) throws InterruptedException {
        backlog.awaitAnswers(nanos);
    }

    /**
     * Called when the loop has ended: completes the pending requests, depending on whether they had reached the
     * replica.
     */
    void endAll() {
        close();
        for (Request request : waiting) {
            completeRequest(
                    request,
                    request.delivered ? ends.lost().get() : ends.refused().apply(Reason.STOPPED));
        }
    }

    private void completeRequest(Request request, O outcome) {
        if (request.completed.compareAndSet(false, true)) {
            try {
                callbacks.add(() -> {
                    backlog.leave(request.bytes);
                    // Before the caller hears of it, because the caller may close the node, which waits for this.
                    backlog.answered();
                    request.future.complete(outcome);
                });
            } catch (OutOfMemoryError e) {
                request.completed.set(false);
                throw e;
            }
            waiting.remove(request);
        }
    }
}
