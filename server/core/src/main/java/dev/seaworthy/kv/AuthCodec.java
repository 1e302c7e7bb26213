package dev.seaworthy.kv;

import dev.seaworthy.engine.session.SortedTree;
import dev.seaworthy.kv.codec.KvCodec;
import java.util.Arrays;
import java.util.List;

/**
 * The binary format of users, roles and the commands about them. {@link KvCodec} explains the notation; a text is its
 * UTF-8 bytes, counted.
 *
 * <pre>
 *  Enable            16, secret counted
 *  Disable           17
 *  AddUser           18, name, passwordHash
 *  ChangePassword    19, name, passwordHash
 *  DeleteUser        20, name
 *  GrantRole         21, user, role
 *  RevokeRole        22, user, role
 *  AddRole           23, name
 *  DeleteRole        24, name
 *  GrantPermission   25, role, permission
 *  RevokePermission  26, role, range
 *  permission        access, range
 *  AuthState         flag enabled, revision, secret counted, list of users, list of roles
 *  user              name, passwordHash, since, list of roles' names
 *  role              name, list of permissions
 * </pre>
 */
public final class AuthCodec {
    private static final int ENABLE = 16;
    private static final int DISABLE = 17;
    private static final int ADD_USER = 18;
    private static final int CHANGE_PASSWORD = 19;
    private static final int DELETE_USER = 20;
    private static final int GRANT_ROLE = 21;
    private static final int REVOKE_ROLE = 22;
    private static final int ADD_ROLE = 23;
    private static final int DELETE_ROLE = 24;
    private static final int GRANT_PERMISSION = 25;
    private static final int REVOKE_PERMISSION = 26;

    // The position of a constant is its code in the format.
    private static final List<Permission.Access> ACCESSES =
            List.of(Permission.Access.READ, Permission.Access.WRITE, Permission.Access.READWRITE);

    private AuthCodec() {}

    public static Encoder write(Encoder out, AuthCommand command) {
        return switch (command) {
            case AuthCommand.Enable enable -> out.writeByte(ENABLE).writeSizedBytes(enable.secret());
            case AuthCommand.AddUser add ->
                out.writeByte(ADD_USER).writeText(add.name()).writeText(add.passwordHash());
            case AuthCommand.ChangePassword change ->
                out.writeByte(CHANGE_PASSWORD).writeText(change.name()).writeText(change.passwordHash());
            case AuthCommand.DeleteUser delete -> out.writeByte(DELETE_USER).writeText(delete.name());
            case AuthCommand.GrantRole grant ->
                out.writeByte(GRANT_ROLE).writeText(grant.user()).writeText(grant.role());
            case AuthCommand.RevokeRole revoke ->
                out.writeByte(REVOKE_ROLE).writeText(revoke.user()).writeText(revoke.role());
            case AuthCommand.AddRole add -> out.writeByte(ADD_ROLE).writeText(add.name());
            case AuthCommand.DeleteRole delete -> out.writeByte(DELETE_ROLE).writeText(delete.name());
            case AuthCommand.GrantPermission grant ->
                write(out.writeByte(GRANT_PERMISSION).writeText(grant.role()), grant.permission());
            case AuthCommand.RevokePermission revoke ->
                out.writeByte(REVOKE_PERMISSION).writeText(revoke.role()).writeRange(revoke.keys());
            case AuthCommand.Disable _ -> out.writeByte(DISABLE);
        };
    }

    private static Encoder write(Encoder out, Permission permission) {
        return out.writeByte(ACCESSES.indexOf(permission.access())).writeRange(permission.keys());
    }

    /** Returns null if no command about users or roles is of this kind. */
    public static AuthCommand read(Decoder in, int kind) {
        return switch (kind) {
            case ENABLE -> new AuthCommand.Enable(in.readSizedBytes());
            case DISABLE -> new AuthCommand.Disable();
            case ADD_USER -> new AuthCommand.AddUser(in.readText(), in.readText());
            case CHANGE_PASSWORD -> new AuthCommand.ChangePassword(in.readText(), in.readText());
            case DELETE_USER -> new AuthCommand.DeleteUser(in.readText());
            case GRANT_ROLE -> new AuthCommand.GrantRole(in.readText(), in.readText());
            case REVOKE_ROLE -> new AuthCommand.RevokeRole(in.readText(), in.readText());
            case ADD_ROLE -> new AuthCommand.AddRole(in.readText());
            case DELETE_ROLE -> new AuthCommand.DeleteRole(in.readText());
            case GRANT_PERMISSION -> new AuthCommand.GrantPermission(in.readText(), readPermission(in));
            case REVOKE_PERMISSION -> new AuthCommand.RevokePermission(in.readText(), in.readRange());
            default -> null;
        };
    }

    private static Permission readPermission(Decoder in) {
        Permission.Access access = in.readOneOf(ACCESSES);
        return new Permission(in.readRange(), access);
    }

    public static byte[] encode(AuthState state) {
        Encoder out = new Encoder()
                .writeBoolean(state.enabled())
                .writeLong(state.revision())
                .writeSizedBytes(state.secret());
        out.writeSize(state.users());
        for (User user : state.users()) {
            out.writeText(user.name())
                    .writeText(user.passwordHash())
                    .writeLong(user.since())
                    .writeTexts(user.roles());
        }
        out.writeSize(state.roles());
        for (Role role : state.roles()) {
            out.writeText(role.name()).writeList(role.permissions(), permission -> write(out, permission));
        }
        return out.bytes();
    }

    /** @throws IllegalArgumentException if the bytes are not the canonical form of users and roles */
    public static AuthState decode(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        boolean enabled = in.readBoolean();
        long revision = in.readPositiveLong();
        byte[] secret = in.readSizedBytes();
        SortedTree<String, User> users = SortedTree.empty(String::compareTo);
        for (int left = in.readSize(); left > 0; left--) {
            User user = readUser(in);
            users = users.with(user.name(), user);
        }
        SortedTree<String, Role> roles = SortedTree.empty(String::compareTo);
        for (int left = in.readSize(); left > 0; left--) {
            Role role = readRole(in);
            roles = roles.with(role.name(), role);
        }
        in.requireEnd();
        AuthState state = new AuthState(enabled, revision, secret, users, roles);
        requireCanonical(state, bytes);
        return state;
    }

    /** What is out of order, twice or of an unknown role comes out in another way than it came in, or is found here. */
    private static void requireCanonical(AuthState state, byte[] bytes) {
        boolean known = state.users().stream()
                .flatMap(user -> user.roles().stream())
                .allMatch(role -> role.equals(User.ROOT) || state.role(role) != null);
        boolean sane = state.hasEverChanged()
                && known
                && state.enabled() == state.secret().length > 0
                && (!state.enabled() || state.user(User.ROOT) != null)
                && state.users().stream().allMatch(user -> user.since() > 1 && user.since() <= state.revision());
        if (!sane || !Arrays.equals(encode(state), bytes)) {
            throw new IllegalArgumentException("users and roles that do not go together, or are out of order");
        }
    }

    private static User readUser(Decoder in) {
        String name = in.readText();
        String passwordHash = in.readText();
        long since = in.readLong();
        List<String> roles = in.readTexts();
        return new User(name, passwordHash, roles.stream().sorted().distinct().toList(), since);
    }

    private static Role readRole(Decoder in) {
        String name = in.readText();
        List<Permission> permissions = in.readList(() -> readPermission(in));
        return new Role(
                name, permissions.stream().sorted(Permission.ORDER).distinct().toList());
    }
}
