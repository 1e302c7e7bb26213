package dev.seaworthy.retry;

import dev.seaworthy.retry.ClientEffect.Send;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/** A request that has no outcome yet. */
final class PendingRequest {
    static final Comparator<PendingRequest> BY_ALARM =
            Comparator.<PendingRequest>comparingLong(it -> it.alarmNanos).thenComparingLong(it -> it.id);

    final long id;
    final RetryPolicy policy;
    final Operation operation;
    /** The attempts that were certainly not executed. */
    final BitSet notExecuted = new BitSet();
    /** The attempts at store calls that have neither ended nor been cancelled. */
    final List<Send> open = new ArrayList<>();
    /** The members that have yet to answer an attempt at a user's query, and must not get another. */
    final BitSet querying = new BitSet();

    long deadlineNanos;
    /** After this time, no further attempt begins. */
    long lastRetryNanos = Long.MAX_VALUE;
    /** How long an attempt is awaited before the next one begins. */
    long attemptNanos;

    int attempts;
    /** The number of attempts when the backoff was last reset. */
    int attemptsAtReset;
    /** The newest attempt; null once it has ended. */
    Send awaited;
    /** Whether a member has rejected the token since the backoff was last reset. */
    boolean tokenRejected;
    /** When to look at it again. Changed only while it is not among the alarms. */
    long alarmNanos;
    /** Why an attempt has failed last. */
    String reason = "no answer in time";

    PendingRequest(long id, RetryPolicy policy, Operation operation, long deadlineNanos) {
        this.id = id;
        this.policy = policy;
        this.operation = operation;
        this.deadlineNanos = deadlineNanos;
    }

    /** Whether it may have changed the state, or still may. */
    boolean isInDoubt() {
        return policy.changesState() && notExecuted.cardinality() < attempts;
    }

    boolean awaits(Send attempt) {
        return awaited != null && awaited.attempt() == attempt.attempt();
    }
}
