package dev.seaworthy.client;

import java.util.concurrent.CompletableFuture;

/**
 * A subscription to the events that a state machine publishes to a topic. Its listener gets every event once and in
 * order, also when members fail; if that is impossible, the subscription ends with an exception. Thread-safe.
 */
public interface Subscription extends AutoCloseable {
    /**
     * A published event.
     *
     * @param sequence counts the events of all topics from 1, so those of one topic need not be consecutive
     * @param payload belongs to the listener
     */
    record Event(long sequence, String topic, byte[] payload) {}

    /**
     * Completes when the subscription is established. A linearizable query after that reflects all events before the
     * subscription's first one, and possibly later ones. Fails if the subscription ends first.
     */
    CompletableFuture<Void> started();

    /**
     * Completes when the subscription has ended: normally if it was closed, or with what its listener has thrown. It
     * fails with the client's exception if a member refuses it, the client is closed, or it
     * {@linkplain StateMachineException#hasMissedEvents has missed events} because it has fallen behind or the cluster
     * was restored. Unreachable members do not end it.
     */
    CompletableFuture<Void> end();

    /**
     * The sequence number at which another subscription would continue this one: the listener has returned from all
     * earlier events. 0 until a subscription from now has started.
     */
    long nextSequence();

    /** Ends the subscription. Does not wait for a call of the listener that is under way. */
    @Override
    void close();
}
