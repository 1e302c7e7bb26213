package dev.seaworthy.sim.client;

/**
 * The operations of one client, and the interpretation of their answers. Operations may depend on earlier answers. For
 * one run; not thread safe.
 */
public interface Script {
    /**
     * Returns an operation of this client. Repeated calls return the same operation until the next answer.
     *
     * @param number the number of the operation, from 0; numbers may be skipped, but never decrease
     */
    ClientOperation operation(long number);

    /**
     * Decodes the answer to an operation of this client.
     *
     * @param result the state machine's encoded answer
     * @return the decoded answer, as {@link ClientOperation#output} and {@link Specification} expect it
     * @throws IllegalArgumentException if the bytes are not a valid answer to the operation
     */
    Object decodeAnswer(ClientOperation operation, byte[] result);

    /** The state machine has published an event. */
    default void onEvent(String topic, byte[] payload) {}
}
