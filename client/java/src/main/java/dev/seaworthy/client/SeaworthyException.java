package dev.seaworthy.client;

import dev.seaworthy.retry.RequestOutcome;
import java.util.OptionalLong;

/** A request of a {@link SeaworthyClient} has failed, or a watch, lease or lock has ended without being closed. */
public final class SeaworthyException extends Exception {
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
    private final long compactRevision;

    SeaworthyException(RequestOutcome.Failure failure) {
        super(messageOf(failure, "request"));
        kind = kindOf(failure);
        missedEvents = failure instanceof RequestOutcome.EventsMissed;
        compactRevision = failure instanceof RequestOutcome.Compacted compacted ? compacted.compactRevision() : 0;
    }

    static Kind kindOf(RequestOutcome.Failure failure) {
        if (failure instanceof RequestOutcome.Unknown) {
            return Kind.UNKNOWN;
        }
        return failure instanceof RequestOutcome.Unavailable ? Kind.UNAVAILABLE : Kind.REFUSED;
    }

    static String messageOf(RequestOutcome.Failure failure, String subject) {
        String reason = failure.reason();
        return kindOf(failure) == Kind.UNKNOWN
                ? "it is unknown whether the " + subject + " was executed: " + reason
                : reason;
    }

    /** What is known about the request. */
    public Kind kind() {
        return kind;
    }

    /** Whether the request has had no effect and never will have one, so that it is safe to send it again. */
    public boolean isCertainlyNotExecuted() {
        return kind != Kind.UNKNOWN;
    }

    /** If a watch has ended because its next events were compacted: the oldest revision that can still be watched. */
    public OptionalLong compactRevision() {
        return compactRevision == 0 ? OptionalLong.empty() : OptionalLong.of(compactRevision);
    }

    /** Whether a {@link Subscription} could not continue without a gap. Subscribe from now, then query the state. */
    public boolean hasMissedEvents() {
        return missedEvents;
    }
}
