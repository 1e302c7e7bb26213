package dev.seaworthy.service.backup;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.authpb.UserAddOptions;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.Role;
import dev.seaworthy.kv.User;
import dev.seaworthy.kv.store.StoreBuilder;
import dev.seaworthy.service.bolt.BoltReader;
import dev.seaworthy.service.bolt.BoltWriter;
import dev.seaworthy.service.protocol.FromEtcd;
import dev.seaworthy.service.protocol.ToEtcd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The users and roles in etcd's database. Passwords are the same bcrypt hashes on both sides.
 *
 * <pre>
 *   auth       "authEnabled", a byte; "authRevision", 64 bits
 *   authRoles  the name; the role
 *   authUsers  the name; the user
 * </pre>
 */
final class EtcdUsers {
    private static final String STATE = "auth";
    private static final String ROLES = "authRoles";
    private static final String USERS = "authUsers";
    private static final String ENABLED = "authEnabled";
    private static final String REVISION = "authRevision";

    private EtcdUsers() {}

    /** Reads them, and adds them to the rest. */
    static void read(BoltReader database, StoreBuilder draft, byte[] tokenSecret) throws IOException {
        List<String> roles = new ArrayList<>(List.of(User.ROOT));
        database.read(ROLES, (name, value) -> {
            var role = dev.seaworthy.etcd.authpb.Role.parseFrom(value);
            roles.add(role.getName().toStringUtf8());
            draft.add(new AuthCommand.AddRole(role.getName().toStringUtf8()));
            // etcd can hold several permissions for the same keys, which add up. A second grant would replace the
            // first.
            Map<KeyRange, Permission.Access> permitted = new LinkedHashMap<>();
            role.getKeyPermissionList().stream()
                    .map(FromEtcd::permission)
                    .forEach(it -> permitted.merge(
                            it.keys(), it.access(), (one, other) -> one == other ? one : Permission.Access.READWRITE));
            permitted.forEach((keys, access) -> draft.add(
                    new AuthCommand.GrantPermission(role.getName().toStringUtf8(), new Permission(keys, access))));
        });
        database.read(USERS, (name, value) -> {
            var user = dev.seaworthy.etcd.authpb.User.parseFrom(value);
            String known = user.getName().toStringUtf8();
            // etcd accepts no password for such a user, even if one has been stored for it.
            String hash =
                    user.getOptions().getNoPassword() ? "" : user.getPassword().toStringUtf8();
            draft.add(new AuthCommand.AddUser(known, hash));
            user.getRolesList().stream()
                    .filter(roles::contains)
                    .forEach(role -> draft.add(new AuthCommand.GrantRole(known, role)));
        });
        database.read(STATE, (name, value) -> {
            boolean enabled = text(name).equals(ENABLED) && value.length == 1 && value[0] == 1;
            if (enabled) {
                draft.add(new AuthCommand.Enable(tokenSecret));
            }
        });
    }

    /** Writes them. */
    static void write(BoltWriter database, AuthState auth) throws IOException {
        database.write(STATE, entries -> {
            if (auth.hasEverChanged()) {
                entries.entry(bytes(ENABLED), new byte[] {(byte) (auth.enabled() ? 1 : 0)});
                entries.entry(
                        bytes(REVISION),
                        ByteBuffer.allocate(Long.BYTES).putLong(auth.revision()).array());
            }
        });
        database.write(ROLES, entries -> {
            for (Role role : inOrderOfBytes(auth.roles(), Role::name)) {
                var value = dev.seaworthy.etcd.authpb.Role.newBuilder().setName(ByteString.copyFromUtf8(role.name()));
                for (Permission permission : role.permissions()) {
                    value.addKeyPermission(ToEtcd.permission(permission));
                }
                entries.entry(bytes(role.name()), value.build().toByteArray());
            }
        });
        database.write(USERS, entries -> {
            for (User user : inOrderOfBytes(auth.users(), User::name)) {
                boolean noPassword = user.passwordHash().isEmpty();
                var value = dev.seaworthy.etcd.authpb.User.newBuilder()
                        .setName(ByteString.copyFromUtf8(user.name()))
                        .setPassword(ByteString.copyFromUtf8(user.passwordHash()))
                        .addAllRoles(user.roles())
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(noPassword));
                entries.entry(bytes(user.name()), value.build().toByteArray());
            }
        });
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The order of etcd's buckets, which differs from that of strings beyond U+FFFF. */
    private static <T> List<T> inOrderOfBytes(List<T> all, Function<T, String> name) {
        return all.stream()
                .sorted(Comparator.comparing(it -> bytes(name.apply(it)), Arrays::compareUnsigned))
                .toList();
    }
}
