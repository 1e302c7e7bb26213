package dev.seaworthy.engine.machine;

/**
 * Stored state is intact, but needs other code. If a database is refused with this exception, recovery never takes that
 * for damage, which an operator could accept.
 */
public final class IncompatibleStateException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** @param message names the difference and the remedy */
    public IncompatibleStateException(String message) {
        super(message);
    }
}
