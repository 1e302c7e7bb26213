package dev.seaworthy.client;

import dev.seaworthy.etcd.machine.AwaitEventsResponse;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.EventCursor;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.StoreReply;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Requests the next page of events when the listener has taken the last one, so it needs no buffer. Thread-safe. */
final class RemoteSubscription implements Subscription {
    private final String topic;
    private final Consumer<Event> listener;
    private final Function<RequestOutcome.Failure, Exception> toException;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /** Only the loop's thread uses it. */
    private final EventCursor cursor;

    private volatile long nextSequence;

    // Guarded by this object's lock.
    private ClientLoop loop;
    private ClientLoop.Request request;

    /** @param from 0 for now */
    RemoteSubscription(
            String topic,
            long from,
            Consumer<Event> listener,
            Function<RequestOutcome.Failure, Exception> toException) {
        this.topic = Objects.requireNonNull(topic, "topic");
        this.listener = Objects.requireNonNull(listener, "listener");
        this.toException = toException;
        cursor = new EventCursor(topic, from);
        nextSequence = from;
    }

    /** Keeps a loop from being evicted until the end, without taking memory from other requests. */
    synchronized Subscription start(ClientRequests.Admission admission) {
        loop = admission.acquire(0).orElse(null);
        if (loop == null) {
            Exception refusal = toException.apply(ClientRequests.OVERLOADED);
            end.completeExceptionally(refusal);
            started.completeExceptionally(refusal);
            return this;
        }
        requestPage();
        CompletableFuture<Void> _ = end.whenComplete((closed, failure) -> {
            onEnd(failure);
            admission.release(0);
        });
        return this;
    }

    private synchronized void requestPage() {
        if (!end.isDone()) {
            request = loop.submit(
                    (core, now, deadline) -> core.awaitEvents(now, cursor),
                    ClientLoop.NO_TIMEOUT,
                    news -> ClientLoop.LISTENER_THREADS.execute(
                            () -> onOutcome(((ClientEffect.Complete) news).outcome())));
        }
    }

    private void onOutcome(RequestOutcome outcome) {
        if (!(outcome instanceof RequestOutcome.Returned returned)) {
            end.completeExceptionally(toException.apply((RequestOutcome.Failure) outcome));
            return;
        }
        try {
            deliver((StoreReply.EventPage) returned.value());
            requestPage();
        } catch (Throwable failure) {
            // To continue would skip the event that the listener has not taken.
            end.completeExceptionally(failure);
        }
    }

    private void deliver(StoreReply.EventPage page) {
        if (nextSequence == 0) {
            nextSequence = page.next();
        }
        if (!started.isDone()) {
            // On another thread: its callbacks may wait for events.
            ClientLoop.LISTENER_THREADS.execute(() -> started.complete(null));
        }
        for (AwaitEventsResponse.Event event : ((AwaitEventsResponse) page.events()).getEventsList()) {
            if (end.isDone()) {
                return;
            }
            listener.accept(
                    new Event(event.getSequence(), topic, event.getPayload().toByteArray()));
            nextSequence = event.getSequence() + 1;
        }
        nextSequence = page.next();
    }

    private void onEnd(Throwable failure) {
        synchronized (this) {
            request.cancel();
        }
        started.completeExceptionally(
                failure != null
                        ? failure
                        : toException.apply(new RequestOutcome.Unavailable("the subscription was closed")));
    }

    @Override
    public CompletableFuture<Void> started() {
        return started;
    }

    @Override
    public CompletableFuture<Void> end() {
        return end;
    }

    @Override
    public long nextSequence() {
        return nextSequence;
    }

    @Override
    public void close() {
        end.complete(null);
    }
}
