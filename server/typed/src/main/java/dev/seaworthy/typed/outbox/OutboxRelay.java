package dev.seaworthy.typed.outbox;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.OutboxAdministration.Channel;
import dev.seaworthy.typed.runtime.OutboxAdministration.Message;
import dev.seaworthy.typed.runtime.Reply;
import dev.seaworthy.typed.runtime.Request;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs one {@link Delivery} at a time for each channel of a group, while this process leads it. It reads the outboxes
 * only when they have changed, so an idle group stays quiet. Thread-safe.
 */
public final class OutboxRelay implements OutboxListener {
    private static final long BACKOFF_MILLIS_MIN = 100;
    private static final long BACKOFF_MILLIS_MAX = 30_000;

    /** A held message is repeated this often, so that it arrives soon after the backup. */
    private static final long HELD_MILLIS = 1_000;

    /** A hold is logged once in so many attempts. */
    private static final int HELD_ATTEMPTS_LOGGED = 300;

    /** A handler is reported if it has not returned after this time. */
    private static final long HANDLER_MILLIS_MAX = 30_000;

    /** Passes a message to the user's handler. */
    public interface Destination {
        void deliver(Message message) throws Exception;
    }

    private static final class HeldException extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** @param at the pass before the step that has failed */
    private record Failure(Delivery at, Throwable cause) {}

    private final long groupId;
    private final LongFunction<StateMachineHandle> groups;
    private final Map<String, Destination> destinations;
    private final RelayScheduler scheduler;
    private final AtomicBoolean hasChanged = new AtomicBoolean();
    private volatile boolean leads;

    // Used only on the thread of the steps.
    private final Set<Channel> busy = new HashSet<>();
    private final Map<Channel, Long> backoffMillis = new HashMap<>();
    private final Map<Channel, Integer> heldAttempts = new HashMap<>();

    /** The messages that are with their handlers, each since the check before; null while no check is scheduled. */
    private Set<UUID> handledAtCheck;

    private final Map<UUID, String> handled = new TreeMap<>();
    private boolean isListing;
    private long listingBackoffMillis = BACKOFF_MILLIS_MIN;

    /** That of the last leadership. The backoff of an earlier one has no effect. */
    private long leaderTerm;

    private final Set<Channel> paused = new HashSet<>();
    private boolean isListingPaused;

    /** While this group holds its messages, the only channel to a group that asks again; otherwise null. */
    private Channel probe;

    /** @param groupId 0 for a member */
    public OutboxRelay(
            long groupId,
            LongFunction<StateMachineHandle> groups,
            Map<String, Destination> destinations,
            RelayScheduler scheduler) {
        this.groupId = groupId;
        this.groups = groups;
        this.destinations = destinations;
        this.scheduler = scheduler;
    }

    @Override
    public void onLeadershipGained(long term) {
        leads = true;
        scheduler.execute(() -> {
            leaderTerm = term;
            paused.clear();
            backoffMillis.clear();
            isListingPaused = false;
            listingBackoffMillis = BACKOFF_MILLIS_MIN;
            hasChanged.set(true);
            list();
        });
    }

    @Override
    public void onLeadershipLost(long term) {
        leads = false;
    }

    @Override
    public void onOutboxChanged() {
        if (!hasChanged.getAndSet(true)) {
            scheduler.execute(this::list);
        }
    }

    private void list() {
        if (isListing || isListingPaused || !leads || !hasChanged.getAndSet(false)) {
            return;
        }
        isListing = true;
        then(() -> call(groupId, Delivery.LIST_CHANNELS, 1, Request.ANY_TERM), (channels, failure) -> {
            isListing = false;
            if (failure != null) {
                log("the outboxes" + ofGroup() + " could not be read", listingBackoffMillis, failure);
                isListingPaused = true;
                pause(listingBackoffMillis, () -> isListingPaused = false);
                listingBackoffMillis = Math.min(2 * listingBackoffMillis, BACKOFF_MILLIS_MAX);
                return;
            }
            listingBackoffMillis = BACKOFF_MILLIS_MIN;
            probe = probe != null && ((List<?>) channels).contains(probe) ? probe : null;
            for (Object channel : (List<?>) channels) {
                boolean waits = probe != null && ((Channel) channel).group() > 0 && !channel.equals(probe);
                if (!waits && !paused.contains((Channel) channel) && busy.add((Channel) channel)) {
                    step(Delivery.of(groupId, (Channel) channel), leaderTerm, null);
                }
            }
            list();
        });
    }

    /** Continues after a backoff, unless this process has become the leader again meanwhile. */
    private void pause(long millis, Runnable end) {
        long begunIn = leaderTerm;
        scheduler.schedule(millis, () -> {
            if (leaderTerm == begunIn) {
                end.run();
                hasChanged.set(true);
                list();
            }
        });
    }

    /**
     * @param term that in which the pass has begun
     * @param earlier the first failure of this pass; null if there was none
     */
    private void step(Delivery delivery, long term, Failure earlier) {
        if (delivery.phase() == Delivery.Phase.DONE) {
            end(delivery.channel(), term == leaderTerm ? earlier : null);
        } else if ((!leads || term != leaderTerm) && delivery.phase() == Delivery.Phase.DELIVER) {
            step(delivery.abandoned(), term, earlier);
        } else {
            then(
                    () -> delivery.needsHandler()
                            ? handle(delivery)
                            : call(
                                    delivery.target(),
                                    delivery.call(),
                                    delivery.version(),
                                    delivery.needsFencing() ? term : Request.ANY_TERM),
                    (result, failure) -> {
                        if (failure == null && delivery.channel().equals(probe)) {
                            probe = null;
                            onOutboxChanged();
                        }
                        if (failure == null) {
                            step(delivery.after(result), term, earlier);
                        } else if (delivery.phase() == Delivery.Phase.DELIVER
                                && isDeleted(delivery.target(), failure)) {
                            step(delivery.after(false), term, earlier);
                        } else {
                            step(
                                    delivery.abandoned(),
                                    term,
                                    earlier == null ? new Failure(delivery, failure) : earlier);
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
        busy.remove(channel);
        if (failure == null) {
            backoffMillis.remove(channel);
            heldAttempts.remove(channel);
            onOutboxChanged();
            return;
        }
        paused.add(channel);
        pause(
                failure.cause() instanceof HeldException ? onHeld(failure.at()) : backOff(failure),
                () -> paused.remove(channel));
    }

    private long onHeld(Delivery at) {
        Channel channel = at.channel();
        probe = probe == null && at.phase() == Delivery.Phase.READ ? channel : probe;
        if (channel.equals(probe)) {
            then(() -> call(groupId, at.emptyAcknowledgement(), 1, Request.ANY_TERM), (_, _) -> {});
        }
        if (heldAttempts.merge(channel, 1, Integer::sum) % HELD_ATTEMPTS_LOGGED == 0) {
            scheduler.warn(
                    nameOf(channel.outbox()) + " does not deliver to group " + channel.group() + " during a backup or a"
                            + " restore of all groups. If a restore was interrupted, repeat it",
                    null);
        }
        return HELD_MILLIS;
    }

    private long backOff(Failure failure) {
        Delivery at = failure.at();
        long millis = backoffMillis.merge(
                at.channel(), BACKOFF_MILLIS_MIN, (last, _) -> Math.min(2 * last, BACKOFF_MILLIS_MAX));
        log(
                nameOf(at.channel().outbox()) + " could not deliver"
                        + (at.phase() == Delivery.Phase.DELIVER
                                ? " the message " + at.message().uuid()
                                : "")
                        + (at.channel().group() == 0
                                ? ""
                                : " to group " + at.channel().group()),
                millis,
                failure.cause());
        return millis;
    }

    private String nameOf(String outbox) {
        return "the outbox " + outbox + ofGroup();
    }

    private String ofGroup() {
        return groupId == 0 ? "" : " of group " + groupId;
    }

    private void log(String problem, long millis, Throwable failure) {
        if (leads) {
            // Only the stack of a handler says more.
            scheduler.warn(
                    problem + "; next attempt in " + millis + " ms: " + failure,
                    failure instanceof StateMachineException ? null : failure);
        }
    }

    private CompletableFuture<Object> handle(Delivery delivery) {
        CompletableFuture<Object> done = new CompletableFuture<>();
        UUID id = delivery.message().uuid();
        handled.put(id, delivery.channel().outbox());
        if (handledAtCheck == null) {
            checkHandlers();
        }
        scheduler.runHandler(delivery.channel().outbox(), () -> {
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
        return done.whenCompleteAsync((_, _) -> handled.remove(id), scheduler);
    }

    private void checkHandlers() {
        handled.forEach((id, outbox) -> {
            if (handledAtCheck != null && handledAtCheck.contains(id)) {
                scheduler.warn(
                        nameOf(outbox) + " waits for its handler, which has had the message " + id + " for over "
                                + HANDLER_MILLIS_MAX / 1_000 + " s: give the handler a timeout",
                        null);
            }
        });
        handledAtCheck = handled.isEmpty() ? null : Set.copyOf(handled.keySet());
        if (handledAtCheck != null) {
            scheduler.schedule(HANDLER_MILLIS_MAX, this::checkHandlers);
        }
    }

    private CompletableFuture<Object> call(long group, Invocation call, int version, long term) {
        StateMachineHandle handle = groups.apply(group);
        byte[] request = Delivery.encode(call, term);
        return (call.method().kind() == ServiceMethod.Kind.QUERY
                        ? handle.query(request)
                        : handle.execute(request, version))
                .thenApply(bytes -> Reply.decode(call.method(), bytes))
                .thenCompose(reply -> reply.failure() == null
                        ? CompletableFuture.completedFuture(reply.result())
                        : CompletableFuture.failedFuture(reply.isHeld() ? new HeldException() : reply.failure()));
    }

    /** Continues on the thread of the steps, also if the operation throws. */
    private void then(Supplier<CompletableFuture<Object>> operation, BiConsumer<Object, Throwable> next) {
        Future<?> _ = CompletableFuture.completedFuture(operation)
                .thenCompose(Supplier::get)
                .whenCompleteAsync(
                        (result, failure) -> next.accept(
                                result, failure instanceof CompletionException ? failure.getCause() : failure),
                        scheduler);
    }
}
