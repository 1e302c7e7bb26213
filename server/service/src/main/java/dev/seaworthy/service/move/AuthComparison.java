package dev.seaworthy.service.move;

import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthRoleListRequest;
import dev.seaworthy.etcd.AuthUserListRequest;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Role;
import dev.seaworthy.kv.User;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.service.SnapshotDownload;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.remote.KvClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Verifies that both clusters have the same users, roles and permissions. Their changes have no revisions and are not
 * copied. If there are any, they are read from snapshots, because no other call reveals a changed password. Not
 * thread-safe.
 */
final class AuthComparison {
    private static final int DIFFERENCES_NAMED_MAX = 10;

    private final MirrorEndpoint source;
    private final MirrorEndpoint target;
    /** The names in both clusters at the last comparison that found no difference. */
    private List<List<String>> comparedNames = List.of();

    private List<String> otherPasswords = List.of();

    AuthComparison(MirrorEndpoint source, MirrorEndpoint target) {
        this.source = source;
        this.target = target;
    }

    /** The users whose password hashes differ. The passwords may still be equal, because each hash has its own salt. */
    List<String> usersWithOtherPasswords() {
        return otherPasswords;
    }

    /**
     * Compares, unless that has been done for the same users and roles.
     *
     * @throws MoveException if anything but passwords differs
     */
    void requireEqual() {
        List<List<String>> names = List.of(users(source), roles(source), users(target), roles(target));
        if (names.stream().allMatch(List::isEmpty) || names.equals(comparedNames)) {
            return;
        }
        AuthState expected = read(source);
        AuthState found = read(target);
        List<String> differences = new ArrayList<>();
        if (expected.enabled() != found.enabled()) {
            differences.add("authentication is enabled only in the " + (found.enabled() ? "new" : "old") + " cluster");
        }
        addDifferences("role", "permissions", permissions(expected), permissions(found), differences);
        addDifferences("user", "roles", grants(expected), grants(found), differences);
        if (!differences.isEmpty()) {
            int named = Math.min(differences.size(), DIFFERENCES_NAMED_MAX);
            throw new MoveException("the import is not finished, because users or roles differ: "
                    + String.join("; ", differences.subList(0, named))
                    + (named < differences.size() ? "; and " + (differences.size() - named) + " more" : "")
                    + ". Make the same changes in the new cluster with 'seaworthy user', 'role' and 'auth'"
                    + MoveException.RESUME);
        }
        otherPasswords = expected.users().stream()
                .filter(user ->
                        !user.passwordHash().equals(found.user(user.name()).passwordHash()))
                .map(User::name)
                .toList();
        comparedNames = names;
    }

    private static List<String> users(MirrorEndpoint side) {
        return side.call(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
                .getUsersList();
    }

    private static List<String> roles(MirrorEndpoint side) {
        return side.call(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance())
                .getRolesList();
    }

    private static Map<String, Set<?>> permissions(AuthState auth) {
        return auth.roles().stream().collect(Collectors.toMap(Role::name, role -> Set.copyOf(role.permissions())));
    }

    private static Map<String, Set<?>> grants(AuthState auth) {
        return auth.users().stream().collect(Collectors.toMap(User::name, user -> Set.copyOf(user.roles())));
    }

    private static void addDifferences(
            String kind, String content, Map<String, Set<?>> expected, Map<String, Set<?>> found, List<String> to) {
        Set<String> names = new TreeSet<>(expected.keySet());
        names.addAll(found.keySet());
        for (String name : names) {
            if (!found.containsKey(name) || !expected.containsKey(name)) {
                to.add(kind + " " + name + " is only in the " + (found.containsKey(name) ? "new" : "old") + " cluster");
            } else if (!found.get(name).equals(expected.get(name))) {
                to.add(kind + " " + name + " has other " + content);
            }
        }
    }

    private static AuthState read(MirrorEndpoint side) {
        try {
            Path file = Files.createTempFile("seaworthy-import", ".part");
            try {
                download(side, file);
                CompositeStateMachine state = new CompositeStateMachine(records -> {});
                var _ = Backup.read(file, state);
                return state.store().view().auth();
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new MoveException(
                    "users and roles cannot be compared, which takes a snapshot in "
                            + System.getProperty("java.io.tmpdir") + ": " + e.getMessage() + ". Remove the cause"
                            + MoveException.RESUME,
                    e);
        }
    }

    private static void download(MirrorEndpoint side, Path file) throws IOException {
        while (true) {
            // This waits until the cluster can be reached, and lets a member of an etcd catch up.
            var _ = side.revision();
            try {
                if (!SnapshotDownload.save(side.client(), file)) {
                    throw new IOException("it does not match its checksum");
                }
                return;
            } catch (KvClientException e) {
                side.waitsAfter(e);
            }
        }
    }
}
