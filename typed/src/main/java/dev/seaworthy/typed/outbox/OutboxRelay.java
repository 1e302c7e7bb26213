package dev.seaworthy.typed.outbox;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.OutboxAdministration.Channel;
import dev.seaworthy.typed.runtime.OutboxAdministration.Message;
import dev.seaworthy.typed.runtime.Reply;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs one {@link Delivery} at a time for each channel of a group, while this process leads it. It reads the outboxes
 * only when they have changed, so an idle group stays quiet. Thread-safe.
 */
public final class OutboxRelay implements OutboxListener {
    private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());
    private static final long BACKOFF_MILLIS_MIN = 100;
    private static final long BACKOFF_MILLIS_MAX = 30_000;

    /** Passes a message to the user's handler. */
    public interface Destination {
        void deliver(Message message) throws Exception;
    }

    /** @param at the pass before the step that has failed */
    private record Failure(Delivery at, Throwable cause) {}

    private final long groupId;
    private final LongFunction<StateMachineHandle> groups;
    private final Map<String, Destination> destinations;
    private final RelayThreads threads;
    private final AtomicBoolean hasChanged = new AtomicBoolean();
    private volatile boolean leads;

    // Used only on the thread of the steps.
    private final Set<Channel> busy = new HashSet<>();
    private final Map<Channel, Long> backoffMillis = new HashMap<>();
    private boolean isListing;

    /** @param groupId 0 for a member */
    public OutboxRelay(
            long groupId,
            LongFunction<StateMachineHandle> groups,
            Map<String, Destination> destinations,
            RelayThreads threads) {
        this.groupId = groupId;
        this.groups = groups;
        this.destinations = destinations;
        this.threads = threads;
    }

    @Override
    public void onLeadershipGained(long term) {
        leads = true;
        hasChanged.set(true);
        threads.steps.execute(this::list);
    }

    @Override
    public void onLeadershipLost(long term) {
        leads = false;
    }

    @Override
    public void onOutboxChanged() {
        if (!hasChanged.getAndSet(true)) {
            threads.steps.execute(this::list);
        }
    }

    private void list() {
        if (isListing || !leads || !hasChanged.getAndSet(false)) {
            return;
        }
        isListing = true;
        then(() -> call(groupId, Delivery.LIST_CHANNELS, 1), (channels, failure) -> {
            if (failure != null) {
                hasChanged.set(true);
                // A refusal lasts. Anything else has taken the handle's timeout.
                boolean isRefused =
                        !(failure instanceof StateMachineException e) || e.kind() == StateMachineException.Kind.REFUSED;
                long millis = isRefused ? BACKOFF_MILLIS_MAX : BACKOFF_MILLIS_MIN;
                log("the outboxes", "could not be read", millis, failure);
                after(millis, this::endListing);
                return;
            }
            for (Object channel : (List<?>) channels) {
                if (busy.add((Channel) channel)) {
                    step(Delivery.of(groupId, (Channel) channel), null);
                }
            }
            endListing();
        });
    }

    private void endListing() {
        isListing = false;
        list();
    }

    /** @param earlier the first failure of this pass; null if there was none */
    private void step(Delivery delivery, Failure earlier) {
        if (delivery.phase() == Delivery.Phase.DONE) {
            end(delivery.channel(), earlier);
        } else if (!leads && delivery.phase() == Delivery.Phase.DELIVER) {
            step(delivery.abandoned(), earlier);
        } else {
            then(
                    () -> delivery.needsHandler()
                            ? handle(delivery)
                            : call(delivery.target(), delivery.call(), delivery.version()),
                    (result, failure) -> {
                        if (failure == null) {
                            step(delivery.after(result), earlier);
                        } else if (delivery.phase() == Delivery.Phase.DELIVER
                                && isDeleted(delivery.target(), failure)) {
                            step(delivery.after(false), earlier);
                        } else {
                            step(delivery.abandoned(), earlier == null ? new Failure(delivery, failure) : earlier);
                        }
                    });
        }
    }

    /** A group that does not exist yet could still execute the message after its callback. */
    private static boolean isDeleted(long group, Throwable failure) {
        return group != 0
                && failure instanceof StateMachineException refusal
                && refusal.getMessage()
                        .contains(new GroupOutcome.Refused(group, GroupOutcome.Cause.GROUP_DELETED).sentence());
    }

    private void end(Channel channel, Failure failure) {
        long millis = 0;
        if (failure == null) {
            backoffMillis.remove(channel);
        } else {
            millis = backoffMillis.merge(
                    channel, BACKOFF_MILLIS_MIN, (last, first) -> Math.min(2 * last, BACKOFF_MILLIS_MAX));
            log(
                    "the outbox " + channel.outbox(),
                    "could not deliver"
                            + (failure.at().phase() == Delivery.Phase.DELIVER
                                    ? " the message " + failure.at().message().uuid()
                                    : "")
                            + (channel.group() == 0 ? "" : " to group " + channel.group()),
                    millis,
                    failure.cause());
        }
        after(millis, () -> {
            busy.remove(channel);
            onOutboxChanged();
        });
    }

    private void log(String subject, String problem, long millis, Throwable failure) {
        if (leads) {
            String line = subject + (groupId == 0 ? "" : " of group " + groupId) + " " + problem + "; next attempt in "
                    + millis + " ms: " + failure;
            // Only the stack of a handler says more.
            LOG.log(System.Logger.Level.WARNING, line, failure instanceof StateMachineException ? null : failure);
        }
    }

    private CompletableFuture<Object> handle(Delivery delivery) {
        CompletableFuture<Object> done = new CompletableFuture<>();
        threads.handlers.execute(() -> {
            try {
                Objects.requireNonNull(
                                destinations.get(delivery.channel().outbox()),
                                "a retired outbox needs its handler until it is empty: add it with Relay.to")
                        .deliver(delivery.message());
                done.complete(true);
            } catch (Exception | Error e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private CompletableFuture<Object> call(long group, Invocation call, int version) {
        StateMachineHandle handle = groups.apply(group);
        byte[] request = Delivery.encode(call);
        return (call.method().kind() == ServiceMethod.Kind.QUERY
                        ? handle.query(request)
                        : handle.execute(request, version))
                .thenApply(bytes -> Reply.decode(call.method(), bytes))
                .thenCompose(reply -> reply.failure() == null
                        ? CompletableFuture.completedFuture(reply.result())
                        : CompletableFuture.failedFuture(reply.failure()));
    }

    /** Continues on the thread of the steps, also if the operation throws. */
    private void then(Supplier<CompletableFuture<Object>> operation, BiConsumer<Object, Throwable> next) {
        Future<?> _ = CompletableFuture.completedFuture(operation)
                .thenCompose(Supplier::get)
                .whenCompleteAsync(
                        (result, failure) -> next.accept(
                                result, failure instanceof CompletionException ? failure.getCause() : failure),
                        threads.steps);
    }

    private void after(long millis, Runnable task) {
        var _ = threads.steps.schedule(task, millis, TimeUnit.MILLISECONDS);
    }
}
