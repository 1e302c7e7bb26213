package dev.seaworthy.retry;

/** How one attempt at a {@link MemberCall} has ended. Reasons are for people. */
public sealed interface MemberReply
        permits MemberReply.Opened,
                MemberReply.Answered,
                MemberReply.Expired,
                MemberReply.Refused,
                MemberReply.Aborted,
                MemberReply.TokenRejected,
                MemberReply.Failed,
                StoreReply {
    /**
     * Interprets a member's response to a {@link MemberCall.Execute}.
     *
     * @param member names the member in reasons
     * @param outcome the name of the outcome in the protocol, which later releases may extend
     */
    static MemberReply ofCommand(String member, String outcome, byte[] result) {
        return switch (outcome) {
            case "EXECUTED" -> new Answered(result);
            case "EXPIRED" -> new Expired();
            case "OVERRUN", "STALE" -> new Refused(member + " answered " + outcome);
            default -> new Failed(false, member + " answered with an outcome of a later release");
        };
    }

    /** The session is open. */
    record Opened(SessionId session) implements MemberReply {}

    /** The command was executed, at this attempt or at another one, or the query was answered. */
    record Answered(byte[] result) implements MemberReply {}

    /** The session has ended. This attempt was not executed, but another one may have been before. */
    record Expired() implements MemberReply {}

    /** This attempt was not executed, and any member would refuse it in the same way. */
    record Refused(RefusalCause cause, String reason) implements MemberReply {
        public Refused(String reason) {
            this(RefusalCause.OTHER, reason);
        }
    }

    /** Another attempt would fail in the same way, but this one may have been executed. */
    record Aborted(String reason) implements MemberReply {}

    /**
     * This attempt was not executed, because its token is not valid. The transport also reports that to its
     * {@link TokenCache}, so that the next attempt gets another token.
     */
    record TokenRejected(String reason) implements MemberReply {}

    /**
     * There is no answer, but another attempt may get one.
     *
     * @param notExecuted whether this attempt was certainly not executed and never will be
     */
    record Failed(boolean notExecuted, String reason) implements MemberReply {}
}
