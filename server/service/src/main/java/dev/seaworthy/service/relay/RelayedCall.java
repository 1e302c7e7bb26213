package dev.seaworthy.service.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.etcd.AuthDisableRequest;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthRoleDeleteRequest;
import dev.seaworthy.etcd.AuthRoleGrantPermissionRequest;
import dev.seaworthy.etcd.AuthRoleRevokePermissionRequest;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserChangePasswordRequest;
import dev.seaworthy.etcd.AuthUserDeleteRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.AuthUserRevokeRoleRequest;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.MemberUpdateRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.SeaworthyRenewResponse;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.ExecuteVersionedRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.function.Function;

/**
 * A write as a call of etcd's protocol, for a {@link GrpcRelay}.
 *
 * @param value converts the response to the value of the outcome
 */
record RelayedCall<Q extends Message, M extends Message, R>(
        MethodDescriptor<Q, M> method, Q request, Function<M, R> value) {
    /**
     * Converts a request that writes.
     *
     * @throws io.grpc.StatusRuntimeException if earlier releases have no such call
     */
    @SuppressWarnings("unchecked") // Each branch has the value that its type of request declares.
    static <R> RelayedCall<?, ?, R> of(Request<R> request) {
        return (RelayedCall<?, ?, R>) convert(request);
    }

    private static RelayedCall<?, ?, ?> convert(Request<?> request) {
        return switch (request) {
            case KvRequest.Write write -> keys(write.operation());
            case KvRequest.CompactAt compact ->
                plain(
                        KVGrpc.getCompactMethod(),
                        CompactionRequest.newBuilder()
                                .setRevision(compact.revision())
                                .build());
            case LeaseRequest<?> lease -> lease(lease);
            case AuthRequest<?> auth -> auth(auth);
            case MemberRequest.Change change -> member(change);
            default -> session((ApplicationRequest.Submit) request);
        };
    }

    private static <Q extends Message, M extends Message> RelayedCall<Q, M, Void> plain(
            MethodDescriptor<Q, M> method, Q request) {
        return new RelayedCall<>(method, request, response -> null);
    }

    private static RelayedCall<?, ?, KvReply> keys(KvOperation operation) {
        RequestOp op = KvMessages.request(operation);
        if (op.hasRequestPut()) {
            return new RelayedCall<>(KVGrpc.getPutMethod(), op.getRequestPut(), KvMessages::reply);
        }
        return op.hasRequestTxn()
                ? new RelayedCall<>(KVGrpc.getTxnMethod(), op.getRequestTxn(), KvMessages::reply)
                : new RelayedCall<>(KVGrpc.getDeleteRangeMethod(), op.getRequestDeleteRange(), KvMessages::reply);
    }

    private static RelayedCall<?, ?, ?> lease(LeaseRequest<?> request) {
        if (request instanceof LeaseRequest.Grant grant) {
            return new RelayedCall<>(
                    LeaseGrpc.getLeaseGrantMethod(),
                    LeaseGrantRequest.newBuilder()
                            .setID(grant.id())
                            .setTTL(grant.ttlSeconds())
                            .build(),
                    response -> new LeaseRequest.Granted(response.getID(), response.getTTL()));
        } else if (request instanceof LeaseRequest.Revoke revoke) {
            return plain(
                    LeaseGrpc.getLeaseRevokeMethod(),
                    LeaseRevokeRequest.newBuilder().setID(revoke.id()).build());
        }
        return new RelayedCall<>(
                LeaseGrpc.getSeaworthyRenewMethod(),
                SeaworthyRenewRequest.newBuilder()
                        .addAllIDs(((LeaseRequest.Renew) request).ids())
                        .build(),
                SeaworthyRenewResponse::getTTLsList);
    }

    private static RelayedCall<?, ?, Void> auth(AuthRequest<?> request) {
        if (request instanceof AuthRequest.AddUser add) {
            AuthUserAddRequest.Builder message = AuthUserAddRequest.newBuilder().setName(add.user());
            if (add.password() == null) {
                message.getOptionsBuilder().setNoPassword(true);
            } else {
                message.setPassword(plainText(add.password()));
            }
            return plain(AuthGrpc.getUserAddMethod(), message.build());
        } else if (request instanceof AuthRequest.ChangePassword change) {
            return plain(
                    AuthGrpc.getUserChangePasswordMethod(),
                    AuthUserChangePasswordRequest.newBuilder()
                            .setName(change.user())
                            .setPassword(plainText(change.password()))
                            .build());
        }
        return request instanceof AuthRequest.Change change
                ? auth(change.command())
                : plain(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    /** Release 0.2.0 ignores a hash, and would set the empty password. */
    private static String plainText(AuthRequest.Password password) {
        if (password.hashed()) {
            throw ExecutionTracker.notExecuted(EtcdErrors.LEADER_LACKS_HASHED_PASSWORD);
        }
        return password.text();
    }

    private static RelayedCall<?, ?, Void> auth(AuthCommand command) {
        return switch (command) {
            case AuthCommand.DeleteUser it ->
                plain(
                        AuthGrpc.getUserDeleteMethod(),
                        AuthUserDeleteRequest.newBuilder().setName(it.name()).build());
            case AuthCommand.GrantRole it ->
                plain(
                        AuthGrpc.getUserGrantRoleMethod(),
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser(it.user())
                                .setRole(it.role())
                                .build());
            case AuthCommand.RevokeRole it ->
                plain(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        AuthUserRevokeRoleRequest.newBuilder()
                                .setName(it.user())
                                .setRole(it.role())
                                .build());
            case AuthCommand.Disable _ ->
                plain(AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance());
            default -> role(command);
        };
    }

    private static RelayedCall<?, ?, Void> role(AuthCommand command) {
        if (command instanceof AuthCommand.AddRole it) {
            return plain(
                    AuthGrpc.getRoleAddMethod(),
                    AuthRoleAddRequest.newBuilder().setName(it.name()).build());
        } else if (command instanceof AuthCommand.DeleteRole it) {
            return plain(
                    AuthGrpc.getRoleDeleteMethod(),
                    AuthRoleDeleteRequest.newBuilder().setRole(it.name()).build());
        } else if (command instanceof AuthCommand.GrantPermission it) {
            return plain(
                    AuthGrpc.getRoleGrantPermissionMethod(),
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(it.role())
                            .setPerm(ToEtcd.permission(it.permission()))
                            .build());
        }
        AuthCommand.RevokePermission revoke = (AuthCommand.RevokePermission) command;
        return plain(
                AuthGrpc.getRoleRevokePermissionMethod(),
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(revoke.role())
                        .setKey(ToEtcd.bytes(revoke.keys().first()))
                        .setRangeEnd(ToEtcd.bytes(revoke.keys().end()))
                        .build());
    }

    private static RelayedCall<?, ?, MemberList> member(MemberRequest.Change change) {
        return switch (change) {
            case MemberRequest.Add add ->
                new RelayedCall<>(
                        ClusterGrpc.getMemberAddMethod(),
                        MemberAddRequest.newBuilder()
                                .addAllPeerURLs(add.peerUrls())
                                .setIsLearner(add.staysLearner())
                                .build(),
                        response -> members(
                                response.getMembersList(), response.getMember().getID()));
            case MemberRequest.Remove remove ->
                new RelayedCall<>(
                        ClusterGrpc.getMemberRemoveMethod(),
                        MemberRemoveRequest.newBuilder().setID(remove.nodeId()).build(),
                        response -> members(response.getMembersList(), 0));
            case MemberRequest.Promote promote ->
                new RelayedCall<>(
                        ClusterGrpc.getMemberPromoteMethod(),
                        MemberPromoteRequest.newBuilder()
                                .setID(promote.nodeId())
                                .setReplaces(promote.replaces())
                                .build(),
                        response -> members(response.getMembersList(), 0));
            default ->
                new RelayedCall<>(
                        ClusterGrpc.getMemberUpdateMethod(),
                        update(change),
                        response -> members(response.getMembersList(), 0));
        };
    }

    private static MemberUpdateRequest update(MemberRequest.Change change) {
        if (change instanceof MemberRequest.Rebind rebind) {
            return MemberUpdateRequest.newBuilder()
                    .setID(rebind.nodeId())
                    .setDiskID(rebind.diskId())
                    .build();
        }
        MemberRequest.Update update = (MemberRequest.Update) change;
        return MemberUpdateRequest.newBuilder()
                .setID(update.nodeId())
                .setName(update.name())
                .addAllPeerURLs(update.peerUrls())
                .addAllClientURLs(update.clientUrls())
                .build();
    }

    private static MemberList members(List<dev.seaworthy.etcd.Member> members, long addedNodeId) {
        List<MemberList.Entry> entries = members.stream()
                .map(it -> new MemberList.Entry(
                        new dev.seaworthy.engine.core.Member(it.getID(), it.getDiskID()),
                        it.getName(),
                        it.getPeerURLsList(),
                        it.getClientURLsList(),
                        it.getIsLearner()))
                .toList();
        return new MemberList(entries, addedNodeId);
    }

    private static RelayedCall<?, ?, ApplicationRequest.Submitted> session(ApplicationRequest.Submit submit) {
        if (submit.command() instanceof SessionCommand.Execute execute) {
            ExecuteRequest request = ExecuteRequest.newBuilder()
                    .setClusterId(submit.clusterId())
                    .setSession(execute.clientId())
                    .setSequence(execute.sequence())
                    .setFirstUnanswered(execute.firstUnanswered())
                    .setCommand(ToEtcd.bytes(execute.command()))
                    .build();
            Function<ExecuteResponse, ApplicationRequest.Submitted> value =
                    response -> submitted(status(response), 0, response.getResult(), response.getLeader());
            return submit.version() == 1
                    ? new RelayedCall<>(StateMachineGrpc.getExecuteMethod(), request, value)
                    : new RelayedCall<>(
                            StateMachineGrpc.getExecuteVersionedMethod(),
                            ExecuteVersionedRequest.newBuilder()
                                    .setRequest(request)
                                    .setVersion(submit.version())
                                    .build(),
                            value);
        } else if (submit.command() instanceof SessionCommand.Close close) {
            return new RelayedCall<>(
                    StateMachineGrpc.getCloseMethod(),
                    CloseRequest.newBuilder()
                            .setClusterId(submit.clusterId())
                            .setSession(close.clientId())
                            .build(),
                    response -> submitted(SessionReply.Status.CLOSED, 0, ByteString.EMPTY, 0));
        }
        return new RelayedCall<>(
                StateMachineGrpc.getOpenMethod(),
                OpenRequest.getDefaultInstance(),
                response -> submitted(
                        SessionReply.Status.OPENED, response.getSession(), ByteString.EMPTY, response.getLeader()));
    }

    private static SessionReply.Status status(ExecuteResponse response) {
        return switch (response.getOutcome()) {
            case EXECUTED -> SessionReply.Status.APPLIED;
            case EXPIRED -> SessionReply.Status.EXPIRED;
            case OVERRUN -> SessionReply.Status.OVERRUN;
            case STALE -> SessionReply.Status.STALE;
            default -> SessionReply.Status.MALFORMED;
        };
    }

    private static ApplicationRequest.Submitted submitted(
            SessionReply.Status status, long session, ByteString result, long leaderId) {
        return new ApplicationRequest.Submitted(new SessionReply(status, session, 0, result.toByteArray()), leaderId);
    }
}
