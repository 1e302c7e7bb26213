package dev.seaworthy.service.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.AuthDisableRequest;
import dev.seaworthy.etcd.AuthDisableResponse;
import dev.seaworthy.etcd.AuthEnableRequest;
import dev.seaworthy.etcd.AuthEnableResponse;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleAddRequest;
import dev.seaworthy.etcd.AuthRoleAddResponse;
import dev.seaworthy.etcd.AuthRoleDeleteRequest;
import dev.seaworthy.etcd.AuthRoleDeleteResponse;
import dev.seaworthy.etcd.AuthRoleGetRequest;
import dev.seaworthy.etcd.AuthRoleGetResponse;
import dev.seaworthy.etcd.AuthRoleGrantPermissionRequest;
import dev.seaworthy.etcd.AuthRoleGrantPermissionResponse;
import dev.seaworthy.etcd.AuthRoleListRequest;
import dev.seaworthy.etcd.AuthRoleListResponse;
import dev.seaworthy.etcd.AuthRoleRevokePermissionRequest;
import dev.seaworthy.etcd.AuthRoleRevokePermissionResponse;
import dev.seaworthy.etcd.AuthStatusRequest;
import dev.seaworthy.etcd.AuthStatusResponse;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.etcd.AuthUserAddResponse;
import dev.seaworthy.etcd.AuthUserChangePasswordRequest;
import dev.seaworthy.etcd.AuthUserChangePasswordResponse;
import dev.seaworthy.etcd.AuthUserDeleteRequest;
import dev.seaworthy.etcd.AuthUserDeleteResponse;
import dev.seaworthy.etcd.AuthUserGetRequest;
import dev.seaworthy.etcd.AuthUserGetResponse;
import dev.seaworthy.etcd.AuthUserGrantRoleRequest;
import dev.seaworthy.etcd.AuthUserGrantRoleResponse;
import dev.seaworthy.etcd.AuthUserListRequest;
import dev.seaworthy.etcd.AuthUserListResponse;
import dev.seaworthy.etcd.AuthUserRevokeRoleRequest;
import dev.seaworthy.etcd.AuthUserRevokeRoleResponse;
import dev.seaworthy.etcd.AuthenticateRequest;
import dev.seaworthy.etcd.AuthenticateResponse;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.FromEtcd;
import dev.seaworthy.service.protocol.Passwords;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** etcd's Auth service: users, their roles, and what these permit. */
final class AuthService extends AuthGrpc.AuthImplBase {
    private final UnaryCalls calls;

    AuthService(UnaryCalls calls) {
        this.calls = calls;
    }

    @Override
    public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> client) {
        calls.of(request, client, () -> new AuthRequest.Authenticate(request.getName(), request.getPassword()))
                .serve((token, header) -> AuthenticateResponse.newBuilder()
                        .setHeader(header)
                        .setToken(token.text())
                        .build());
    }

    @Override
    public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> client) {
        calls.of(request, client, AuthRequest.GetAuthStatus::new)
                .serve((status, header) -> AuthStatusResponse.newBuilder()
                        .setHeader(header)
                        .setEnabled(status.enabled())
                        .setAuthRevision(status.revision())
                        .build());
    }

    @Override
    public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> client) {
        calls.of(request, client, AuthRequest.Enable::new).acknowledge(AuthEnableResponse.getDefaultInstance());
    }

    @Override
    public void authDisable(AuthDisableRequest request, StreamObserver<AuthDisableResponse> client) {
        change(request, client, AuthCommand.Disable::new).acknowledge(AuthDisableResponse.getDefaultInstance());
    }

    @Override
    public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> client) {
        calls.of(request, client, () -> addUser(request)).acknowledge(AuthUserAddResponse.getDefaultInstance());
    }

    private static AuthRequest.AddUser addUser(AuthUserAddRequest request) {
        if (request.getName().isEmpty()) {
            throw ExecutionTracker.notExecuted(EtcdErrors.USER_EMPTY);
        }
        AuthRequest.Password password = Passwords.of(request.getPassword(), request.getHashedPassword());
        return new AuthRequest.AddUser(request.getName(), request.getOptions().getNoPassword() ? null : password);
    }

    @Override
    public void userChangePassword(
            AuthUserChangePasswordRequest request, StreamObserver<AuthUserChangePasswordResponse> client) {
        Supplier<Request<Void>> change = () -> new AuthRequest.ChangePassword(
                request.getName(), Passwords.of(request.getPassword(), request.getHashedPassword()));
        calls.of(request, client, change).acknowledge(AuthUserChangePasswordResponse.getDefaultInstance());
    }

    @Override
    public void userDelete(AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> client) {
        change(request, client, () -> new AuthCommand.DeleteUser(request.getName()))
                .acknowledge(AuthUserDeleteResponse.getDefaultInstance());
    }

    @Override
    public void userGrantRole(AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> client) {
        change(request, client, () -> new AuthCommand.GrantRole(request.getUser(), request.getRole()))
                .acknowledge(AuthUserGrantRoleResponse.getDefaultInstance());
    }

    @Override
    public void userRevokeRole(AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> client) {
        change(request, client, () -> new AuthCommand.RevokeRole(request.getName(), request.getRole()))
                .acknowledge(AuthUserRevokeRoleResponse.getDefaultInstance());
    }

    @Override
    public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> client) {
        calls.of(request, client, () -> addRole(request)).acknowledge(AuthRoleAddResponse.getDefaultInstance());
    }

    private static AuthRequest.Change addRole(AuthRoleAddRequest request) {
        if (request.getName().isEmpty()) {
            throw ExecutionTracker.notExecuted(EtcdErrors.ROLE_EMPTY);
        }
        return new AuthRequest.Change(new AuthCommand.AddRole(request.getName()));
    }

    @Override
    public void roleDelete(AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> client) {
        change(request, client, () -> new AuthCommand.DeleteRole(request.getRole()))
                .acknowledge(AuthRoleDeleteResponse.getDefaultInstance());
    }

    @Override
    public void roleGrantPermission(
            AuthRoleGrantPermissionRequest request, StreamObserver<AuthRoleGrantPermissionResponse> client) {
        calls.of(request, client, () -> grantPermission(request))
                .acknowledge(AuthRoleGrantPermissionResponse.getDefaultInstance());
    }

    private static AuthRequest.Change grantPermission(AuthRoleGrantPermissionRequest request) {
        if (!request.hasPerm()) {
            throw ExecutionTracker.notExecuted(EtcdErrors.PERMISSION_NOT_GIVEN);
        }
        ByteString key = request.getPerm().getKey();
        ByteString end = request.getPerm().getRangeEnd();
        boolean isBounded = !end.isEmpty() && !end.equals(ByteString.copyFrom(new byte[1]));
        if (key.isEmpty()
                || isBounded && ByteString.unsignedLexicographicalComparator().compare(key, end) >= 0) {
            throw ExecutionTracker.notExecuted(EtcdErrors.INVALID_AUTH_MANAGEMENT);
        }
        return new AuthRequest.Change(
                new AuthCommand.GrantPermission(request.getName(), FromEtcd.permission(request.getPerm())));
    }

    @Override
    public void roleRevokePermission(
            AuthRoleRevokePermissionRequest request, StreamObserver<AuthRoleRevokePermissionResponse> client) {
        Supplier<AuthCommand> revoke = () -> new AuthCommand.RevokePermission(
                request.getRole(), FromEtcd.permitted(request.getKey(), request.getRangeEnd()));
        change(request, client, revoke).acknowledge(AuthRoleRevokePermissionResponse.getDefaultInstance());
    }

    @Override
    public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> client) {
        calls.of(request, client, () -> new AuthRequest.GetUser(request.getName()))
                .serve((roles, header) -> AuthUserGetResponse.newBuilder()
                        .setHeader(header)
                        .addAllRoles(roles)
                        .build());
    }

    @Override
    public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> client) {
        calls.of(request, client, AuthRequest.ListUsers::new)
                .serve((users, header) -> AuthUserListResponse.newBuilder()
                        .setHeader(header)
                        .addAllUsers(users)
                        .build());
    }

    @Override
    public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> client) {
        calls.of(request, client, () -> new AuthRequest.GetRole(request.getRole()))
                .serve((permissions, header) -> AuthRoleGetResponse.newBuilder()
                        .setHeader(header)
                        .addAllPerm(permissions.stream().map(ToEtcd::permission).toList())
                        .build());
    }

    @Override
    public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> client) {
        calls.of(request, client, AuthRequest.ListRoles::new)
                .serve((roles, header) -> AuthRoleListResponse.newBuilder()
                        .setHeader(header)
                        .addAllRoles(roles)
                        .build());
    }

    private <M extends Message> UnaryCalls.Unary<Void, M> change(
            Message request, StreamObserver<M> client, Supplier<AuthCommand> command) {
        return calls.of(request, client, () -> new AuthRequest.Change(command.get()));
    }
}
