package dev.seaworthy.server.call;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import java.util.EnumSet;
import java.util.Set;

/** The one place that decides whether a request is tried again. */
public final class RetryPolicy {
    /** Rejections that a leader, or another leader, will not repeat. */
    private static final Set<Cause> FAILOVER =
            EnumSet.of(Cause.NO_LEADER, Cause.NOT_LEADER, Cause.STOPPED, Cause.TIMED_OUT);

    /** Rejections that end when load or space allow it. Clients decide for themselves whether to wait for that. */
    private static final Set<Cause> BACKPRESSURE = EnumSet.of(Cause.TOO_MANY_REQUESTS, Cause.NO_SPACE);

    /** This member's credentials for root are rejected until it has applied the latest change of root. */
    private static final Set<Cause> STALE_CREDENTIALS = EnumSet.of(Cause.INVALID_TOKEN, Cause.NOT_AUTHENTICATED);

    private RetryPolicy() {}

    /** Whether any request is retried within its deadline: it was certainly not executed, for lack of a leader. */
    public static boolean retriesAny(Outcome<?> outcome) {
        return outcome instanceof Outcome.Rejected && FAILOVER.contains(outcome.cause());
    }

    /** Whether a request that does no harm if it is executed twice is retried after this final outcome. */
    public static boolean retriesIdempotent(Outcome<?> outcome) {
        return retriesAny(outcome) || outcome instanceof Outcome.Unknown || BACKPRESSURE.contains(outcome.cause());
    }

    /**
     * The same for a request that this member makes as root. It may not have applied the latest change of the users
     * yet.
     */
    public static boolean retriesAsRoot(Outcome<?> outcome) {
        return retriesIdempotent(outcome) || isRootStale(outcome);
    }

    /** Whether such a request was rejected because root has changed since this member made it. */
    public static boolean isRootStale(Outcome<?> outcome) {
        return STALE_CREDENTIALS.contains(outcome.cause());
    }

    /**
     * Whether renewals are retried. etcd renews leases outside its log, so its clients expect neither an unknown
     * outcome nor backpressure. They do expect to hear that there is no leader, and then try another member.
     */
    public static boolean retriesRenewal(Outcome<?> outcome) {
        return !retriesAny(outcome) && retriesAsRoot(outcome);
    }

    /**
     * The cause for a call with which a client reopens its streams. etcd's Go client ends its watches permanently after
     * "too many requests", and retries after a timeout.
     */
    public static Cause forReconnect(Cause cause) {
        return cause == Cause.TOO_MANY_REQUESTS ? Cause.TIMED_OUT : cause;
    }

    /** The cause for a request that the replica has refused. */
    public static Cause causeOf(Reason reason) {
        return switch (reason) {
            case OVERLOADED, TOO_MANY_UNCOMMITTED_BYTES, DISK_BUSY -> Cause.TOO_MANY_REQUESTS;
            case DISK_FULL -> Cause.NO_SPACE;
            case PAYLOAD_TOO_LARGE -> Cause.REQUEST_TOO_LARGE;
            case STOPPED, HALTED -> Cause.STOPPED;
            case NOT_CAUGHT_UP -> Cause.LEARNER_NOT_READY;
            case VOTERS_MISSING -> Cause.UNHEALTHY_CLUSTER;
            case QUERY_FAILED -> Cause.QUERY_FAILED;
            // All others pass with an election, a transfer or another membership change.
            default -> Cause.NO_LEADER;
        };
    }
}
