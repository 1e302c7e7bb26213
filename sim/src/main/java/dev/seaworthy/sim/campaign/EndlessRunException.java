package dev.seaworthy.sim.campaign;

import org.jetbrains.annotations.ApiStatus;

/** A run did not end in time. The stack trace shows where it was then. */
@ApiStatus.Internal
public final class EndlessRunException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    EndlessRunException(String what, long nanosMax, StackTraceElement[] where) {
        super(what + " within " + nanosMax / 1_000_000_000 + " s");
        setStackTrace(where);
    }
}
