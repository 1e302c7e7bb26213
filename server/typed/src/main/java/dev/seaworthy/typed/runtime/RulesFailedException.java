package dev.seaworthy.typed.runtime;

/** The rules have thrown something that is no business error. The message has no arguments, because it is logged. */
public final class RulesFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Invocation invocation;

    RulesFailedException(Invocation invocation, Exception thrown) {
        super(invocation.method().name() + " threw " + Failures.describe(thrown), thrown);
        this.invocation = invocation;
    }

    public Invocation invocation() {
        return invocation;
    }
}
