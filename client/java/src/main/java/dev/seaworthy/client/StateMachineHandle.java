package dev.seaworthy.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The calls to one replicated state machine. A {@link StateMachineClient}, a {@link RemoteGroup} and a
 * {@code RaftServer} offer them, so a service that uses this interface runs unchanged with one group or many, inside or
 * outside the servers' processes.
 *
 * <p>Requests are retried until the timeout of the client or server. A future fails with a
 * {@link StateMachineException}, which says whether the request may have been executed. Thread-safe. Later releases may
 * add default methods.
 */
public interface StateMachineHandle {
    /** Executes a command: exactly once if the future succeeds, and at most once if it fails. */
    CompletableFuture<byte[]> execute(byte[] command);

    /** The same for a command whose format has this positive version, which all replicas must support. */
    CompletableFuture<byte[]> execute(byte[] command, int version);

    /** Reads linearizably: the answer reflects every command that was answered before. */
    CompletableFuture<byte[]> query(byte[] query);

    /** Reads from the nearest replica that answers, whose state may be of any age. */
    CompletableFuture<byte[]> queryNearest(byte[] query);

    /** Subscribes to a topic's future events; see {@link StateMachineClient#subscribe(String, Consumer)}. */
    Subscription subscribe(String topic, Consumer<Subscription.Event> listener);

    /** The same, beginning with retained events; see {@link StateMachineClient#subscribe(String, long, Consumer)}. */
    Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener);
}
