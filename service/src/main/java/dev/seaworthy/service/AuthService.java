package dev.seaworthy.service;

import com.google.protobuf.Message;
import dev.seaworthy.client.Certainty;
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
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvReply.AuthReply;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.Role;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.User;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** etcd's Auth service: users, their roles, and what these permit. */
final class AuthService extends AuthGrpc.AuthImplBase {
    /** The role root permits everything, whatever was granted to it. */
    private static final List<Permission> ROOT_PERMISSIONS =
            List.of(new Permission(KeyRange.all(), Permission.Access.READWRITE));

    private final Requests requests;
    private final Queries queries;
    private final CapabilityGate gate;
    private final Headers headers;
    private final Passwords passwords;
    private final TokenLeases tokens;

    AuthService(
            Requests requests,
            Queries queries,
            CapabilityGate gate,
            Headers headers,
            Passwords passwords,
            TokenLeases tokens) {
        this.requests = requests;
        this.queries = queries;
        this.gate = gate;
        this.headers = headers;
        this.passwords = passwords;
        this.tokens = tokens;
    }

    @Override
    public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> client) {
        Context call = Context.current();
        CallResults.give(
                client,
                () -> queries.state(false)
                        .thenCompose(state -> login(request, state, call))
                        .exceptionally(failure -> {
                            throw EtcdErrors.overloadAsTimeout(CallResults.visible(failure));
                        }));
    }

    private CompletableFuture<AuthenticateResponse> login(AuthenticateRequest request, StoreView state, Context call) {
        AuthState auth = state.auth();
        if (!auth.enabled()) {
            throw Certainty.notExecuted(EtcdErrors.AUTH_NOT_ENABLED);
        }
        User user = auth.user(request.getName());
        // A login may wait long, and must keep neither the request nor the state in memory.
        ResponseHeader header = headers.at(state.revision());
        return passwords
                .matches(request.getPassword(), user == null ? null : user.passwordHash(), call)
                .thenApply(matches -> {
                    if (!matches) {
                        throw Certainty.notExecuted(EtcdErrors.AUTH_FAILED);
                    }
                    return AuthenticateResponse.newBuilder()
                            .setHeader(header)
                            .setToken(tokens.issue(new Identity(user.name(), user.since()), auth))
                            .build();
                });
    }

    @Override
    public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> client) {
        CallResults.give(
                client,
                () -> queries.state(false)
                        .thenApply(state -> AuthStatusResponse.newBuilder()
                                .setHeader(headers.at(state.revision()))
                                .setEnabled(state.auth().enabled())
                                .setAuthRevision(state.auth().revision())
                                .build()));
    }

    @Override
    public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> client) {
        change(
                client,
                AuthGrpc.getAuthEnableMethod(),
                request,
                new AuthCommand.Enable(Tokens.secret()),
                header -> AuthEnableResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void authDisable(AuthDisableRequest request, StreamObserver<AuthDisableResponse> client) {
        change(
                client,
                AuthGrpc.getAuthDisableMethod(),
                request,
                new AuthCommand.Disable(),
                header -> AuthDisableResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> client) {
        CallResults.give(client, () -> {
            require(request.getName());
            NewPassword password = NewPassword.of(request.getPassword(), request.getHashedPassword());
            boolean none = request.getOptions().getNoPassword();
            return change(
                            AuthGrpc.getUserAddMethod(),
                            request.toBuilder()
                                    .setPassword(password.toForward())
                                    .build(),
                            () -> (none ? CompletableFuture.completedFuture("") : password.hash(passwords))
                                    .thenApply(hash -> new AuthCommand.AddUser(request.getName(), hash)),
                            header -> AuthUserAddResponse.newBuilder()
                                    .setHeader(header)
                                    .build())
                    .exceptionallyCompose(password::explain);
        });
    }

    @Override
    public void userChangePassword(
            AuthUserChangePasswordRequest request, StreamObserver<AuthUserChangePasswordResponse> client) {
        CallResults.give(client, () -> {
            NewPassword password = NewPassword.of(request.getPassword(), request.getHashedPassword())
                    .unusableIfEmpty();
            return change(
                            AuthGrpc.getUserChangePasswordMethod(),
                            request.toBuilder()
                                    .setPassword(password.toForward())
                                    .build(),
                            () -> password.hash(passwords).thenCompose(hash -> changePassword(request.getName(), hash)),
                            header -> AuthUserChangePasswordResponse.newBuilder()
                                    .setHeader(header)
                                    .build())
                    .exceptionallyCompose(password::explain);
        });
    }

    /** As in etcd, a user that was added without a password never gets one. */
    private CompletableFuture<AuthCommand> changePassword(String name, String hash) {
        return queries.state(false).thenApply(state -> {
            User user = state.auth().user(name);
            return new AuthCommand.ChangePassword(
                    name, user != null && user.passwordHash().isEmpty() ? "" : hash);
        });
    }

    @Override
    public void userDelete(AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> client) {
        AuthCommand command = new AuthCommand.DeleteUser(request.getName());
        change(
                client,
                AuthGrpc.getUserDeleteMethod(),
                request,
                command,
                header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userGrantRole(AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> client) {
        AuthCommand command = new AuthCommand.GrantRole(request.getUser(), request.getRole());
        change(
                client,
                AuthGrpc.getUserGrantRoleMethod(),
                request,
                command,
                header ->
                        AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userRevokeRole(AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> client) {
        AuthCommand command = new AuthCommand.RevokeRole(request.getName(), request.getRole());
        change(
                client,
                AuthGrpc.getUserRevokeRoleMethod(),
                request,
                command,
                header -> AuthUserRevokeRoleResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    @Override
    public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> client) {
        CallResults.give(client, () -> {
            if (request.getName().isEmpty()) {
                throw Certainty.notExecuted(EtcdErrors.ROLE_EMPTY);
            }
            AuthCommand command = new AuthCommand.AddRole(request.getName());
            return change(
                    AuthGrpc.getRoleAddMethod(),
                    request,
                    () -> CompletableFuture.completedFuture(command),
                    header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
        });
    }

    @Override
    public void roleDelete(AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> client) {
        AuthCommand command = new AuthCommand.DeleteRole(request.getRole());
        change(
                client,
                AuthGrpc.getRoleDeleteMethod(),
                request,
                command,
                header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleGrantPermission(
            AuthRoleGrantPermissionRequest request, StreamObserver<AuthRoleGrantPermissionResponse> client) {
        CallResults.give(client, () -> {
            if (!request.hasPerm()) {
                throw Certainty.notExecuted(EtcdErrors.PERMISSION_NOT_GIVEN);
            }
            AuthCommand command =
                    new AuthCommand.GrantPermission(request.getName(), FromEtcd.permission(request.getPerm()));
            return change(
                    AuthGrpc.getRoleGrantPermissionMethod(),
                    request,
                    () -> CompletableFuture.completedFuture(command),
                    header -> AuthRoleGrantPermissionResponse.newBuilder()
                            .setHeader(header)
                            .build());
        });
    }

    @Override
    public void roleRevokePermission(
            AuthRoleRevokePermissionRequest request, StreamObserver<AuthRoleRevokePermissionResponse> client) {
        KeyRange keys = FromEtcd.permitted(request.getKey(), request.getRangeEnd());
        AuthCommand command = new AuthCommand.RevokePermission(request.getRole(), keys);
        change(
                client,
                AuthGrpc.getRoleRevokePermissionMethod(),
                request,
                command,
                header -> AuthRoleRevokePermissionResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    private static void require(String userName) {
        if (userName.isEmpty()) {
            throw Certainty.notExecuted(EtcdErrors.USER_EMPTY);
        }
    }

    private <Q extends Message, R extends Message> void change(
            StreamObserver<R> client,
            MethodDescriptor<Q, R> method,
            Q request,
            AuthCommand command,
            Function<ResponseHeader, R> form) {
        CallResults.give(client, () -> change(method, request, () -> CompletableFuture.completedFuture(command), form));
    }

    /** @param command makes the command on the leader, where hashing the password would be in vain elsewhere */
    private <Q extends Message, R extends Message> CompletableFuture<R> change(
            MethodDescriptor<Q, R> method,
            Q request,
            Supplier<CompletableFuture<? extends AuthCommand>> command,
            Function<ResponseHeader, R> form) {
        Identity caller = Callers.current();
        return requests.carryOut(new Mutation<>(
                method,
                request,
                () -> gate.proposeAboutUsers(
                        () -> command.get().thenApply(it -> KvCodec.encode(Callers.signed(caller, it)))),
                result -> form.apply(headers.at(
                        ToEtcd.as(AuthReply.class, KvCodec.decodeReply(result)).revision())),
                CallMarks.isForwarded()));
    }

    @Override
    public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> client) {
        read(client, caller -> caller.name().equals(request.getName()), state -> {
            User user = state.auth().user(request.getName());
            if (user == null) {
                throw Certainty.notExecuted(EtcdErrors.USER_NOT_FOUND);
            }
            return AuthUserGetResponse.newBuilder()
                    .setHeader(headers.at(state.revision()))
                    .addAllRoles(user.roles())
                    .build();
        });
    }

    @Override
    public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> client) {
        read(
                client,
                caller -> false,
                state -> AuthUserListResponse.newBuilder()
                        .setHeader(headers.at(state.revision()))
                        .addAllUsers(
                                state.auth().users().stream().map(User::name).toList())
                        .build());
    }

    @Override
    public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> client) {
        read(client, caller -> caller.roles().contains(request.getRole()), state -> {
            Role role = state.auth().role(request.getRole());
            if (role == null) {
                throw Certainty.notExecuted(EtcdErrors.ROLE_NOT_FOUND);
            }
            AuthRoleGetResponse.Builder response =
                    AuthRoleGetResponse.newBuilder().setHeader(headers.at(state.revision()));
            List<Permission> permissions = role.name().equals(User.ROOT) ? ROOT_PERMISSIONS : role.permissions();
            permissions.forEach(permission -> response.addPerm(ToEtcd.permission(permission)));
            return response.build();
        });
    }

    @Override
    public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> client) {
        read(
                client,
                caller -> false,
                state -> AuthRoleListResponse.newBuilder()
                        .setHeader(headers.at(state.revision()))
                        .addAllRoles(
                                state.auth().roles().stream().map(Role::name).toList())
                        .build());
    }

    /** @param permitted whether a user may read this who has not the role of {@link User#ROOT} */
    private <R> void read(StreamObserver<R> client, Predicate<User> permitted, Function<StoreView, R> form) {
        Identity caller = Callers.current();
        CallResults.give(
                client,
                () -> queries.state(false).thenApply(state -> {
                    Callers.require(state.auth(), caller, permitted);
                    return form.apply(state);
                }));
    }
}
