package dev.seaworthy.typed;

import dev.seaworthy.client.StateMachineException;

/** A call has no answer from the rules. {@link #kind} says whether it may have been executed. */
public final class CallFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final StateMachineException.Kind kind;

    /** @param cause null if there is none */
    public CallFailedException(StateMachineException.Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** What is known about the call. */
    public StateMachineException.Kind kind() {
        return kind;
    }
}
