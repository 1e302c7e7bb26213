package dev.seaworthy.sim.server.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.server.oracle.Passwords;
import java.util.ArrayDeque;
import java.util.List;

/** Operations on users and roles. Each client has a user of its own, and changes all of them as root. Stateless. */
final class UserWorkload {
    private static final List<String> ROLES = List.of("r0", "r1");
    private static final int PASSWORD_BYTES_MAX = 72;

    private UserWorkload() {}

    static String userOf(int client) {
        return "u" + client;
    }

    static void perform(Operation operation, Libraries libraries) {
        AuthState auth = operation.store().auth();
        if ((!auth.enabled() || auth.user(libraries.user) == null) && operation.draws.percent(60)) {
            operation.begin(() -> "set up " + libraries.user);
            callInOrder(operation, libraries, setUp(operation, auth, libraries.user));
        } else if (operation.draws.percent(30)) {
            operation.perform(libraries.draw(operation, 30), query(operation));
        } else {
            operation.perform(libraries.draw(operation, 85), change(operation));
        }
    }

    private static ArrayDeque<Request<?>> setUp(Operation operation, AuthState auth, String user) {
        ArrayDeque<Request<?>> steps = new ArrayDeque<>();
        String role = operation.draws.oneOf(ROLES);
        if (auth.user(User.ROOT) == null || !auth.user(User.ROOT).isRoot()) {
            steps.add(new AuthRequest.AddUser(User.ROOT, new AuthRequest.Password("secret", false)));
            steps.add(new AuthRequest.Change(new AuthCommand.GrantRole(User.ROOT, User.ROOT)));
        }
        if (auth.user(user) == null) {
            steps.add(new AuthRequest.Change(new AuthCommand.AddRole(role)));
            steps.add(new AuthRequest.AddUser(user, operation.draws.percent(10) ? null : password(operation)));
            steps.add(new AuthRequest.Change(new AuthCommand.GrantRole(user, role)));
            steps.add(new AuthRequest.Change(new AuthCommand.GrantPermission(role, permission(operation))));
        }
        steps.add(new AuthRequest.Enable());
        return steps;
    }

    private static void callInOrder(Operation operation, Libraries libraries, ArrayDeque<Request<?>> steps) {
        libraries.certifiedRoot().call(operation, steps.remove(), outcome -> {
            if (outcome.cause() != null && ClientLibrary.isTransient(outcome.cause())) {
                operation.end(outcome);
            } else if (steps.isEmpty()) {
                // At once, so that it may meet a member that has not applied the last step.
                libraries.draw(operation, 0).call(operation, query(operation), operation::end);
            } else {
                callInOrder(operation, libraries, steps);
            }
        });
    }

    private static Request<?> query(Operation operation) {
        String user = anyUser(operation);
        return switch (operation.draws.below(9)) {
            case 0 -> new AuthRequest.GetAuthStatus();
            case 1 -> new AuthRequest.GetUser(user);
            case 2 -> new AuthRequest.GetRole(operation.draws.percent(20) ? User.ROOT : operation.draws.oneOf(ROLES));
            case 3 -> new AuthRequest.ListUsers();
            case 4 -> new AuthRequest.ListRoles();
            case 5, 6 -> memberUpdate(operation);
            default -> new AuthRequest.Authenticate(user, operation.draws.oneOf(List.of("p0", "p1", "secret", "")));
        };
    }

    /** A request whose privilege only the leader can check, and that leaves the configuration as it is. */
    private static Request<?> memberUpdate(Operation operation) {
        int node = 1 + operation.draws.below(operation.world.scenario().nodes());
        return new MemberRequest.Update(node, "", List.of(), List.of(SimServer.url(node, 2379)));
    }

    private static Request<?> change(Operation operation) {
        DrawSequence draws = operation.draws;
        String role = draws.oneOf(ROLES);
        String user = anyUser(operation);
        if (draws.percent(12)) {
            boolean empty = !user.equals(User.ROOT) && draws.percent(15);
            return new AuthRequest.ChangePassword(
                    user, empty ? new AuthRequest.Password("", false) : password(operation));
        }
        return new AuthRequest.Change(
                switch (draws.below(16)) {
                    case 0, 1, 2 -> new AuthCommand.GrantRole(user, draws.percent(20) ? User.ROOT : role);
                    case 3, 4 -> new AuthCommand.RevokeRole(user, draws.percent(30) ? User.ROOT : role);
                    case 5, 6 ->
                        new AuthCommand.RevokePermission(
                                role, permission(operation).keys());
                    case 7 -> new AuthCommand.DeleteRole(role);
                    case 8 -> new AuthCommand.AddRole(role);
                    case 9 -> new AuthCommand.DeleteUser(user);
                    case 10 -> draws.percent(50) ? new AuthCommand.Disable() : new AuthCommand.AddRole(role);
                    default -> new AuthCommand.GrantPermission(role, permission(operation));
                });
    }

    private static String anyUser(Operation operation) {
        int client = operation.draws.below(operation.world.scenario().workload().clients() + 1);
        return client == 0 ? User.ROOT : userOf(client);
    }

    private static AuthRequest.Password password(Operation operation) {
        String text = operation.draws.percent(3) ? "p".repeat(PASSWORD_BYTES_MAX + 1) : "p" + operation.draws.below(2);
        boolean hashed = text.length() <= PASSWORD_BYTES_MAX && operation.draws.percent(20);
        return new AuthRequest.Password(hashed ? Passwords.hash(text) : text, hashed);
    }

    private static Permission permission(Operation operation) {
        DrawSequence draws = operation.draws;
        KeyRange keys = switch (draws.below(5)) {
            case 0 -> KeyRange.all();
            case 1 -> KeyRange.prefix("lock".getBytes(US_ASCII));
            default -> KeyWorkload.keys(operation).range();
        };
        return new Permission(
                keys,
                draws.percent(50) ? Permission.Access.READWRITE : draws.oneOf(List.of(Permission.Access.values())));
    }
}
