package dev.seaworthy.sim.shard;

import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.retry.EventCursor;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Follows a topic through the real client core. Its listener runs on the simulator's thread. Not thread safe. */
@OutsideTheWorld
final class SimSubscription implements Subscription {
    private final SimHandle handle;
    private final EventCursor cursor;
    private final Consumer<Event> listener;
    private final SimFuture<Void> started;
    private final SimFuture<Void> end;
    private long nextSequence;

    /** @param fromSequence 0 for the future events */
    SimSubscription(SimHandle handle, String topic, long fromSequence, Consumer<Event> listener) {
        this.handle = handle;
        this.listener = listener;
        cursor = new EventCursor(topic, fromSequence);
        nextSequence = fromSequence;
        started = new SimFuture<>(handle.cluster().world);
        end = new SimFuture<>(handle.cluster().world);
        handle.cluster().world.after(0, this::requestPage);
    }

    private void requestPage() {
        if (!end.isDone()) {
            handle.client().awaitEvents(handle.groupId(), cursor, this::onOutcome);
        }
    }

    private void onOutcome(RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Returned(StoreReply.EventPage reply)) {
            started.complete(null);
            try {
                deliver((EventLog.Page) reply.events());
            } catch (RuntimeException | AssertionError e) {
                end.completeExceptionally(e);
            }
            requestPage();
        } else {
            Exception failure = InProcessClient.exceptionOf((RequestOutcome.Failure) outcome);
            started.completeExceptionally(failure);
            end.completeExceptionally(failure);
        }
    }

    private void deliver(EventLog.Page page) {
        for (EventLog.Event event : page.events()) {
            if (end.isDone()) {
                return;
            }
            listener.accept(
                    new Event(event.sequence(), event.topic(), event.payload().clone()));
            nextSequence = event.sequence() + 1;
        }
        nextSequence = page.next();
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
        started.cancel(false);
        end.complete(null);
    }
}
