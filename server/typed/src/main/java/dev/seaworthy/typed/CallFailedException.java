package dev.seaworthy.typed;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineException.Kind;

/**
 * A call has no answer from the rules. {@link #kind} says whether it may have been executed, and {@link #reason} why it
 * has failed.
 */
public final class CallFailedException extends RuntimeException {
    private static final long serialVersionUID = 2;

    /** Why a call has failed. Later releases may add constants. */
    public enum Reason {
        /** The arguments cannot be sent or read. */
        INVALID_ARGUMENT(Kind.REFUSED),
        /** The idempotency key belongs to another call. */
        KEY_IN_USE(Kind.REFUSED),
        /** The answering code has retired the method or does not have it yet, or the cluster lacks a feature. */
        VERSION(Kind.REFUSED),
        /** The call was made {@linkplain ServiceClient#inTerm in a term} that has ended. */
        OTHER_TERM(Kind.REFUSED),
        /** The key belongs to another group, or the service has another number of groups. */
        OTHER_GROUP(Kind.REFUSED),
        /** The rules have thrown an unforeseen exception, or exceeded a limit. */
        BUG(Kind.REFUSED),
        /**
         * The server has refused the request, for example for its size, its sender, or a version above the cluster's.
         */
        REFUSED(Kind.REFUSED),
        /** The call cannot take effect yet, and may be repeated. */
        POSTPONED(Kind.UNAVAILABLE),
        /** No leader has answered in time. The call was not executed. */
        UNAVAILABLE(Kind.UNAVAILABLE),
        /** The call may have been executed. */
        OUTCOME_UNKNOWN(Kind.UNKNOWN);

        private final Kind kind;

        Reason(Kind kind) {
            this.kind = kind;
        }
    }

    private final Reason reason;

    /** @param cause null if there is none */
    public CallFailedException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** The same with the most general reason of a kind. */
    public CallFailedException(StateMachineException.Kind kind, String message, Throwable cause) {
        this(
                switch (kind) {
                    case REFUSED -> Reason.REFUSED;
                    case UNAVAILABLE -> Reason.UNAVAILABLE;
                    case UNKNOWN -> Reason.OUTCOME_UNKNOWN;
                },
                message,
                cause);
    }

    /** What is known about the call. */
    public StateMachineException.Kind kind() {
        return reason.kind;
    }

    /** Why the call has failed. A leader of release 0.6.0 reports most refusals as {@link Reason#BUG}. */
    public Reason reason() {
        return reason;
    }
}
