package dev.seaworthy.client;

import dev.seaworthy.retry.FailureKind;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RefusalCause;
import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.util.Objects;
import java.util.Set;

/**
 * Maps the status of a failed gRPC call to its {@link FailureKind} and its cause. etcd's protocol identifies an error
 * by its text, so this is where texts become codes.
 */
final class StatusTable {
    /** What any member would refuse in the same way, whatever the call. */
    private static final Set<Status.Code> PERMANENT = Set.of(
            Status.Code.INVALID_ARGUMENT,
            Status.Code.UNIMPLEMENTED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.PERMISSION_DENIED);

    /** Failures of a connection or a member. gRPC reports UNKNOWN for a connection that closes before it is used. */
    private static final Set<Status.Code> TRANSIENT = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.CANCELLED,
            Status.Code.INTERNAL,
            Status.Code.UNKNOWN);

    private static final String TOO_MANY_REQUESTS = "etcdserver: too many requests";
    private static final String LEASE_NOT_FOUND = "etcdserver: requested lease not found";

    private StatusTable() {}

    /** @param notExecuted whether the attempt was certainly not executed */
    static MemberReply replyTo(MemberCall call, String address, Status status, boolean notExecuted) {
        MemberReply reply = classify(status).replyTo(call, notExecuted, address + ": " + describe(status));
        return reply instanceof MemberReply.Refused refused
                ? new MemberReply.Refused(causeOf(status), refused.reason())
                : reply;
    }

    private static RefusalCause causeOf(Status status) {
        String text = Objects.requireNonNullElse(status.getDescription(), "");
        // Members and hosts say whether they are one. A server of another product does not.
        if (status.getCode() == Status.Code.UNIMPLEMENTED && text.contains("GroupServer")) {
            return RefusalCause.OTHER_SERVER;
        }
        return text.equals(LoginInterceptor.USER_EMPTY.getDescription()) ? RefusalCause.NO_USER : RefusalCause.OTHER;
    }

    static FailureKind classify(Status status) {
        String text = Objects.requireNonNullElse(status.getDescription(), "");
        // etcd has no status codes for the refusals of locks and elections.
        boolean isLockRefusal = text.startsWith("mutex: ") || text.startsWith("election: ");
        if (LoginInterceptor.isOutdated(status)) {
            return FailureKind.TOKEN_REJECTED;
        } else if (text.equals(LEASE_NOT_FOUND)) {
            return FailureKind.LEASE_NOT_FOUND;
        } else if (status.getCode() == Status.Code.OUT_OF_RANGE && text.startsWith("events: ")) {
            return FailureKind.EVENTS_UNAVAILABLE;
        } else if (PERMANENT.contains(status.getCode()) || status.getCause() instanceof OutOfMemoryError) {
            return FailureKind.PERMANENT;
        } else if (text.equals(TOO_MANY_REQUESTS) || (TRANSIENT.contains(status.getCode()) && !isLockRefusal)) {
            return FailureKind.TRANSIENT;
        }
        return FailureKind.PRECONDITION;
    }

    private static String describe(Status status) {
        if (status.getCause() instanceof NotSslRecordException) {
            return "this client uses TLS, and the member does not";
        } else if (status.getCause() instanceof ConnectException failure) {
            return "no server answers there: " + failure.getMessage();
        }
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        // Further lines are gRPC's inner state.
        return description.lines().findFirst().orElse(status.getCode().name())
                + (status.getCause() == null ? "" : ": " + status.getCause().getMessage());
    }
}
