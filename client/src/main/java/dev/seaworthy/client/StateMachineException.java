package dev.seaworthy.client;

/** A command or query has failed. */
public final class StateMachineException extends Exception {
    /** What is known about the request. */
    public enum Kind {
        /** Refused and not executed; it would be refused again. */
        REFUSED,
        /** Certainly not executed: no member has answered in time, or there was no leader. */
        UNAVAILABLE,
        /** May have been executed once, or may still be. Read the state before you repeat it. */
        UNKNOWN
    }

    private static final long serialVersionUID = 1;

    private final Kind kind;

    StateMachineException(Kind kind, String reason) {
        super((kind == Kind.UNKNOWN ? "it is unknown whether the command was executed: " : "") + reason);
        this.kind = kind;
    }

    /** What is known about the request. */
    public Kind kind() {
        return kind;
    }
}
