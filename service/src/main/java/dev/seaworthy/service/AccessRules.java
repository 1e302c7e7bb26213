package dev.seaworthy.service;

import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvReply.Reason;
import io.grpc.MethodDescriptor;
import java.util.Set;

/**
 * The access rules that a member checks against its own state when a call begins, as etcd does. Rules that depend on
 * the request are checked by its service, or by the state machine.
 */
final class AccessRules {
    private static final Set<String> REQUIRE_USER = Set.of(
            LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName(),
            LeaseGrpc.getLeaseTimeToLiveMethod().getFullMethodName(),
            ClusterGrpc.getMemberListMethod().getFullMethodName(),
            MaintenanceGrpc.getStatusMethod().getFullMethodName(),
            MaintenanceGrpc.getAlarmMethod().getFullMethodName());

    /** The state machine lets every user compact, and must go on doing so: logs of release 0.2.0 rely on it. */
    private static final Set<String> REQUIRE_ROOT =
            Set.of(KVGrpc.getCompactMethod().getFullMethodName());

    private AccessRules() {}

    /**
     * Returns why a call is rejected while authentication is enabled, or null if it may begin.
     *
     * @param caller null if anonymous
     */
    static Reason objection(MethodDescriptor<?, ?> method, AuthState auth, Identity caller) {
        if (REQUIRE_ROOT.contains(method.getFullMethodName())) {
            Reason unknown = auth.objection(caller);
            return unknown == null && !auth.user(caller.user()).isRoot() ? Reason.PERMISSION_DENIED : unknown;
        }
        return caller == null && REQUIRE_USER.contains(method.getFullMethodName()) ? Reason.NOT_AUTHENTICATED : null;
    }
}
