package dev.seaworthy.server.api;

import dev.seaworthy.kv.KvReply;

/** Why a call has not succeeded. Members exchange the names of the constants, so these never change. */
public enum Cause {
    /** No leader was found in time. */
    NO_LEADER,
    /** The call is for the leader, and this member does not lead. */
    NOT_LEADER,
    /** The time is over, and the call may be repeated. */
    TIMED_OUT,
    /** A write got no outcome in time. Repeating it could execute it twice. */
    OUTCOME_UNKNOWN,
    /** The client has closed the call. */
    CANCELLED,
    /** The member stops or has halted. */
    STOPPED,
    /** A queue or a budget is full. */
    TOO_MANY_REQUESTS,
    /** The store has reached its quota, or the leader's disk is full. */
    NO_SPACE,
    REQUEST_TOO_LARGE,
    TOO_MANY_OPERATIONS,

    /** The server has a bug, which it has reported to its observer. */
    INTERNAL_ERROR,

    /** A leader of release 0.6.0 has not heard from a member, and so does not know its release. */
    MEMBER_UNHEARD,
    MEMBER_LACKS_STATE_MACHINE,
    /** This member runs no state machine beside its store. */
    NO_STATE_MACHINE,
    /** The state machine beside the store has thrown an exception during a query. */
    QUERY_FAILED,
    /** A member's state machine is durable and the leader's is in memory, or the reverse. */
    MEMBER_STATE_MACHINE_DIFFERS,
    /** The version of a command is above the cluster's. */
    VERSION_NOT_SUPPORTED,
    /** The events from the requested sequence number on are no longer all retained. */
    EVENTS_DISCARDED,
    /** The cluster has not reached the requested sequence number. */
    FUTURE_SEQUENCE,

    TTL_TOO_LARGE,
    /** The lease of a call that waited for a lock has ended, or its key was deleted. */
    SESSION_EXPIRED,
    /** The caller does not lead the election. */
    NOT_ELECTED,
    NO_ELECTED_LEADER,

    INVALID_TOKEN,
    /** The user does not exist, or has another password. */
    AUTHENTICATION_FAILED,
    AUTHENTICATION_DISABLED,
    PASSWORD_TOO_LONG,
    BAD_MEMBER_URLS,
    BAD_MEMBER_NAME,
    MEMBER_NOT_FOUND,
    PEER_URL_EXISTS,
    /** The disk id of a member that has run cannot be changed. */
    MEMBER_HAS_RUN,
    NOT_A_LEARNER,
    LEARNER_NOT_READY,
    TOO_MANY_LEARNERS,
    /** The last voter cannot be removed. */
    LAST_VOTER,
    /** Too few of the voters after the change can be reached. */
    UNHEALTHY_CLUSTER,
    BAD_TRANSFEREE,
    TRANSFER_TIMED_OUT,
    /** A durable state machine could not write the checkpoint for a backup. */
    CHECKPOINT_FAILED,

    // The rest is described at the constants of KvReply.Reason with the same names.
    MALFORMED,
    COMPACTED,
    FUTURE_REVISION,
    DUPLICATE_KEY,
    KEY_NOT_FOUND,
    REPLY_TOO_LARGE,
    LEASE_NOT_FOUND,
    LEASE_EXISTS,
    NOT_AUTHENTICATED,
    PERMISSION_DENIED,
    USER_EXISTS,
    USER_NOT_FOUND,
    ROLE_EXISTS,
    ROLE_NOT_FOUND,
    ROLE_NOT_GRANTED,
    PERMISSION_NOT_GRANTED,
    ROOT_USER_MISSING,
    ROOT_ROLE_MISSING,
    ROOT_PROTECTED;

    /** The cause for a refusal by the store. */
    public static Cause of(KvReply.Reason refusal) {
        return refusal == KvReply.Reason.IDENTITY_OUTDATED ? INVALID_TOKEN : valueOf(refusal.name());
    }
}
