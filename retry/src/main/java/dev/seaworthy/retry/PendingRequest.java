package dev.seaworthy.retry;

import java.util.BitSet;
import java.util.Comparator;

/** A request that has no outcome yet. */
final class PendingRequest {
    static final Comparator<PendingRequest> BY_ALARM =
            Comparator.<PendingRequest>comparingLong(it -> it.alarmNanos).thenComparingLong(it -> it.id);

    enum Kind {
        OPEN,
        COMMAND,
        QUERY,
        STALE_QUERY
    }

    final long id;
    final Kind kind;
    final byte[] bytes;
    final long deadlineNanos;
    /** The attempts that were certainly not executed. */
    final BitSet notExecuted = new BitSet();

    /** The session of a command; null while it waits for one. */
    ClientSession session;

    long sequence;
    int attempts;
    /** The newest attempt; null once it has failed. */
    ClientEffect.Send awaited;
    /** When to look at it again. Changed only while it is not among the alarms. */
    long alarmNanos;
    /** Why an attempt has failed last. */
    String reason = "no answer in time";

    PendingRequest(long id, Kind kind, byte[] bytes, long deadlineNanos) {
        this.id = id;
        this.kind = kind;
        this.bytes = bytes;
        this.deadlineNanos = deadlineNanos;
    }

    /** Whether it may have changed the state, or still may. */
    boolean isInDoubt() {
        return kind == Kind.COMMAND && notExecuted.cardinality() < attempts;
    }
}
