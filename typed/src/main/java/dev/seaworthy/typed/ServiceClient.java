package dev.seaworthy.typed;

import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.typed.runtime.Caller;
import dev.seaworthy.typed.runtime.Contract;
import dev.seaworthy.typed.runtime.InvocationRecorder;
import dev.seaworthy.typed.runtime.Request;
import dev.seaworthy.typed.runtime.TimerAdministration;
import dev.seaworthy.typed.runtime.Tracing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Calls a service through a {@link StateMachineHandle}: a server in this process, a remote cluster, or one group.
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

    private ServiceClient(Class<S> type, Caller caller) {
        this.type = type;
        this.caller = caller;
    }

    /**
     * Creates a client, which needs only the interface.
     *
     * @throws IllegalArgumentException if {@link Service#of} would refuse the interface
     */
    public static <S> ServiceClient<S> of(Class<S> type, StateMachineHandle handle) {
        return new ServiceClient<>(type, Caller.of(Contract.of(type), Objects.requireNonNull(handle, "handle")));
    }

    /**
     * The interface with methods that wait for their outcome. An interrupted call is {@code UNKNOWN}, and keeps the
     * thread's interrupt status.
     */
    public S blocking() {
        return type.cast(caller.contract().proxy(caller::await));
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
        return (CompletableFuture<R>) caller.send(InvocationRecorder.recordCall(type, call));
    }

    /**
     * The same for a method without a result.
     *
     * @throws IllegalArgumentException unless the function calls one method, and that is {@code void}
     */
    public CompletableFuture<Void> runAsync(ServiceAction<S> call) {
        return caller.send(InvocationRecorder.recordVoidCall(type, call)).thenAccept(result -> {});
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
        return viewWith(new Caller.View(term, view().readsNearest(), view().key(), view().tracing()));
    }

    /**
     * A view for one command that may be repeated, also by another process. The first call with this key runs the
     * rules. A later one gets the same result or business error without running them, for as long as the key is
     * {@linkplain Service#withKeyRetention retained}. One with another method or other arguments is {@code REFUSED},
     * and so is one of another {@link Transaction#caller} if the rules have read that. Queries ignore the key.
     *
     * @param key unique within the group, such as a UUID that the original caller has chosen
     * @throws IllegalArgumentException unless it has 1 to 256 characters
     */
    public ServiceClient<S> withKey(String key) {
        if (key.isEmpty() || key.length() > Request.KEY_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "an idempotency key must have 1 to " + Request.KEY_LENGTH_MAX + " characters, not " + key.length());
        }
        return viewWith(new Caller.View(view().term(), view().readsNearest(), key, view().tracing()));
    }

    /** A view with a tracer for its calls, in place of any other. */
    public ServiceClient<S> withTracer(CallTracer tracer) {
        return viewWith(new Caller.View(view().term(), view().readsNearest(), view().key(), new Tracing(tracer)));
    }

    private Caller.View view() {
        return caller.view();
    }

    private ServiceClient<S> viewWith(Caller.View view) {
        return new ServiceClient<>(type, new Caller(caller.contract(), caller.handle(), caller.position(), view));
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
        return (TimerAdministration)
                contract.proxy(new Caller(
                        contract,
                        caller.handle(),
                        caller.position(),
                        new Caller.View(view().term(), false, null, Tracing.NONE))::await);
    }

    /** The log index of the newest state that this client and its views have seen; 0 before the first answer. */
    public long position() {
        return caller.position().get();
    }

    /** Raises the position to that of another client of the same group, so that this one reads its writes, too. */
    public void advanceTo(long position) {
        caller.position().accumulateAndGet(position, Math::max);
    }

    /**
     * Subscribes to a topic's future events, as {@link StateMachineHandle} does. An event that this code cannot read
     * ends the subscription.
     */
    public <E> Subscription subscribe(Topic<E> topic, Consumer<? super E> listener) {
        return caller.handle().subscribe(topic.name(), Caller.decoding(topic, listener));
    }

    /** The same, beginning with retained events, such as from {@link Subscription#nextSequence}. */
    public <E> Subscription subscribe(Topic<E> topic, long fromSequence, Consumer<? super E> listener) {
        return caller.handle().subscribe(topic.name(), fromSequence, Caller.decoding(topic, listener));
    }
}
