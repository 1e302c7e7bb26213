package dev.seaworthy.engine.host;

import org.jetbrains.annotations.ApiStatus;

/**
 * Calls a state machine without sharing arrays with it. The bytes of a command are also those that the log sends to
 * other replicas and, after a restart, applies again: a state machine that changed them would be the only one to have
 * executed the original command. State machines that {@linkplain StateMachine#sharesArrays share arrays} get no copies.
 */
@ApiStatus.Internal
public final class DefensiveCopies {
    private DefensiveCopies() {}

    /** Calls {@link StateMachine#apply}. */
    public static byte[] apply(StateMachine machine, long index, long timeNanos, byte[] command) {
        byte[] own = machine.sharesArrays() ? command : copy(command);
        return answer(machine, machine.apply(index, timeNanos, own));
    }

    /** Calls {@link StateMachine#query}. */
    public static byte[] query(StateMachine machine, byte[] query) {
        byte[] own = machine.sharesArrays() ? query : copy(query);
        return answer(machine, machine.query(own));
    }

    /** What may be kept of an answer that the state machine has given. */
    public static byte[] answer(StateMachine machine, byte[] given) {
        return machine.sharesArrays() ? given : copy(given);
    }

    private static byte[] copy(byte[] bytes) {
        return bytes == null || bytes.length == 0 ? bytes : bytes.clone();
    }
}
