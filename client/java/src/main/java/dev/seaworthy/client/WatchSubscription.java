package dev.seaworthy.client;

import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.retry.StoreReply.WatchUpdate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * Connects a watch of the core with gRPC and with a listener. A member may send the next message only when the listener
 * has taken the last one, so a slow listener needs no buffer. Public for the service, not for applications.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class WatchSubscription implements RequestListener {
    private final WatchCreateRequest create;
    private final Predicate<WatchResponse> listener;
    private final Function<RequestOutcome.Failure, Exception> toException;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    /** The last task for the listener's thread. Only the loop's thread uses it. */
    private CompletableFuture<Void> lastTask = CompletableFuture.completedFuture(null);

    /** @param listener takes responses with events, one after another; returns false to end the watch */
    public WatchSubscription(
            WatchCreateRequest create,
            Predicate<WatchResponse> listener,
            Function<RequestOutcome.Failure, Exception> toException) {
        this.create = create;
        this.listener = listener;
        this.toException = toException;
    }

    /** Begins to watch. Returns the end of the watch; completing that future cancels the watch. */
    public CompletableFuture<Void> start(ClientLoop loop) {
        ClientLoop.Request request = loop.submit(
                (core, now, deadline) -> core.watch(now, this, create.getStartRevision()), ClientLoop.NO_TIMEOUT, this);
        CompletableFuture<Void> _ = end.whenComplete((closed, failure) -> {
            request.cancel();
            started.completeExceptionally(
                    failure != null
                            ? failure
                            : toException.apply(new RequestOutcome.Unavailable("the watch was closed")));
        });
        return end;
    }

    CompletableFuture<Void> started() {
        return started;
    }

    Rpc<WatchRequest, WatchResponse> from(long revision) {
        // Without progress notifications, a watch of idle keys would have to resume at a compacted revision.
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(create.toBuilder().setStartRevision(revision).setProgressNotify(true))
                .build();
        return new Rpc<>(WatchGrpc.getWatchMethod(), request, true, this::onMessage);
    }

    private void onMessage(WatchResponse response, StoreAttempt attempt) {
        long clusterId = response.getHeader().getClusterId();
        if (response.getCanceled()) {
            attempt.reply(
                    response.getCompactRevision() != 0
                            ? new StoreReply.Compacted(clusterId, response.getCompactRevision())
                            : new MemberReply.Refused(response.getCancelReason()));
            attempt.cancel();
            return;
        }
        List<Long> revisions = response.getEventsList().stream()
                .map(it -> it.getKv().getModRevision())
                .toList();
        attempt.reply(new WatchUpdate(
                clusterId, kindOf(response), response.getHeader().getRevision(), revisions, response));
        attempt.afterReplies(() -> enqueue(attempt::requestNext));
    }

    private static WatchUpdate.Kind kindOf(WatchResponse response) {
        if (response.getEventsCount() == 0) {
            return response.getCreated() ? WatchUpdate.Kind.CREATED : WatchUpdate.Kind.PROGRESS;
        }
        return response.getFragment() ? WatchUpdate.Kind.FRAGMENT : WatchUpdate.Kind.EVENTS;
    }

    @Override
    public void onNotification(ClientEffect.Notification news) {
        if (news instanceof ClientEffect.WatchEvents events) {
            enqueue(() -> deliver((WatchResponse) events.message(), events.duplicates()));
        } else if (news instanceof ClientEffect.Complete complete) {
            enqueue(() -> end.completeExceptionally(toException.apply((RequestOutcome.Failure) complete.outcome())));
        } else {
            // Not in the queue: its callbacks may wait for events.
            ClientLoop.LISTENER_THREADS.execute(() -> started.complete(null));
        }
    }

    private void enqueue(Runnable task) {
        lastTask = lastTask.thenRunAsync(task, ClientLoop.LISTENER_THREADS);
    }

    private void deliver(WatchResponse response, int duplicates) {
        List<Event> events = response.getEventsList().subList(duplicates, response.getEventsCount());
        try {
            if (!end.isDone()
                    && !listener.test(response.toBuilder()
                            .clearEvents()
                            .addAllEvents(events)
                            .build())) {
                end.complete(null);
            }
        } catch (Throwable failure) {
            // To continue would skip the events that the listener has not taken.
            end.completeExceptionally(failure);
        }
    }
}
