package dev.seaworthy.server.auth;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.Role;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Serves the {@link AuthRequest}s without a password. */
public record AuthHandler(ServerContext server, Writer writer) {
    /** The role root permits everything, whatever was granted to it. */
    private static final List<Permission> ROOT_PERMISSIONS =
            List.of(new Permission(KeyRange.all(), Permission.Access.READWRITE));

    /** Enables authentication. */
    public void enable(AuthRequest.Enable request, ActiveCall<Void> call) {
        AuthCommand command =
                new AuthCommand.Enable(server.ports().cryptography().secret());
        writer.write(call, Write.of(command, call.user(), reply -> null));
    }

    /** Executes a command, whose permissions the state machine checks. */
    public void change(AuthRequest.Change request, ActiveCall<Void> call) {
        writer.write(call, Write.of(request.command(), call.user(), reply -> null));
    }

    /** Reads the status, which everyone may. */
    public void getStatus(AuthRequest.GetAuthStatus request, ActiveCall<AuthRequest.AuthStatus> call) {
        ReplicaRead.barrier(server, call, () -> {
            AuthState auth = server.view().auth();
            call.end(server.done(new AuthRequest.AuthStatus(auth.enabled(), auth.revision())));
        });
    }

    /** Reads a user, which root and that user may. */
    public void getUser(AuthRequest.GetUser request, ActiveCall<List<String>> call) {
        read(call, caller -> caller.name().equals(request.user()), auth -> {
            User user = auth.user(request.user());
            call.end(user == null ? new Outcome.Rejected<>(Cause.USER_NOT_FOUND) : server.done(user.roles()));
        });
    }

    /** Reads a role, which root and its users may. */
    public void getRole(AuthRequest.GetRole request, ActiveCall<List<Permission>> call) {
        read(call, caller -> caller.roles().contains(request.role()), auth -> {
            Role role = auth.role(request.role());
            if (role == null) {
                call.reject(Cause.ROLE_NOT_FOUND);
            } else {
                call.end(server.done(role.name().equals(User.ROOT) ? ROOT_PERMISSIONS : role.permissions()));
            }
        });
    }

    /** Lists the users, which only root may. */
    public void listUsers(AuthRequest.ListUsers request, ActiveCall<List<String>> call) {
        read(
                call,
                caller -> false,
                auth -> list(auth.users().stream().map(User::name).toList(), call));
    }

    /** Lists the roles, which only root may. */
    public void listRoles(AuthRequest.ListRoles request, ActiveCall<List<String>> call) {
        read(
                call,
                caller -> false,
                auth -> list(auth.roles().stream().map(Role::name).toList(), call));
    }

    private void list(List<String> names, ActiveCall<List<String>> call) {
        call.endRead(
                server.done(names), names.stream().mapToLong(String::length).sum());
    }

    private void read(ActiveCall<?> call, Predicate<User> permitted, Consumer<AuthState> answer) {
        ReplicaRead.barrier(server, call, () -> {
            AuthState auth = server.view().auth();
            if (AccessRules.permits(call, AccessRules.require(auth, call.user(), permitted))) {
                answer.accept(auth);
            }
        });
    }
}
