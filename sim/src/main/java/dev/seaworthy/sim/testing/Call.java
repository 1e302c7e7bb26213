package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.record.Values;
import java.util.Objects;
import java.util.function.Function;

/**
 * A client's call: the bytes for the state machine, and how the call and its answer appear in a history. Immutable,
 * provided that the byte array is not modified.
 *
 * <p>Arguments and answers become {@linkplain Values#plain values of a history}: an int becomes a {@link Long}, an enum
 * a {@link dev.seaworthy.checker.Keyword}.
 *
 * @param command whether the call is a command, which goes through the log, or a query, which does not change the state
 * @param function the model's name for the operation, such as {@code add} or {@code read}
 * @param key the key that the call concerns; null if the model has no keys
 * @param input the argument; null for none
 * @param bytes the bytes passed to the state machine
 * @param answer decodes the state machine's answer; if it throws, the answer is reported as invalid
 * @param version the version of a command's format, from 1
 */
public record Call(
        boolean command,
        String function,
        String key,
        Object input,
        byte[] bytes,
        Function<byte[], Object> answer,
        int version) {
    public Call {
        Objects.requireNonNull(function, "function");
        Objects.requireNonNull(bytes, "bytes");
        Objects.requireNonNull(answer, "answer");
        input = Values.plain(input);
        if (version < 1) {
            throw new IllegalArgumentException("versions begin at 1, not at " + version);
        }
    }

    /** A call of version 1. */
    public Call(
            boolean command, String function, String key, Object input, byte[] bytes, Function<byte[], Object> answer) {
        this(command, function, key, input, bytes, answer, 1);
    }

    /** The operation by which a model {@linkplain Simulation#timers learns of a timer}. It has no answer. */
    public static Call timer(String function) {
        return command(function, new byte[0]);
    }

    /** A command, which every replica executes at the same index of its log. Its answer is ignored. */
    public static Call command(String function, byte[] bytes) {
        return new Call(true, function, null, null, bytes, ignored -> null);
    }

    /**
     * A query, answered by one replica from the state that results from all preceding commands. Its answer is ignored.
     */
    public static Call query(String function, byte[] bytes) {
        return new Call(false, function, null, null, bytes, ignored -> null);
    }

    /** The same call on a key. */
    public Call on(String otherKey) {
        return new Call(command, function, otherKey, input, bytes, answer, version);
    }

    /**
     * The same call with an argument.
     *
     * @throws IllegalArgumentException if histories cannot hold it
     */
    public Call with(Object otherInput) {
        return new Call(command, function, key, otherInput, bytes, answer, version);
    }

    /** The same call with a decoder for its answer. */
    public Call answering(Function<byte[], Object> otherAnswer) {
        return new Call(command, function, key, input, bytes, otherAnswer, version);
    }

    /**
     * The same call in a newer format. Clients skip it until the cluster has reached that version.
     *
     * @throws IllegalArgumentException if the version is less than 1
     */
    public Call inVersion(int otherVersion) {
        return new Call(command, function, key, input, bytes, answer, otherVersion);
    }
}
