package dev.seaworthy.typed;

import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.Shards;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.typed.runtime.Caller;
import dev.seaworthy.typed.runtime.Contract;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.InvocationRecorder;
import dev.seaworthy.typed.runtime.Request;
import dev.seaworthy.typed.runtime.ShardedCaller;
import dev.seaworthy.typed.runtime.TimerAdministration;
import dev.seaworthy.typed.runtime.Tracing;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Calls a service through a {@link StateMachineHandle}: a server in this process, a remote cluster, or one group. It
 * can also {@linkplain #of(Class, Shards) route calls by key} to many groups.
 *
 * <p>A command that returns was executed exactly once, and one that throws a business error had no effect. Queries are
 * linearizable. Every other outcome is a {@link CallFailedException}. Calls that are pending together have no order.
 *
 * <p>Thread-safe. It holds no resources: timeouts, retries and connections are those of the handle.
 *
 * @param <S> the interface
 */
public final class ServiceClient<S> {
    private final Class<S> type;
    private final Caller caller;

    /** Null unless the client was created for shards. */
    private final ShardedCaller shards;

    /** The caller has no handle if each call chooses its group. */
    private ServiceClient(Class<S> type, Caller caller, ShardedCaller shards) {
        this.type = type;
        this.caller = caller;
        this.shards = shards;
    }

    /**
     * Creates a client, which needs only the interface.
     *
     * @throws IllegalArgumentException if {@link Service#of} would refuse the interface
     */
    public static <S> ServiceClient<S> of(Class<S> type, StateMachineHandle handle) {
        return new ServiceClient<>(type, Caller.of(Contract.of(type), Objects.requireNonNull(handle, "handle")), null);
    }

    /**
     * Creates a client that sends each call to the group of its {@link Key}. A call without one throws an
     * {@link IllegalArgumentException}; make it through {@link #forKey(String)} or {@link #inGroup}.
     *
     * <p>The first command fixes the number of groups. All calls of a client with another number are {@code REFUSED}.
     *
     * <p>Positions, terms, subscriptions and parked timers belong to one group. Their methods need such a view, too,
     * and otherwise throw an {@link IllegalStateException}.
     *
     * @throws IllegalArgumentException if {@link Service#of} would refuse the interface
     */
    public static <S> ServiceClient<S> of(Class<S> type, Shards shards) {
        return of(type, Objects.requireNonNull(shards, "shards").router(), shards.client()::group);
    }

    /**
     * The same with the number of groups that the service has. Blocks until group 1 has answered.
     *
     * @throws CallFailedException if there is no answer
     * @throws IllegalStateException if no client for {@link Shards} has made a call yet
     */
    public static <S> ServiceClient<S> of(Class<S> type, GroupClient hosts) {
        int groups = ShardedCaller.groupsOf(hosts.group(1));
        if (groups == 0) {
            throw new IllegalStateException("the service is not divided yet: begin with GroupClient.shards(count)");
        }
        return of(type, hosts.shards(groups));
    }

    /**
     * The same for groups that are reached through these handles, such as those of a simulation.
     *
     * @param groups is also asked for the ids after the last group, to find rows that the number would hide. It may
     *     throw or return null for those
     */
    public static <S> ServiceClient<S> of(
            Class<S> type, KeyRouter router, LongFunction<? extends StateMachineHandle> groups) {
        return new ServiceClient<>(type, Caller.of(Contract.of(type), null), new ShardedCaller(router, groups));
    }

    /**
     * A view that sends all calls to the group of this key, whatever their arguments.
     *
     * @throws IllegalStateException unless this client was created for {@link Shards}
     */
    public ServiceClient<S> forKey(String key) {
        return new ServiceClient<>(type, requireShards().forKey(key, caller), shards);
    }

    /** The same for a number. */
    public ServiceClient<S> forKey(long key) {
        return forKey(Long.toString(key));
    }

    /** The same for a UUID. */
    public ServiceClient<S> forKey(UUID key) {
        return forKey(key.toString());
    }

    /**
     * The same for the group with this id, for example to query each group in turn.
     *
     * @throws IllegalArgumentException if it is not one of the shards
     */
    public ServiceClient<S> inGroup(long groupId) {
        return new ServiceClient<>(type, requireShards().inGroup(groupId, caller), shards);
    }

    /**
     * Records the number of groups in all groups now, instead of at their first commands from a client for shards. Use
     * it if other clients may come first, such as those over HTTP. May be repeated.
     *
     * @return fails with a {@link CallFailedException}, which is {@code REFUSED} if the service has another number
     * @throws IllegalStateException unless this client was created for {@link Shards}
     */
    public CompletableFuture<Void> assignGroups() {
        return requireShards().assignAll();
    }

    /** A view for each group, in the order of their ids. A client that has no shards returns itself. */
    public List<ServiceClient<S>> inEachGroup() {
        return shards == null
                ? List.of(this)
                : LongStream.rangeClosed(1, shards.router().groups())
                        .mapToObj(this::inGroup)
                        .toList();
    }

    private ShardedCaller requireShards() {
        if (shards == null) {
            throw new IllegalStateException("this client has one group: create it with GroupClient.shards(count)");
        }
        return shards;
    }

    private Caller callerFor(Invocation call) {
        return caller.handle() == null ? shards.forCall(call, caller) : caller;
    }

    private Caller ofOneGroup() {
        if (caller.handle() == null) {
            throw new IllegalStateException("this concerns one group: choose it with forKey(key) or inGroup(id) first");
        }
        return caller;
    }

    private CompletableFuture<Object> send(Invocation call) {
        return callerFor(call).send(call);
    }

    /**
     * The interface with methods that wait for their outcome. An interrupted call is {@code UNKNOWN}, and keeps the
     * thread's interrupt status.
     */
    public S blocking() {
        return type.cast(caller.contract().proxy(call -> callerFor(call).await(call)));
    }

    /**
     * Begins a call. The future fails with what the blocking call would throw; cancelling it does not withdraw the
     * call.
     *
     * <p>The function only names the call: it runs once, at once, and gets a placeholder for the result. Use the real
     * result in {@code thenApply}. A function such as {@code it -> it.isOpen() || other} may be refused only at its
     * second use.
     *
     * @throws IllegalArgumentException if the function does not call exactly one method, or returns something else
     */
    @SuppressWarnings("unchecked") // the function returns what its method does
    public <R> CompletableFuture<R> callAsync(ServiceCall<S, R> call) {
        return (CompletableFuture<R>) send(InvocationRecorder.recordCall(type, call));
    }

    /**
     * The same for a method without a result.
     *
     * @throws IllegalArgumentException unless the function calls one method, and that is {@code void}
     */
    public CompletableFuture<Void> runAsync(ServiceAction<S> call) {
        return send(InvocationRecorder.recordVoidCall(type, call)).thenAccept(result -> {});
    }

    /**
     * A view whose queries go to the nearest replica, and need no leader if that has reached the {@link #position}.
     * They reflect all that this client and its views have written or read, but may lack the commands of others, even
     * those whose events it has received.
     */
    public ServiceClient<S> nearest() {
        return viewWith(new Caller.View(view().term(), true, view().key(), view().tracing()));
    }

    /**
     * A view whose commands are {@code REFUSED} unless the leader of this term appends them. It fences the background
     * jobs of a former leader.
     *
     * @param term as a {@code LeadershipListener} gets it
     * @throws IllegalArgumentException if it is not positive
     */
    public ServiceClient<S> inTerm(long term) {
        if (term < 1) {
            throw new IllegalArgumentException("terms begin at 1, not at " + term);
        }
        return viewWith(new Caller.View(term, ofOneGroup().view().readsNearest(), view().key(), view().tracing()));
    }

    /**
     * A view for one command that may be repeated, also by another process. The first call with this key runs the
     * rules. A later one gets the same result or business error without running them, for as long as the key is
     * {@linkplain Service#withKeyRetention retained}. One with another method or other arguments is {@code REFUSED}. So
     * is one of another {@link Transaction#caller}, unless both are administrators and the rules have not read the
     * caller. Queries ignore the key. While the log still has the commands of release 0.5.0, every command with a key
     * is {@code REFUSED}.
     *
     * @param key unique within the group, such as a UUID that the original caller has chosen. Quotes around it are
     *     ignored, as in the HTTP header {@code Idempotency-Key}
     * @throws IllegalArgumentException unless it has 1 to 256 characters
     */
    public ServiceClient<S> withIdempotencyKey(String key) {
        if (key.isEmpty() || key.length() > Request.KEY_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "an idempotency key must have 1 to " + Request.KEY_LENGTH_MAX + " characters, not " + key.length());
        }
        return viewWith(new Caller.View(view().term(), view().readsNearest(), key, view().tracing()));
    }

    /**
     * The same for the HTTP header {@code Idempotency-Key}, which web servers give with one character for each byte.
     * The key is the same as at the servers' own HTTP port.
     *
     * @throws IllegalArgumentException also if the header is not UTF-8
     */
    public ServiceClient<S> withIdempotencyHeader(String header) {
        try {
            ByteBuffer bytes = StandardCharsets.ISO_8859_1.newEncoder().encode(CharBuffer.wrap(header));
            return withIdempotencyKey(
                    StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the header Idempotency-Key must be UTF-8", e);
        }
    }

    /** A view with a tracer for its calls, in place of any other. */
    public ServiceClient<S> withTracer(CallTracer tracer) {
        return viewWith(new Caller.View(view().term(), view().readsNearest(), view().key(), new Tracing(tracer)));
    }

    private Caller.View view() {
        return caller.view();
    }

    private ServiceClient<S> viewWith(Caller.View view) {
        return new ServiceClient<>(type, caller.with(view), shards);
    }

    /**
     * Lists the timers that have failed, in the order of their ids. Blocks.
     *
     * @throws CallFailedException if there is no answer
     */
    public List<ParkedTimer> parkedTimers() {
        List<ParkedTimer> all = new ArrayList<>();
        List<ParkedTimer> page;
        do {
            page = administration()
                    .$parkedTimers(
                            all.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(all.get(all.size() - 1).id()));
            all.addAll(page);
        } while (page.size() == TimerAdministration.PAGE_LENGTH);
        return List.copyOf(all);
    }

    /**
     * Lets a parked timer fire again at once, with the code that the leader has now. Blocks until it is scheduled. If
     * it fails again, it is parked again.
     *
     * @return whether a timer with this id was parked
     * @throws CallFailedException if there is no answer, or the cluster has not switched to outcomes
     */
    public boolean retryTimer(String id) {
        return administration().$retryTimer(id);
    }

    private TimerAdministration administration() {
        Contract contract = Contract.of(TimerAdministration.class);
        return (TimerAdministration) contract.proxy(ofOneGroup().with(contract)::await);
    }

    /** The log index of the newest state that this client and its views have seen; 0 before the first answer. */
    public long position() {
        return ofOneGroup().position().get();
    }

    /** Raises the position to that of another client of the same group, so that this one reads its writes, too. */
    public void advanceTo(long position) {
        ofOneGroup().position().accumulateAndGet(position, Math::max);
    }

    /**
     * Subscribes to a topic's future events, as {@link StateMachineHandle} does. An event that this code cannot read
     * ends the subscription.
     */
    public <E> Subscription subscribe(Topic<E> topic, Consumer<? super E> listener) {
        return checked(ofOneGroup().handle().subscribe(topic.name(), Caller.decoding(topic, listener)));
    }

    /** The same, beginning with retained events, such as from {@link Subscription#nextSequence}. */
    public <E> Subscription subscribe(Topic<E> topic, long fromSequence, Consumer<? super E> listener) {
        return checked(ofOneGroup().handle().subscribe(topic.name(), fromSequence, Caller.decoding(topic, listener)));
    }

    /** With another number of groups, it would silently miss the events of its key. */
    private Subscription checked(Subscription subscription) {
        if (shards != null) {
            CompletableFuture<Boolean> _ = shards.check().whenComplete((_, failure) -> {
                if (failure != null
                        && failure.getCause() instanceof CallFailedException e
                        && e.kind() == StateMachineException.Kind.REFUSED) {
                    subscription.end().completeExceptionally(e);
                }
            });
        }
        return subscription;
    }
}
