package dev.seaworthy.typed;

/**
 * A business error, which any method of the rules may throw. The call then has no effect, and its caller gets this
 * exception. For errors with a type of their own, declare exceptions on the method.
 */
public final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param message reaches the caller */
    public RejectedException(String message) {
        super(message);
    }
}
