package dev.seaworthy.retry;

/**
 * What a client asks a member's store. The core never looks into a component of type {@code Object}: it is the caller's
 * own, in the form that its transport needs.
 */
public sealed interface StoreCall extends MemberCall {
    /** Any call with one response, such as a put. Answered with {@link StoreReply.Response}. */
    record Unary(Object request) implements StoreCall {}

    /** Grants a lease with an id of the member's choice. Answered with {@link StoreReply.LeaseState}. */
    record Grant(long ttlSeconds) implements StoreCall {}

    /** Renews a lease. Answered with {@link StoreReply.LeaseState}. */
    record Renew(long leaseId) implements StoreCall {}

    /** Ends a lease. Answered with {@link StoreReply.LeaseState}, also if the lease has ended before. */
    record Revoke(long leaseId) implements StoreCall {}

    /** Waits for a lock, and fails if the member has no leader. Answered with {@link StoreReply.Response}. */
    record Acquire(Object name, long leaseId) implements StoreCall {}

    /**
     * Opens a watch with progress notifications, which fails if the member has no leader. Answered with any number of
     * {@link StoreReply.WatchUpdate}s, each once and in order, until another reply ends the attempt.
     *
     * @param startRevision 0 for the changes after the member's current revision
     */
    record Watch(Object keys, long startRevision) implements StoreCall {}

    /**
     * Waits for events of the state machine, and fails if the member has no leader. Answered with
     * {@link StoreReply.EventPage}.
     *
     * @param from the first sequence number that is wanted; 0 for the events after this call
     * @param waitNanos after how long the member is to answer without events
     */
    record AwaitEvents(String topic, long from, long waitNanos) implements StoreCall {}
}
