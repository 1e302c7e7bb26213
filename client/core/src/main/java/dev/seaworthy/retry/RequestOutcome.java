package dev.seaworthy.retry;

/** How a request has ended, after all attempts. Reasons are for people. */
public sealed interface RequestOutcome {
    /** A command was executed exactly once, or a query was answered. */
    record Done(byte[] result) implements RequestOutcome {}

    /** A call of the store was answered with this value. */
    record Returned(Object value) implements RequestOutcome {}

    /** Any other outcome. */
    sealed interface Failure extends RequestOutcome {
        /** Why the request has ended. */
        String reason();
    }

    /** A watch cannot continue, because the store has only the events from this revision on. */
    record Compacted(long compactRevision, String reason) implements Failure {}

    /** A subscription cannot continue without a gap. */
    record EventsMissed(String reason) implements Failure {}

    /** It was not executed, and would be refused again. */
    record Refused(RefusalCause cause, String reason) implements Failure {
        public Refused(String reason) {
            this(RefusalCause.OTHER, reason);
        }
    }

    /** The client has given up. It was not executed and never will be. */
    record Unavailable(String reason) implements Failure {}

    /** A command or write may have been executed once, or may still be. */
    record Unknown(String reason) implements Failure {}
}
