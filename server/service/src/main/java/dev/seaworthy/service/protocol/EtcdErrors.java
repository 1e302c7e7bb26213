package dev.seaworthy.service.protocol;

import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** Failures with etcd's codes and texts, which clients compare. */
public final class EtcdErrors {
    private static final String PREFIX = "etcdserver: ";
    private static final String UNHEARD = PREFIX + "the leader has not heard from member ";

    public static final Status KEY_NOT_PROVIDED = invalid("key is not provided");
    public static final Status VALUE_PROVIDED = invalid("value is provided");
    public static final Status LEASE_PROVIDED = invalid("lease is provided");
    public static final Status KEY_NOT_FOUND = invalid("key not found");
    public static final Status INVALID_SORT = invalid("invalid sort option");
    public static final Status TOO_MANY_OPERATIONS = invalid("too many operations in txn request");
    public static final Status UNREADABLE = invalid("the request is malformed, or nested too deeply");
    public static final Status TOO_LARGE = invalid("request is too large");
    public static final Status LEASE_NOT_FOUND = Status.NOT_FOUND.withDescription(PREFIX + "requested lease not found");

    public static final Status LEADER_KEY_MISSING = invalid("\"leader\" field must be provided");
    public static final Status COMPACTED =
            Status.OUT_OF_RANGE.withDescription(PREFIX + "mvcc: required revision has been compacted");
    public static final Status FUTURE_REVISION =
            Status.OUT_OF_RANGE.withDescription(PREFIX + "mvcc: required revision is a future revision");
    public static final Status NO_LEADER = Status.UNAVAILABLE.withDescription(PREFIX + "no leader");
    public static final Status NOT_LEADER = Status.FAILED_PRECONDITION.withDescription(PREFIX + "not leader");
    /** In place of {@link #NO_LEADER}, which etcdctl would retry without end. */
    public static final Status NO_STATE_FOR_BACKUP = Status.FAILED_PRECONDITION.withDescription(
            "this member has not caught up with a leader since its start. If the quorum is lost, stop the member, and"
                    + " run 'seaworthy snapshot save FILE --allow-stale --data DIR'");

    public static final Status STOPPED = Status.UNAVAILABLE.withDescription(PREFIX + "server stopped");
    /** For a request that may be repeated, such as a read. */
    public static final Status TIMED_OUT = Status.UNAVAILABLE.withDescription(PREFIX + "request timed out");
    /**
     * For a mutation that may have been executed. etcd returns UNAVAILABLE here, which many client libraries retry, and
     * etcd's own client also retries DEADLINE_EXCEEDED and CANCELLED. No client retries UNKNOWN; those that know etcd
     * recognize the text.
     */
    public static final Status OUTCOME_UNKNOWN = Status.UNKNOWN.withDescription(PREFIX + "request timed out");

    public static final Status LEARNER_NOT_READY =
            precondition("can only promote a learner member which is in sync with leader");

    public static final Status NO_DOWNGRADE =
            Status.UNIMPLEMENTED.withDescription("seaworthy: there is no downgrade to "
                    + "another version of etcd; to move the data to etcd, use 'seaworthy snapshot convert'");

    public static final Status INVALID_TOKEN = LoginInterceptor.INVALID_TOKEN;
    public static final Status USER_EMPTY = LoginInterceptor.USER_EMPTY;
    public static final Status ROLE_EMPTY = invalid("role name is empty");
    public static final Status PERMISSION_NOT_GIVEN = invalid("permission not given");
    public static final Status INVALID_AUTH_MANAGEMENT = invalid("invalid auth management");
    public static final Status PERMISSION_DENIED =
            Status.PERMISSION_DENIED.withDescription(PREFIX + "permission denied");
    /** A new password; etcd refuses it, too, in the words of its bcrypt library. */
    public static final Status PASSWORD_TOO_LONG = invalid("a password has at most 72 bytes");

    public static final Status BAD_HASHED_PASSWORD = invalid("hashedPassword must be a bcrypt hash, encoded in base64");

    public static final Status INTERNAL_ERROR = Status.UNKNOWN.withDescription("seaworthy: a bug, see the node's log");

    private EtcdErrors() {}

    /** The failure that a client receives for an outcome that is no success. */
    public static StatusRuntimeException failure(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Rejected<?>(Cause cause, long nodeId)) {
            return cause == Cause.REQUEST_TOO_LARGE
                    ? ExecutionTracker.tooLarge(TOO_LARGE)
                    : ExecutionTracker.notExecuted(of(cause, nodeId));
        }
        return of(outcome.cause(), 0).asRuntimeException();
    }

    /**
     * The one table from causes to etcd's statuses.
     *
     * @param nodeId the member that the cause is about, if it is about one
     */
    public static Status of(Cause cause, long nodeId) {
        return switch (cause) {
            case NO_LEADER -> NO_LEADER;
            case NOT_LEADER -> NOT_LEADER;
            case TIMED_OUT -> TIMED_OUT;
            case OUTCOME_UNKNOWN -> OUTCOME_UNKNOWN;
            case CANCELLED -> Status.CANCELLED;
            case STOPPED -> STOPPED;
            case TOO_MANY_REQUESTS -> Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + "too many requests");
            case NO_SPACE -> Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + "mvcc: database space exceeded");
            case REQUEST_TOO_LARGE -> TOO_LARGE;
            case TOO_MANY_OPERATIONS -> TOO_MANY_OPERATIONS;

            case INTERNAL_ERROR -> INTERNAL_ERROR;
            case MEMBER_UNHEARD ->
                Status.UNAVAILABLE.withDescription(UNHEARD + nodeId + ", and must know its release before the first "
                        + "lease, user, large transaction or command for a state machine: "
                        + "start that member, or remove it");
            case MEMBER_LACKS_STATE_MACHINE ->
                precondition("member " + nodeId + " runs without the state machine: start it with --state-machine");
            // Has no counterpart in etcd.
            case NO_STATE_MACHINE ->
                Status.FAILED_PRECONDITION.withDescription(
                        "this member runs no state machine beside its store: start it with --state-machine");
            case QUERY_FAILED ->
                Status.INVALID_ARGUMENT.withDescription(Reason.QUERY_FAILED.sentence() + ": see the node's log");
            case CHECKPOINT_FAILED ->
                Status.FAILED_PRECONDITION.withDescription(
                        "the durable state machine could not write a checkpoint: see the node's log");
            case MEMBER_STATE_MACHINE_DIFFERS ->
                precondition("of member " + nodeId
                        + " and the leader, only one has a durable state machine: start all"
                        + " members with the same kind");
            case VERSION_NOT_SUPPORTED ->
                Status.INVALID_ARGUMENT.withDescription(
                        "the command's version is above the cluster's: run all members with a state machine whose"
                                + " version() supports it, or send an older version");
            case EVENTS_DISCARDED -> eventsUnavailable("the subscriber has fallen behind the retained events");
            case FUTURE_SEQUENCE ->
                eventsUnavailable("the cluster has not reached this sequence number, and may have been restored");
            case TTL_TOO_LARGE -> Status.OUT_OF_RANGE.withDescription(PREFIX + "too large lease TTL");
            // Of a lock or campaign whose lease has ended while it waited. etcd has no code for it.
            case SESSION_EXPIRED -> Status.UNKNOWN.withDescription("mutex: session is expired");
            case NOT_ELECTED -> Status.UNKNOWN.withDescription("election: not leader");
            case NO_ELECTED_LEADER -> Status.UNKNOWN.withDescription("election: no leader");
            case INVALID_TOKEN -> INVALID_TOKEN;
            case AUTHENTICATION_FAILED -> LoginInterceptor.AUTH_FAILED;
            case AUTHENTICATION_DISABLED -> LoginInterceptor.AUTH_NOT_ENABLED;
            case PASSWORD_TOO_LONG -> PASSWORD_TOO_LONG;
            case BAD_MEMBER_URLS -> invalid("given member URLs are invalid");
            // Has no counterpart in etcd, whose members name themselves in their configuration.
            case BAD_MEMBER_NAME -> invalid("a member's name has no control characters");
            case MEMBER_NOT_FOUND -> Status.NOT_FOUND.withDescription(PREFIX + "member not found");
            case PEER_URL_EXISTS -> precondition("Peer URLs already exists");
            // Has no counterpart in etcd, where the cluster assigns ids to its members.
            case MEMBER_HAS_RUN -> precondition("this member has run already: its data is made once in its life");
            case NOT_A_LEARNER -> precondition("can only promote a learner member");
            case LEARNER_NOT_READY -> LEARNER_NOT_READY;
            case TOO_MANY_LEARNERS -> precondition("too many learner members in cluster");
            case LAST_VOTER -> precondition("re-configuration failed due to not enough started members");
            case UNHEALTHY_CLUSTER -> Status.UNAVAILABLE.withDescription(PREFIX + "unhealthy cluster");
            case BAD_TRANSFEREE -> Status.FAILED_PRECONDITION.withDescription(PREFIX + "bad leader transferee");
            case TRANSFER_TIMED_OUT ->
                Status.UNAVAILABLE.withDescription(PREFIX + "request timed out, leader transfer took too long");
            case MALFORMED -> invalid("the store does not understand the request");
            case COMPACTED -> COMPACTED;
            case FUTURE_REVISION -> FUTURE_REVISION;
            case DUPLICATE_KEY -> invalid("duplicate key given in txn request");
            case KEY_NOT_FOUND -> KEY_NOT_FOUND;
            case REPLY_TOO_LARGE ->
                Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + "the answer is too large: a request that writes"
                        + " returns at most 64 MiB; omit prev_kv, split the request, or read in a separate one");
            case LEASE_NOT_FOUND -> LEASE_NOT_FOUND;
            case LEASE_EXISTS -> precondition("lease already exists");
            case NOT_AUTHENTICATED -> USER_EMPTY;
            case PERMISSION_DENIED -> PERMISSION_DENIED;
            case USER_EXISTS -> precondition("user name already exists");
            case USER_NOT_FOUND -> precondition("user name not found");
            case ROLE_EXISTS -> precondition("role name already exists");
            case ROLE_NOT_FOUND -> precondition("role name not found");
            case ROLE_NOT_GRANTED -> precondition("role is not granted to the user");
            case PERMISSION_NOT_GRANTED -> precondition("permission is not granted to the role");
            case ROOT_USER_MISSING -> precondition("root user does not exist");
            case ROOT_ROLE_MISSING -> precondition("root user does not have root role");
            case ROOT_PROTECTED -> INVALID_AUTH_MANAGEMENT;
        };
    }

    private static Status eventsUnavailable(String why) {
        return Status.OUT_OF_RANGE.withDescription("events: " + why + ": subscribe from now, then query the state");
    }

    private static Status precondition(String text) {
        return Status.FAILED_PRECONDITION.withDescription(PREFIX + text);
    }

    private static Status invalid(String text) {
        return Status.INVALID_ARGUMENT.withDescription(PREFIX + text);
    }
}
