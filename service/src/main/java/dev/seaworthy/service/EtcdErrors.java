package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.client.Login;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.kv.KvReply;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;

/** Failures with etcd's codes and texts, which clients compare. */
final class EtcdErrors {
    private static final String PREFIX = "etcdserver: ";
    private static final String UNHEARD = PREFIX + "the leader has not heard from member ";

    static final Status KEY_NOT_PROVIDED = invalid("key is not provided");
    static final Status VALUE_PROVIDED = invalid("value is provided");
    static final Status LEASE_PROVIDED = invalid("lease is provided");
    static final Status KEY_NOT_FOUND = invalid("key not found");
    static final Status INVALID_SORT = invalid("invalid sort option");
    static final Status TOO_MANY_OPERATIONS = invalid("too many operations in txn request");
    static final Status DUPLICATE_KEY = invalid("duplicate key given in txn request");
    static final Status UNREADABLE = invalid("the request is malformed, or nested too deeply");
    static final Status TOO_LARGE = invalid("request is too large");
    static final Status LEASE_NOT_FOUND = Status.NOT_FOUND.withDescription(PREFIX + "requested lease not found");
    static final Status LEASE_EXISTS = precondition("lease already exists");
    static final Status TTL_TOO_LARGE = Status.OUT_OF_RANGE.withDescription(PREFIX + "too large lease TTL");
    /** Of a lock or campaign whose lease has ended while it waited. etcd has no code for it. */
    static final Status SESSION_EXPIRED = Status.UNKNOWN.withDescription("mutex: session is expired");

    static final Status NOT_ELECTED = Status.UNKNOWN.withDescription("election: not leader");
    static final Status NO_ELECTED_LEADER = Status.UNKNOWN.withDescription("election: no leader");
    static final Status LEADER_KEY_MISSING = invalid("\"leader\" field must be provided");
    static final Status COMPACTED =
            Status.OUT_OF_RANGE.withDescription(PREFIX + "mvcc: required revision has been compacted");
    static final Status FUTURE_REVISION =
            Status.OUT_OF_RANGE.withDescription(PREFIX + "mvcc: required revision is a future revision");
    static final Status NO_LEADER = Status.UNAVAILABLE.withDescription(PREFIX + "no leader");
    static final Status NOT_LEADER = Status.FAILED_PRECONDITION.withDescription(PREFIX + "not leader");
    static final Status STOPPED = Status.UNAVAILABLE.withDescription(PREFIX + "server stopped");
    static final Status BAD_TRANSFEREE = Status.FAILED_PRECONDITION.withDescription(PREFIX + "bad leader transferee");
    static final Status TRANSFER_TIMED_OUT =
            Status.UNAVAILABLE.withDescription(PREFIX + "request timed out, leader transfer took too long");
    /** For a request that may be repeated, such as a read. */
    static final Status TIMED_OUT = Status.UNAVAILABLE.withDescription(PREFIX + "request timed out");
    /**
     * For a mutation that may have been executed. etcd returns UNAVAILABLE here, which many client libraries retry, and
     * etcd's own client also retries DEADLINE_EXCEEDED and CANCELLED. No client retries UNKNOWN; those that know etcd
     * recognize the text.
     */
    static final Status OUTCOME_UNKNOWN = Status.UNKNOWN.withDescription(PREFIX + "request timed out");

    static final Status BAD_MEMBER_URLS = invalid("given member URLs are invalid");
    /** Has no counterpart in etcd, whose members name themselves in their configuration. */
    static final Status BAD_MEMBER_NAME = invalid("a member's name has no control characters");

    static final Status MEMBER_NOT_FOUND = Status.NOT_FOUND.withDescription(PREFIX + "member not found");
    static final Status PEER_URL_EXISTS = precondition("Peer URLs already exists");
    /** Has no counterpart in etcd, where the cluster assigns ids to its members. */
    static final Status HAS_RUN = precondition("this member has run already: its data is made once in its life");

    static final Status NOT_A_LEARNER = precondition("can only promote a learner member");
    static final Status LEARNER_NOT_READY =
            precondition("can only promote a learner member which is in sync with leader");
    static final Status TOO_MANY_LEARNERS = precondition("too many learner members in cluster");
    static final Status NOT_ENOUGH_STARTED = precondition("re-configuration failed due to not enough started members");
    static final Status UNHEALTHY = Status.UNAVAILABLE.withDescription(PREFIX + "unhealthy cluster");

    static final Status TOO_MANY = Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + "too many requests");
    static final Status NO_SPACE = Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + "mvcc: database space exceeded");

    /** Has no counterpart in etcd. */
    static final Status NO_STATE_MACHINE = Status.FAILED_PRECONDITION.withDescription(
            "this member runs no state machine beside its store: start it with --state-machine");

    static final Status NO_DOWNGRADE = Status.UNIMPLEMENTED.withDescription("seaworthy: there is no downgrade to "
            + "another version of etcd; to move the data to etcd, use 'seaworthy snapshot convert'");

    static final Status INVALID_TOKEN = Login.INVALID_TOKEN;
    static final Status AUTH_FAILED = Login.AUTH_FAILED;
    static final Status AUTH_NOT_ENABLED = Login.AUTH_NOT_ENABLED;
    static final Status USER_EMPTY = Login.USER_EMPTY;
    static final Status ROLE_EMPTY = invalid("role name is empty");
    static final Status PERMISSION_NOT_GIVEN = invalid("permission not given");
    static final Status PERMISSION_DENIED = Status.PERMISSION_DENIED.withDescription(PREFIX + "permission denied");
    static final Status USER_NOT_FOUND = precondition("user name not found");
    static final Status ROLE_NOT_FOUND = precondition("role name not found");
    /** A new password; etcd refuses it, too, in the words of its bcrypt library. */
    static final Status PASSWORD_TOO_LONG = invalid("a password has at most 72 bytes");

    static final Status BAD_HASHED_PASSWORD = invalid("hashedPassword must be a bcrypt hash, encoded in base64");
    static final Status LEADER_LACKS_HASHED_PASSWORD =
            precondition("the leader runs an older release without hashedPassword: upgrade it, or send the password");

    private EtcdErrors() {}

    /**
     * Tells a member why the request that it has forwarded is rejected, for its log. Not for clients, which compare the
     * whole text.
     */
    static Status noLeader(String why) {
        return NO_LEADER.withDescription(NO_LEADER.getDescription() + ": " + why);
    }

    static Status memberRunsOlderRelease(long nodeId) {
        return precondition("member " + nodeId + " runs an older release that does not support this: upgrade it");
    }

    static Status memberLacksStateMachine(long nodeId) {
        return precondition("member " + nodeId + " runs without the state machine: start it with --state-machine");
    }

    static Status memberUnheard(long nodeId) {
        return Status.UNAVAILABLE.withDescription(UNHEARD + nodeId + ", and must know its release before the first "
                + "lease, user, large transaction or command for a state machine: start that member, or remove it");
    }

    /** Whether this is a {@link #memberUnheard}. */
    static boolean isMemberUnheard(Status status) {
        return String.valueOf(status.getDescription()).startsWith(UNHEARD);
    }

    /** Whether this failure is {@link #OUTCOME_UNKNOWN}, and not a bug, which has the same code. */
    static boolean isUnknown(Throwable failure) {
        return says(Status.fromThrowable(failure), OUTCOME_UNKNOWN);
    }

    /** Whether a status has the code and the text of a known one. */
    static boolean says(Status status, Status known) {
        return status.getCode() == known.getCode() && Objects.equals(status.getDescription(), known.getDescription());
    }

    /**
     * For a mutation that may have been executed, and does no harm if it is executed again. Clients take UNKNOWN as
     * final: Patroni shuts its database down.
     */
    static StatusRuntimeException toRepeat(Throwable cause) {
        return TIMED_OUT.withCause(cause).asRuntimeException();
    }

    /**
     * For the calls with which Go's client reopens a stream. It ends its watches for good on RESOURCE_EXHAUSTED, and
     * derives that code from the text "too many requests", too.
     */
    static StatusRuntimeException overloadAsTimeout(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                ? Certainty.notExecuted(TIMED_OUT)
                : failure;
    }

    /** The status for a request refused by the replica or by the runtime. */
    static Status of(Reason reason) {
        return switch (reason) {
            case OVERLOADED, TOO_MANY_UNCOMMITTED_BYTES, DISK_BUSY -> TOO_MANY;
            case DISK_FULL -> NO_SPACE;
            case PAYLOAD_TOO_LARGE -> TOO_LARGE;
            case STOPPED, HALTED -> STOPPED;
            case NOT_LEADER, NO_LEADER, TRANSFERRING, TERM_NOT_COMMITTED, RECOVERING -> NO_LEADER;
            case READ_TIMED_OUT -> TIMED_OUT;
            case NOT_CAUGHT_UP -> LEARNER_NOT_READY;
            case VOTERS_MISSING -> UNHEALTHY;
            case QUERY_FAILED -> Status.INVALID_ARGUMENT.withDescription(reason.sentence() + ": see the node's log");
            case CAPABILITY_MISSING -> precondition(reason.sentence());
            default -> Status.UNAVAILABLE.withDescription(PREFIX + reason.sentence());
        };
    }

    /** The failure for a request refused by the store. */
    static StatusRuntimeException of(KvReply.Reason refusal) {
        Status status = switch (refusal) {
            case COMPACTED -> COMPACTED;
            case FUTURE_REVISION -> FUTURE_REVISION;
            case DUPLICATE_KEY -> DUPLICATE_KEY;
            case KEY_NOT_FOUND -> KEY_NOT_FOUND;
            case LEASE_NOT_FOUND -> LEASE_NOT_FOUND;
            case LEASE_EXISTS -> LEASE_EXISTS;
            case NOT_AUTHENTICATED -> USER_EMPTY;
            case IDENTITY_OUTDATED -> INVALID_TOKEN;
            case PERMISSION_DENIED -> PERMISSION_DENIED;
            case USER_EXISTS -> precondition("user name already exists");
            case USER_NOT_FOUND -> USER_NOT_FOUND;
            case ROLE_EXISTS -> precondition("role name already exists");
            case ROLE_NOT_FOUND -> ROLE_NOT_FOUND;
            case ROLE_NOT_GRANTED -> precondition("role is not granted to the user");
            case PERMISSION_NOT_GRANTED -> precondition("permission is not granted to the role");
            case ROOT_USER_MISSING -> precondition("root user does not exist");
            case ROOT_ROLE_MISSING -> precondition("root user does not have root role");
            case ROOT_PROTECTED -> invalid("invalid auth management");
            case MALFORMED -> invalid("the store does not understand the request");
            case REPLY_TOO_LARGE ->
                Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + "the answer is too large: a request that writes"
                        + " returns at most 64 MiB; omit prev_kv, split the request, or read in a separate one");
        };
        return Certainty.notExecuted(status);
    }

    private static Status precondition(String text) {
        return Status.FAILED_PRECONDITION.withDescription(PREFIX + text);
    }

    private static Status invalid(String text) {
        return Status.INVALID_ARGUMENT.withDescription(PREFIX + text);
    }
}
