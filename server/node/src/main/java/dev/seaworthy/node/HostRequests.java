package dev.seaworthy.node;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.FairShare;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupMemory;
import dev.seaworthy.node.PendingRequests.FailureOutcomes;
import dev.seaworthy.node.runtime.CallbackExecutor;
import dev.seaworthy.node.runtime.Inbox;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Hands the requests of all groups to a host's loop. The memory for that is divided as in the host itself; otherwise,
 * the callers of one group could fill the inbox before the loop refuses their requests. Thread-safe.
 */
final class HostRequests {
    private final PendingRequests<GroupHost, Object> pending;
    private final GroupMemory memory;

    /** Stands for an outcome that depends on the kind of request. */
    private enum Failure {
        STOPPED,
        LOST
    }

    HostRequests(Inbox<GroupHost> inbox, CallbackExecutor callbacks, long bytesMax) {
        memory = new GroupMemory(bytesMax);
        FailureOutcomes<Object> ends = new FailureOutcomes<>(reason -> Failure.STOPPED, () -> Failure.LOST);
        pending = new PendingRequests<>(inbox, callbacks, ends, Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Like {@link PendingRequests#submit}, within the share of a group. */
    <O> CompletableFuture<O> submit(
            long groupId, int bytes, FailureOutcomes<O> ends, BiConsumer<GroupHost, Consumer<O>> request) {
        long weight = FairShare.REQUEST_OVERHEAD_BYTES + (long) bytes;
        if (!memory.tryTake(groupId, weight)) {
            return CompletableFuture.completedFuture(ends.refused().apply(Reason.OVERLOADED));
        }
        CompletableFuture<O> result = new CompletableFuture<>();
        // Not thenApply: if the caller ended that future early, the function would never release the memory.
        CompletableFuture<Void> _ = pending.submit(0, (host, done) -> request.accept(host, done::accept))
                .thenAccept(outcome -> {
                    memory.release(groupId, weight);
                    result.complete(typed(outcome, ends));
                });
        return result;
    }

    @SuppressWarnings("unchecked") // Any other outcome was passed to the request's Consumer<O>.
    private static <O> O typed(Object outcome, FailureOutcomes<O> ends) {
        if (outcome instanceof Failure failure) {
            return failure == Failure.LOST ? ends.lost().get() : ends.refused().apply(Reason.STOPPED);
        }
        return (O) outcome;
    }

    /** See {@link PendingRequests#executeInOrder}. */
    void executeInOrder(Runnable task) {
        pending.executeInOrder(task);
    }

    /** Accepts no more requests, and waits until none is pending or the time is over. */
    void closeAndAwait(long nanos) throws InterruptedException {
        pending.close();
        pending.awaitNone(nanos);
    }

    /** See {@link PendingRequests#endAll}. */
    void endAll() {
        pending.endAll();
    }
}
