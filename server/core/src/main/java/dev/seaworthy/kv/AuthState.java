package dev.seaworthy.kv;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.SortedTree;
import dev.seaworthy.kv.KvReply.Reason;
import java.util.ArrayList;
import java.util.List;

/** The users and roles of a store. Immutable, and thus thread-safe. */
public final class AuthState {
    public static final AuthState NONE = new AuthState(
            false, 1, new byte[0], SortedTree.empty(String::compareTo), SortedTree.empty(String::compareTo));

    private final boolean enabled;
    private final long revision;
    private final byte[] secret;
    private final SortedTree<String, User> users;
    private final SortedTree<String, Role> roles;

    /** Null until a digest needs it. */
    private volatile byte[] encoded;

    public AuthState(
            boolean enabled,
            long revision,
            byte[] secret,
            SortedTree<String, User> users,
            SortedTree<String, Role> roles) {
        this.enabled = enabled;
        this.revision = revision;
        this.secret = secret;
        this.users = users;
        this.roles = roles;
    }

    /** Whether permissions matter. */
    public boolean enabled() {
        return enabled;
    }

    /** How often users, roles or permissions have changed; 1 if never. The store's revision does not count that. */
    public long revision() {
        return revision;
    }

    public AuthState atLeastAt(long leastRevision) {
        return new AuthState(enabled, Math.max(revision, leastRevision), secret, users, roles);
    }

    /** Whether there have ever been users or roles, even if all of them are gone. */
    public boolean hasEverChanged() {
        return revision > NONE.revision;
    }

    /** The key with which members sign tokens; empty if authentication is disabled. Callers must not modify it. */
    public byte[] secret() {
        return secret;
    }

    /** Returns a user, or null if there is none with this name. */
    public User user(String name) {
        return users.get(name);
    }

    /** Returns all users, in order of their names. */
    public List<User> users() {
        return valuesOf(users);
    }

    /** Returns a role, or null if there is none with this name. */
    public Role role(String name) {
        return roles.get(name);
    }

    /** Returns all roles, in order of their names. */
    public List<Role> roles() {
        return valuesOf(roles);
    }

    private static <V> List<V> valuesOf(SortedTree<String, V> tree) {
        List<V> all = new ArrayList<>(tree.size());
        tree.forEach(entry -> all.add(entry.value()));
        return all;
    }

    /**
     * Returns why an identity is no longer that of a user, or null if it still is.
     *
     * @param by the authenticated user, or null if anonymous
     */
    public Reason rejectionReason(Identity by) {
        if (by == null) {
            return Reason.NOT_AUTHENTICATED;
        }
        User user = users.get(by.user());
        if (user == null) {
            return Reason.PERMISSION_DENIED;
        }
        return user.since() == by.since() ? null : Reason.IDENTITY_OUTDATED;
    }

    /**
     * Whether a user may access all keys of a range. Permissions that overlap or touch each other count together.
     *
     * @param user must exist
     */
    public boolean permits(String user, Permission.Access access, KeyRange wanted) {
        User who = users.get(user);
        if (who.isRoot()) {
            return true;
        }
        List<KeyRange> allowed = new ArrayList<>();
        for (String role : who.roles()) {
            for (Permission permission : roles.get(role).permissions()) {
                if (permission.access().includes(access)) {
                    allowed.add(permission.keys());
                }
            }
        }
        return KeyRange.cover(allowed, wanted);
    }

    /** Returns why a command cannot be executed, or null if it can. */
    public Reason rejectionReason(AuthCommand command) {
        return switch (command) {
            case AuthCommand.Enable _ -> {
                User root = users.get(User.ROOT);
                yield root == null ? Reason.ROOT_USER_MISSING : root.isRoot() ? null : Reason.ROOT_ROLE_MISSING;
            }
            case AuthCommand.AddUser add -> users.get(add.name()) == null ? null : Reason.USER_EXISTS;
            case AuthCommand.ChangePassword change -> ofUser(change.name());
            case AuthCommand.DeleteUser delete -> isKept(delete.name()) ? Reason.ROOT_PROTECTED : ofUser(delete.name());
            case AuthCommand.GrantRole grant -> {
                boolean known = grant.role().equals(User.ROOT) || roles.get(grant.role()) != null;
                yield users.get(grant.user()) != null && !known ? Reason.ROLE_NOT_FOUND : ofUser(grant.user());
            }
            case AuthCommand.RevokeRole revoke ->
                isKept(revoke.user()) && isKept(revoke.role()) ? Reason.ROOT_PROTECTED : ofRoleOf(revoke);
            case AuthCommand.AddRole add -> roles.get(add.name()) == null ? null : Reason.ROLE_EXISTS;
            case AuthCommand.DeleteRole delete -> isKept(delete.name()) ? Reason.ROOT_PROTECTED : ofRole(delete.name());
            case AuthCommand.GrantPermission grant -> ofRole(grant.role());
            case AuthCommand.RevokePermission revoke -> {
                Role role = roles.get(revoke.role());
                boolean granted = role != null
                        && role.permissions().stream().anyMatch(it -> it.keys().equals(revoke.keys()));
                yield role == null || granted ? ofRole(revoke.role()) : Reason.PERMISSION_NOT_GRANTED;
            }
            default -> null;
        };
    }

    /** Whether this is the protected user or role, without which no further changes would be possible. */
    private boolean isKept(String name) {
        return enabled && name.equals(User.ROOT);
    }

    private Reason ofUser(String name) {
        return users.get(name) == null ? Reason.USER_NOT_FOUND : null;
    }

    private Reason ofRole(String name) {
        return roles.get(name) == null ? Reason.ROLE_NOT_FOUND : null;
    }

    private Reason ofRoleOf(AuthCommand.RevokeRole revoke) {
        User user = users.get(revoke.user());
        return user == null || user.roles().contains(revoke.role()) ? ofUser(revoke.user()) : Reason.ROLE_NOT_GRANTED;
    }

    /** Executes a command, to which there must be no objection. */
    public AuthState apply(AuthCommand command) {
        long next = revision + 1;
        if (command instanceof AuthCommand.Enable enable) {
            return enabled ? this : new AuthState(true, next, enable.secret(), users, roles);
        } else if (command instanceof AuthCommand.Disable) {
            return enabled ? new AuthState(false, next, new byte[0], users, roles) : this;
        } else if (command instanceof AuthCommand.AddUser add) {
            return with(new User(add.name(), add.passwordHash(), List.of(), next));
        } else if (command instanceof AuthCommand.ChangePassword change) {
            return with(new User(
                    change.name(), change.passwordHash(), user(change.name()).roles(), next));
        } else if (command instanceof AuthCommand.DeleteUser delete) {
            return new AuthState(enabled, next, secret, users.without(delete.name()), roles);
        } else if (command instanceof AuthCommand.GrantRole grant) {
            List<String> granted = new ArrayList<>(user(grant.user()).roles());
            if (granted.contains(grant.role())) {
                return this;
            }
            granted.add(grant.role());
            granted.sort(null);
            return with(withRoles(user(grant.user()), granted));
        } else if (command instanceof AuthCommand.RevokeRole revoke) {
            return with(without(user(revoke.user()), revoke.role()));
        } else if (command instanceof AuthCommand.AddRole add) {
            return with(new Role(add.name(), List.of()));
        } else if (command instanceof AuthCommand.DeleteRole delete) {
            return withoutRole(delete.name());
        } else if (command instanceof AuthCommand.GrantPermission grant) {
            List<Permission> permissions =
                    others(roles.get(grant.role()), grant.permission().keys());
            permissions.add(grant.permission());
            permissions.sort(Permission.ORDER);
            return with(new Role(grant.role(), permissions));
        }
        AuthCommand.RevokePermission revoke = (AuthCommand.RevokePermission) command;
        return with(new Role(revoke.role(), others(roles.get(revoke.role()), revoke.keys())));
    }

    private AuthState with(User user) {
        return new AuthState(enabled, revision + 1, secret, users.with(user.name(), user), roles);
    }

    private AuthState with(Role role) {
        return new AuthState(enabled, revision + 1, secret, users, roles.with(role.name(), role));
    }

    private AuthState withoutRole(String name) {
        SortedTree<String, User> left = users;
        for (User user : users()) {
            if (user.roles().contains(name)) {
                left = left.with(user.name(), without(user, name));
            }
        }
        return new AuthState(enabled, revision + 1, secret, left, roles.without(name));
    }

    private static User without(User user, String role) {
        return withRoles(
                user, user.roles().stream().filter(it -> !it.equals(role)).toList());
    }

    private static User withRoles(User user, List<String> roles) {
        return new User(user.name(), user.passwordHash(), roles, user.since());
    }

    private static List<Permission> others(Role role, KeyRange keys) {
        List<Permission> others = new ArrayList<>(role.permissions());
        others.removeIf(it -> it.keys().equals(keys));
        return others;
    }

    /** Adds this to the digest of something larger, which does not change as long as there was never a user. */
    public Digest addTo(Digest larger) {
        if (!hasEverChanged()) {
            return larger;
        }
        if (encoded == null) {
            encoded = AuthCodec.encode(this);
        }
        return new Digest(larger.high(), larger.low()).add(encoded);
    }
}
