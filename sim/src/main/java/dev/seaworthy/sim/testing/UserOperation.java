package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.record.Values;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;

/**
 * A call as one operation of a client.
 *
 * @param client the client, from 1
 * @param number the number of the call within its client, from 0
 * @param local whether this is a query that any replica may answer from its own state; local queries are not part of
 *     the history
 * @param call the call
 */
record UserOperation(int client, long number, boolean local, Call call) implements ClientOperation {
    @Override
    public ClientRequest.Kind request() {
        if (call.command()) {
            return ClientRequest.Kind.PROPOSAL;
        }
        return local ? ClientRequest.Kind.LOCAL_READ : ClientRequest.Kind.READ;
    }

    @Override
    public byte[] encode() {
        return call.bytes();
    }

    @Override
    public int version() {
        return call.version();
    }

    @Override
    public boolean isRecorded() {
        return !local;
    }

    @Override
    public String function() {
        return call.function();
    }

    @Override
    public String key() {
        return call.key();
    }

    @Override
    public Object input() {
        return call.input();
    }

    @Override
    public Object output(Object answer) {
        return ((ObservedAnswer) answer).value();
    }

    /**
     * Decodes an answer.
     *
     * @throws IllegalArgumentException if the call cannot decode it
     */
    ObservedAnswer decodeAnswer(byte[] result) {
        Object decoded;
        try {
            decoded = call.answer().apply(result);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("its " + result.length + " bytes cannot be read: " + e, e);
        }
        try {
            return new ObservedAnswer(Values.plain(decoded));
        } catch (IllegalArgumentException e) {
            throw new InvalidTestException(
                    "decode the answer to " + describe() + " as another type: " + e.getMessage(), e);
        }
    }

    /**
     * A decoded answer.
     *
     * @param value the answer as a value of the model; null if the call ignores it
     */
    record ObservedAnswer(Object value) {}

    @Override
    public String describe() {
        return (local ? "local " : "") + inHistory();
    }

    @Override
    public String toString() {
        return name() + " " + describe();
    }
}
