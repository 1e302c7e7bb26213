package dev.seaworthy.torture.workload;

import dev.seaworthy.service.remote.KvClientException;
import io.grpc.Status;

/** Checks the outcomes of requests against the permissions that were acknowledged before they began. */
record AccessOracle(ViolationCollector findings) {
    /** What a request has come to. */
    enum Result {
        SUCCEEDED,
        /** Rejected for lack of a permission. */
        DENIED,
        /** Not executed for another reason. */
        REJECTED,
        UNKNOWN;

        static Result of(Runnable request) {
            try {
                request.run();
                return SUCCEEDED;
            } catch (KvClientException failure) {
                if (failure.kind() == KvClientException.Kind.UNKNOWN) {
                    return UNKNOWN;
                }
                return Status.fromThrowable(failure).getCode() == Status.Code.PERMISSION_DENIED ? DENIED : REJECTED;
            }
        }
    }

    /** @param request names the user, the operation and the key */
    void observed(String request, boolean permitted, Result result) {
        if (result == Result.SUCCEEDED && !permitted) {
            findings.violation(request + " succeeded without permission");
        } else if (result == Result.DENIED && permitted) {
            findings.violation(request + " was denied after the permission was granted");
        } else if (result == Result.DENIED) {
            findings.count(WorkloadKind.USERS, 1);
        }
    }
}
