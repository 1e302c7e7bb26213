package dev.seaworthy.client;

import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.retry.RequestOutcome;

/**
 * The failure of a command or query. {@link #kind} says whether the request may have been executed, and therefore
 * whether it is safe to retry.
 */
public final class StateMachineException extends Exception {
    /** What is known about the request. */
    public enum Kind {
        /** Refused and not executed; it would be refused again. */
        REFUSED,
        /** Certainly not executed: no member has answered in time, or there was no leader. */
        UNAVAILABLE,
        /** May have been executed once, or may still be. Repeat it only if that is harmless. */
        UNKNOWN
    }

    private static final long serialVersionUID = 1;

    private final Kind kind;
    private final boolean missedEvents;
    final RefusalCause refusal;

    StateMachineException(RequestOutcome.Failure failure) {
        super(SeaworthyException.messageOf(failure, "command"));
        kind = Kind.valueOf(SeaworthyException.kindOf(failure).name());
        missedEvents = failure instanceof RequestOutcome.EventsMissed;
        refusal = failure instanceof RequestOutcome.Refused refused ? refused.cause() : RefusalCause.OTHER;
    }

    /** What is known about the request. */
    public Kind kind() {
        return kind;
    }

    /** Whether a {@link Subscription} could not continue without a gap. Subscribe from now, then query the state. */
    public boolean hasMissedEvents() {
        return missedEvents;
    }
}
