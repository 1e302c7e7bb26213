package dev.seaworthy.sim.server.client;

import dev.seaworthy.retry.FailureKind;
import dev.seaworthy.server.api.Cause;

/** Classifies a cause as the Java client classifies the gRPC status that a member sends for it. */
public final class CauseTable {
    private CauseTable() {}

    /** Whether a client that has a password logs in after a rejection with this cause. */
    static boolean needsLogin(Cause cause) {
        return cause == Cause.INVALID_TOKEN || cause == Cause.NOT_AUTHENTICATED;
    }

    /** The class of a failure with this cause. */
    public static FailureKind classify(Cause cause) {
        return switch (cause) {
            case INVALID_TOKEN -> FailureKind.TOKEN_REJECTED;
            case LEASE_NOT_FOUND -> FailureKind.LEASE_NOT_FOUND;
            case EVENTS_DISCARDED, FUTURE_SEQUENCE -> FailureKind.EVENTS_UNAVAILABLE;
            case NO_LEADER,
                    TIMED_OUT,
                    OUTCOME_UNKNOWN,
                    CANCELLED,
                    STOPPED,
                    TOO_MANY_REQUESTS,
                    INTERNAL_ERROR,
                    MEMBER_UNHEARD,
                    UNHEALTHY_CLUSTER,
                    TRANSFER_TIMED_OUT -> FailureKind.TRANSIENT;
            case REQUEST_TOO_LARGE,
                    TOO_MANY_OPERATIONS,
                    QUERY_FAILED,
                    VERSION_NOT_SUPPORTED,
                    AUTHENTICATION_FAILED,
                    PASSWORD_TOO_LONG,
                    BAD_MEMBER_URLS,
                    BAD_MEMBER_NAME,
                    MALFORMED,
                    DUPLICATE_KEY,
                    KEY_NOT_FOUND,
                    NOT_AUTHENTICATED,
                    PERMISSION_DENIED,
                    ROOT_PROTECTED -> FailureKind.PERMANENT;
            default -> FailureKind.PRECONDITION;
        };
    }
}
