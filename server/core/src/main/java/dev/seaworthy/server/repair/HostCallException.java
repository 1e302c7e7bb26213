package dev.seaworthy.server.repair;

/** A call to a host has failed. */
public final class HostCallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public enum Kind {
        /** Not executed, and a repetition would be refused, too. */
        REFUSED,
        /** Not executed, but a repetition may succeed. */
        UNAVAILABLE,
        /** Possibly executed. */
        UNKNOWN
    }

    private final Kind kind;

    /** @param cause the failure of the client, or null */
    public HostCallException(Kind kind, String message, RuntimeException cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
