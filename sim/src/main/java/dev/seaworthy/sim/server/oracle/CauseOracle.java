package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Checks that invalid calls fail, and that the cause of a failure is true and is one from which etcd's clients recover.
 * Stateless.
 */
record CauseOracle(ClusterFacts cluster, CommittedLog log, MemberOracle members, EventOracle events) {
    static final String FAILURE_CAUSE = "FailureCause";

    /** bcrypt ignores further bytes. */
    private static final int PASSWORD_BYTES_MAX = 72;

    /** What a command has beyond the request, such as its user. */
    private static final int COMMAND_OVERHEAD_BYTES = 32;

    static boolean isWatch(CallRecord<?> call) {
        return call.request() == OpenStream.WATCH || call.request() == OpenStream.WATCH_REPORTING_TOKEN;
    }

    void ended(CallRecord<?> call) {
        Cause cause = call.outcome.cause();
        if (cause != null && isFatalToClients(call, cause)) {
            call.report(FAILURE_CAUSE, "FATAL_TO_CLIENTS", "failed with ", cause, ", which clients never retry");
        } else if (call.outcome instanceof Outcome.Rejected<?> rejected && !isJustified(call, rejected)) {
            call.report(FAILURE_CAUSE, "UNJUSTIFIED", "was rejected with ", cause, " without reason");
        } else if (cause == null && invalidity(call.request()) != null) {
            call.report(FAILURE_CAUSE, "NOT_ENFORCED", "succeeded in spite of ", invalidity(call.request()));
        } else if (cause == null && isForbidden(call)) {
            call.report(FAILURE_CAUSE, "NOT_ENFORCED", "succeeded, although no state has allowed it");
        } else if (call.rejection() == null && isTransferToNoVoter(call)) {
            call.report(FAILURE_CAUSE, "NOT_ENFORCED", "names no voter, but was not rejected");
        }
    }

    private boolean isForbidden(CallRecord<?> call) {
        if (call.request() instanceof KvRequest.CompactAt compact) {
            return compact.revision() <= 0
                    && log.at(call.committedIndex).store().compacted() > compact.revision();
        }
        return call.request() instanceof MemberRequest
                && new MemberCauses(cluster, log, members.since(call), call)
                        .forbid((MemberList) call.done().value());
    }

    private boolean isTransferToNoVoter(CallRecord<?> call) {
        return call.request() instanceof MaintenanceRequest.MoveLeader move
                && (move.nodeId() == 0
                        || call.excuse() == null
                                && !call.cancelled
                                && !MemberOracle.has(cluster.configuration().voters(), move.nodeId()));
    }

    /** Only logins and streams report overload as a timeout. For other calls, that would hide the reason. */
    void endedAtOnce(CallRecord<?> call) {
        if (call.request() instanceof KvRequest
                && call.rejection() == Cause.TIMED_OUT
                && call.call.timeoutNanos() > 0) {
            call.report(FAILURE_CAUSE, "EARLY_TIMEOUT", "was rejected with a timeout without having waited");
        }
    }

    /** Whether jetcd or the Go client would give up its watches permanently, or Patroni its leadership. */
    private static boolean isFatalToClients(CallRecord<?> call, Cause cause) {
        Request<?> request = call.request();
        boolean renews = request instanceof LeaseRequest.KeepAlive;
        return switch (cause) {
            case TOO_MANY_REQUESTS ->
                renews || request instanceof OpenStream || request instanceof AuthRequest.Authenticate;
            case NO_SPACE -> renews;
            case OUTCOME_UNKNOWN -> renews || request instanceof LeaseRequest.Grant grant && grant.id() == 0;
            case NO_LEADER -> isWatch(call) && !call.call.requiresLeader();
            case INVALID_TOKEN -> request == OpenStream.WATCH_REPORTING_TOKEN;
            default -> false;
        };
    }

    /** Has no default, so a new cause does not compile until it has a rule. */
    private boolean isJustified(CallRecord<?> call, Outcome.Rejected<?> rejected) {
        Cause cause = rejected.cause();
        Request<?> request = call.request();
        return switch (cause) {
            // AvailabilityOracle, UnknownOutcomeOracle and LeaderLossOracle judge these.
            case NO_LEADER, TIMED_OUT -> true;
            // AuthorizationOracle judges these.
            case INVALID_TOKEN, NOT_AUTHENTICATED, PERMISSION_DENIED -> true;
            case AUTHENTICATION_FAILED, AUTHENTICATION_DISABLED -> request instanceof AuthRequest.Authenticate;
            // VersionOracle, LockHandoverOracle and LockOracle compare these with the log.
            case VERSION_NOT_SUPPORTED -> request instanceof ApplicationRequest.Submit;
            case NOT_ELECTED -> request instanceof LockRequest.Proclaim;
            case NO_ELECTED_LEADER -> request instanceof LockRequest.GetLeader;
            // Never a rejection, or one for which no simulated client or member gives a reason.
            case OUTCOME_UNKNOWN,
                    TRANSFER_TIMED_OUT,
                    INTERNAL_ERROR,
                    TOO_MANY_OPERATIONS,
                    QUERY_FAILED,
                    MEMBER_STATE_MACHINE_DIFFERS,
                    MEMBER_UNHEARD,
                    MEMBER_LACKS_STATE_MACHINE -> false;
            case NOT_LEADER ->
                request instanceof MaintenanceRequest.MoveLeader && cluster.leaderKnownTo(call.node) != call.node;
            case CANCELLED -> call.cancelled;
            case STOPPED -> cluster.isStopping(call.node);
            case TOO_MANY_REQUESTS ->
                call.metLimit || cluster.logFullNanos() >= call.arrivedNanos || call.hasTimedOut();
            // WriteOracle has a stricter rule for members that must serve.
            case NO_SPACE ->
                cluster.faults().diskFullNanos() >= 0
                        || log.since(0).stream()
                                .anyMatch(it -> it.store().footprint()
                                        > cluster.spec().limits().storeBytesMax());
            case CHECKPOINT_FAILED -> cluster.checkpointFailedNanos() >= call.arrivedNanos;
            case REQUEST_TOO_LARGE -> invalidity(request) == cause || mayExceedEntry(call);
            case TTL_TOO_LARGE, PASSWORD_TOO_LONG, NO_STATE_MACHINE, BAD_MEMBER_URLS, BAD_MEMBER_NAME ->
                invalidity(request) == cause;
            case EVENTS_DISCARDED, FUTURE_SEQUENCE ->
                request instanceof ApplicationRequest.AwaitEvents await
                        && events.explains(cause, await.from(), call.committedIndex);
            case SESSION_EXPIRED ->
                request instanceof LockRequest.Acquire acquire
                        && LockOracle.pairs(log.latest(), LockOracle.QUEUES).stream()
                                .noneMatch(it -> Arrays.equals(it.value(), acquire.value()));
            case MEMBER_NOT_FOUND,
                    PEER_URL_EXISTS,
                    MEMBER_HAS_RUN,
                    NOT_A_LEARNER,
                    LEARNER_NOT_READY,
                    TOO_MANY_LEARNERS,
                    LAST_VOTER,
                    UNHEALTHY_CLUSTER,
                    BAD_TRANSFEREE -> new MemberCauses(cluster, log, members.since(call), call).explain(cause);
            case MALFORMED,
                    COMPACTED,
                    FUTURE_REVISION,
                    DUPLICATE_KEY,
                    KEY_NOT_FOUND,
                    REPLY_TOO_LARGE,
                    LEASE_NOT_FOUND,
                    LEASE_EXISTS,
                    USER_EXISTS,
                    USER_NOT_FOUND,
                    ROLE_EXISTS,
                    ROLE_NOT_FOUND,
                    ROLE_NOT_GRANTED,
                    PERMISSION_NOT_GRANTED,
                    ROOT_USER_MISSING,
                    ROOT_ROLE_MISSING,
                    ROOT_PROTECTED -> isRefusedByStore(call, cause);
        };
    }

    /** Why a request must fail in every state; null if it need not. */
    private Cause invalidity(Request<?> request) {
        if (request instanceof LeaseRequest.Grant grant && grant.ttlSeconds() > Lease.TTL_SECONDS_MAX) {
            return Cause.TTL_TOO_LARGE;
        } else if (request instanceof LeaseRequest.Renew renew && renew.ids().size() > KvLimits.RENEWALS_MAX) {
            return Cause.REQUEST_TOO_LARGE;
        } else if (request instanceof AuthRequest.AddUser add && isTooLong(add.password())
                || request instanceof AuthRequest.ChangePassword change && isTooLong(change.password())) {
            return Cause.PASSWORD_TOO_LONG;
        } else if (request instanceof ApplicationRequest
                && cluster.spec().applicationPpm() == 0
                && cluster.spec().application() == null) {
            return Cause.NO_STATE_MACHINE;
        }
        return MemberCauses.invalidity(request);
    }

    private static boolean isTooLong(AuthRequest.Password password) {
        return password != null && !password.hashed() && password.text().length() > PASSWORD_BYTES_MAX;
    }

    /** The server composes the commands of locks, which hold their value twice. */
    private boolean mayExceedEntry(CallRecord<?> call) {
        int bytesMax = cluster.scenario().limits().entryBytesMax();
        return call.request() instanceof LockRequest
                ? bytesMax < Limits.DEFAULT.entryBytesMax()
                : call.call.bytes() + COMMAND_OVERHEAD_BYTES > bytesMax;
    }

    private boolean isRefusedByStore(CallRecord<?> call, Cause cause) {
        Request<?> request = call.request();
        Stream<AuthState> users =
                log.since(call.committedIndex).stream().map(it -> it.store().auth());
        if (request instanceof KvRequest.Read) {
            // ReadOracle asks the specification.
            return true;
        } else if (request instanceof KvRequest.CompactAt compact && compact.revision() <= 0) {
            return cause == Cause.COMPACTED
                    && (compact.revision() < 0 || log.latest().store().compacted() > 0);
        } else if (request instanceof LeaseRequest.Grant grant && grant.id() == 0) {
            // An id that the member has chosen exists only if this very call has been executed before.
            return false;
        } else if (request instanceof LockRequest.Acquire acquire
                && acquire.lease() == 0
                && cause == Cause.LEASE_NOT_FOUND) {
            // Its own lease has to be granted first.
            return log.after(call.committedIndex).stream()
                    .anyMatch(it -> it.tookEffect()
                            && it.command() instanceof LeaseCommand.Grant grant
                            && log.latest().store().lease(grant.id()) == null);
        } else if (request instanceof AuthRequest.GetUser get) {
            return cause == Cause.USER_NOT_FOUND && users.anyMatch(auth -> auth.user(get.user()) == null);
        } else if (request instanceof AuthRequest.GetRole get) {
            return cause == Cause.ROLE_NOT_FOUND && users.anyMatch(auth -> auth.role(get.role()) == null);
        }
        return log.after(call.committedIndex).stream().anyMatch(state -> state.refusal() == cause);
    }
}
