package dev.seaworthy.retry;

/** The classes of failed attempts. A transport assigns one to each failure, and the class decides on a retry. */
public enum FailureKind {
    /** The token is not valid, and a new login may help. */
    TOKEN_REJECTED,
    /** A connection or a member has failed or is overloaded. */
    TRANSIENT,
    /** Any member would fail the call in the same way, whatever its state. */
    PERMANENT,
    /** The lease that the call names does not exist. */
    LEASE_NOT_FOUND,
    /** The sequence number that the call names is outside the retained events. */
    EVENTS_UNAVAILABLE,
    /** The state of the store or the setup of the member does not allow the call. */
    PRECONDITION;

    /**
     * The reply that the {@link ClientCore} gets for a call that has failed in this way.
     *
     * @param notExecuted whether the attempt was certainly not executed
     * @param reason for people
     */
    public MemberReply replyTo(MemberCall call, boolean notExecuted, String reason) {
        if (this == TOKEN_REJECTED) {
            return new MemberReply.TokenRejected(reason);
        } else if (this == LEASE_NOT_FOUND && call instanceof StoreCall.Revoke revoke) {
            return new StoreReply.LeaseState(0, revoke.leaseId(), 0);
        } else if (this == EVENTS_UNAVAILABLE && call instanceof StoreCall.AwaitEvents) {
            return new StoreReply.EventsUnavailable(0, reason);
        } else if (allowsRetry(call, notExecuted)) {
            return new MemberReply.Failed(notExecuted, reason);
        }
        return notExecuted ? new MemberReply.Refused(reason) : new MemberReply.Aborted(reason);
    }

    private boolean allowsRetry(MemberCall call, boolean notExecuted) {
        if (call instanceof StoreCall.Watch || call instanceof StoreCall.AwaitEvents) {
            return this != PERMANENT;
        } else if (call instanceof StoreCall) {
            return this == TRANSIENT;
        }
        // Members can differ in whether they run the state machine, and a session makes every retry safe.
        return !(notExecuted && this == PERMANENT);
    }
}
