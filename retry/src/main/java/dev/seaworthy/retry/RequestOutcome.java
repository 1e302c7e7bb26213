package dev.seaworthy.retry;

/** How a command or query has ended, after all attempts. Reasons are for people. */
public sealed interface RequestOutcome {
    /** A command was executed exactly once, or a query was answered. */
    record Done(byte[] result) implements RequestOutcome {}

    /** It was not executed, and would be refused again. */
    record Refused(String reason) implements RequestOutcome {}

    /** The client has given up. It was not executed and never will be. */
    record Unavailable(String reason) implements RequestOutcome {}

    /** A command may have been executed once, or may still be. */
    record Unknown(String reason) implements RequestOutcome {}
}
