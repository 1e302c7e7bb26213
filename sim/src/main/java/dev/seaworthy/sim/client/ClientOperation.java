package dev.seaworthy.sim.client;

/**
 * One operation of one client, for any state machine: the request, and its representation in a history.
 * {@code toString()} is its {@link #name} and its {@link #describe}. Immutable.
 */
public interface ClientOperation {
    /** The number of the client, from 1. */
    int client();

    /** The number of the operation among the client's, from 0; negative if it opens a session. */
    long number();

    /** What the operation does, for people. */
    String describe();

    /** The client and the number, such as {@code c2.7}. */
    default String name() {
        return "c" + client() + "." + number();
    }

    /** The kind of request that carries it. */
    ClientRequest.Kind request();

    /** The encoded request: a query for a read, otherwise a command without its session. */
    byte[] encode();

    /** The version that the cluster's application must have reached. */
    default int version() {
        return 1;
    }

    /** Whether the operation belongs to the history that must be linearizable. */
    boolean isRecorded();

    /**
     * Whether the operation concerns too many keys for the history's model; then only its answer and its position in
     * the log are judged.
     */
    default boolean isAboutAll() {
        return false;
    }

    /** The function, in terms of the checker's model. */
    String function();

    /** The key, in terms of the checker's model; null if the model has no keys. */
    default String key() {
        return null;
    }

    /** The argument, in terms of the checker's model. */
    default Object input() {
        return null;
    }

    /** Its function, key and input in words. */
    default String inHistory() {
        return function() + (key() == null ? "" : " " + key()) + (input() == null ? "" : " " + input());
    }

    /**
     * Converts an answer to the terms of the checker's model.
     *
     * @param answer the answer as decoded by the client's {@link Script}
     */
    Object output(Object answer);

    /** Whether the operation leaves the state unchanged, so that repeating it does no harm. */
    default boolean isRead() {
        return request() != ClientRequest.Kind.PROPOSAL;
    }

    /** Whether the operation opens a session. */
    default boolean isOpening() {
        return number() < 0;
    }

    /** Whether the operation is a command within a session. */
    default boolean isWrite() {
        return !isRead() && !isOpening();
    }
}
