package dev.seaworthy.client;

import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.StoreCall;
import dev.seaworthy.retry.StoreReply;
import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import java.util.Objects;
import java.util.Set;

/** Maps the status of a failed gRPC call to the reply that the core decides on. */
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
        String reason = address + ": " + describe(status);
        if (Login.isOutdated(status)) {
            return new MemberReply.TokenRejected(reason);
        } else if (call instanceof StoreCall.Revoke revoke && LEASE_NOT_FOUND.equals(status.getDescription())) {
            return new StoreReply.LeaseState(0, revoke.leaseId(), 0);
        } else if (isTransient(call, status, notExecuted)) {
            return new MemberReply.Failed(notExecuted, reason);
        }
        return notExecuted ? new MemberReply.Refused(reason) : new MemberReply.Aborted(reason);
    }

    private static boolean isTransient(MemberCall call, Status status, boolean notExecuted) {
        String text = Objects.requireNonNullElse(status.getDescription(), "");
        if (!(call instanceof StoreCall)) {
            // Members can differ in whether they run the state machine, and a session makes every retry safe.
            return !(notExecuted && PERMANENT.contains(status.getCode()));
        } else if (status.getCause() instanceof OutOfMemoryError) {
            return false;
        } else if (call instanceof StoreCall.Watch) {
            return !PERMANENT.contains(status.getCode());
        }
        // etcd has no status codes for the refusals of locks and elections.
        boolean isLockRefusal = text.startsWith("mutex: ") || text.startsWith("election: ");
        return text.equals(TOO_MANY_REQUESTS) || (TRANSIENT.contains(status.getCode()) && !isLockRefusal);
    }

    private static String describe(Status status) {
        if (status.getCause() instanceof NotSslRecordException) {
            return "this client uses TLS, and the member does not";
        }
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        // Further lines are gRPC's inner state.
        return description.lines().findFirst().orElse(status.getCode().name())
                + (status.getCause() == null ? "" : ": " + status.getCause().getMessage());
    }
}
