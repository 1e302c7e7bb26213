package dev.seaworthy.sim.reference;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.User;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The part of the {@link KvReference} that knows users and roles. It decides about a range by trying every key at which
 * a permission begins or ends.
 */
final class AuthReference {
    private final TreeMap<String, User> users = new TreeMap<>();
    private final TreeMap<String, TreeMap<KeyRange, Permission>> roles = new TreeMap<>();
    private byte[] secret = {};
    private long revision = 1;
    private boolean enabled;

    /** A copy that does not change with this. */
    AuthReference copy() {
        AuthReference copy = new AuthReference();
        copy.users.putAll(users);
        roles.forEach((name, permissions) -> copy.roles.put(name, new TreeMap<>(permissions)));
        copy.secret = secret;
        copy.revision = revision;
        copy.enabled = enabled;
        return copy;
    }

    /** The state after a restore that has raised the store to this revision. */
    AuthReference restoredAt(long storeRevision) {
        AuthReference copy = copy();
        copy.revision = enabled() ? Math.max(revision, storeRevision) : revision;
        return copy;
    }

    long revision() {
        return revision;
    }

    /** Executes a command, and returns why it cannot be, or null. */
    Reason apply(AuthCommand command) {
        return switch (command) {
            case AuthCommand.Enable enable -> {
                if (!users.containsKey("root")) {
                    yield Reason.ROOT_USER_MISSING;
                } else if (!users.get("root").roles().contains("root")) {
                    yield Reason.ROOT_ROLE_MISSING;
                }
                secret = enabled ? secret : enable.secret();
                yield setEnabled(true);
            }
            case AuthCommand.Disable _ -> {
                secret = new byte[0];
                yield setEnabled(false);
            }
            case AuthCommand.AddRole add ->
                roles.putIfAbsent(add.name(), ranges()) != null ? Reason.ROLE_EXISTS : succeed(true);
            case AuthCommand.DeleteRole delete -> {
                if (enabled && delete.name().equals("root")) {
                    yield Reason.ROOT_PROTECTED;
                }
                if (roles.remove(delete.name()) == null) {
                    yield Reason.ROLE_NOT_FOUND;
                }
                users.replaceAll((name, user) -> withRoles(user, it -> it.remove(delete.name())));
                yield succeed(true);
            }
            case AuthCommand.GrantPermission grant -> {
                if (!roles.containsKey(grant.role())) {
                    yield Reason.ROLE_NOT_FOUND;
                }
                roles.get(grant.role()).put(grant.permission().keys(), grant.permission());
                yield succeed(true);
            }
            case AuthCommand.RevokePermission revoke -> {
                if (!roles.containsKey(revoke.role())) {
                    yield Reason.ROLE_NOT_FOUND;
                }
                Permission revoked = roles.get(revoke.role()).remove(revoke.keys());
                yield revoked == null ? Reason.PERMISSION_NOT_GRANTED : succeed(true);
            }
            default -> applyToUser(command);
        };
    }

    private Reason applyToUser(AuthCommand command) {
        if (command instanceof AuthCommand.AddUser add) {
            return users.containsKey(add.name())
                    ? Reason.USER_EXISTS
                    : put(new User(add.name(), add.passwordHash(), List.of(), revision + 1));
        } else if (command instanceof AuthCommand.ChangePassword change) {
            User user = users.get(change.name());
            return user == null
                    ? Reason.USER_NOT_FOUND
                    : put(new User(user.name(), change.passwordHash(), user.roles(), revision + 1));
        } else if (command instanceof AuthCommand.DeleteUser delete) {
            if (enabled && delete.name().equals("root")) {
                return Reason.ROOT_PROTECTED;
            }
            return users.remove(delete.name()) == null ? Reason.USER_NOT_FOUND : succeed(true);
        } else if (command instanceof AuthCommand.GrantRole grant) {
            User user = users.get(grant.user());
            if (user == null) {
                return Reason.USER_NOT_FOUND;
            } else if (!roles.containsKey(grant.role()) && !grant.role().equals("root")) {
                return Reason.ROLE_NOT_FOUND;
            }
            return user.roles().contains(grant.role())
                    ? succeed(false)
                    : put(withRoles(user, it -> it.add(grant.role())));
        }
        AuthCommand.RevokeRole revoke = (AuthCommand.RevokeRole) command;
        User user = users.get(revoke.user());
        if (enabled && revoke.user().equals("root") && revoke.role().equals("root")) {
            return Reason.ROOT_PROTECTED;
        } else if (user == null) {
            return Reason.USER_NOT_FOUND;
        } else if (!user.roles().contains(revoke.role())) {
            return Reason.ROLE_NOT_GRANTED;
        }
        return put(withRoles(user, it -> it.remove(revoke.role())));
    }

    /** Ends a command that has succeeded. Only one that has changed something takes a revision. */
    private Reason succeed(boolean hasChanged) {
        revision += hasChanged ? 1 : 0;
        return null;
    }

    private Reason setEnabled(boolean wanted) {
        boolean changes = enabled != wanted;
        enabled = wanted;
        return succeed(changes);
    }

    private Reason put(User user) {
        users.put(user.name(), user);
        return succeed(true);
    }

    /** A copy of the user with changed roles. */
    private static User withRoles(User user, Consumer<Set<String>> change) {
        TreeSet<String> roles = new TreeSet<>(user.roles());
        change.accept(roles);
        return new User(user.name(), user.passwordHash(), List.copyOf(roles), user.since());
    }

    private static TreeMap<KeyRange, Permission> ranges() {
        return new TreeMap<>((a, b) -> {
            int side = Arrays.compareUnsigned(a.first(), b.first());
            return side != 0 ? side : Arrays.compareUnsigned(a.end(), b.end());
        });
    }

    boolean enabled() {
        return enabled;
    }

    /**
     * Returns why a request is refused, or null.
     *
     * @param by the authenticated user, or null if anonymous
     * @param request a command or a query
     * @param pairs the current pairs
     */
    Reason rejectionReason(Identity by, Object request, Iterable<KeyValue> pairs) {
        if (by == null) {
            return Reason.NOT_AUTHENTICATED;
        }
        User user = users.get(by.user());
        if (user == null) {
            return Reason.PERMISSION_DENIED;
        } else if (user.since() != by.since()) {
            return Reason.IDENTITY_OUTDATED;
        }
        return user.roles().contains("root") || permits(user, request, pairs) ? null : Reason.PERMISSION_DENIED;
    }

    private boolean permits(User user, Object request, Iterable<KeyValue> pairs) {
        return switch (request) {
            case Put put ->
                permits(user, put.previous(), true, KeyRange.single(put.key())) && ownsLease(user, put.lease(), pairs);
            case DeleteRange delete -> permits(user, delete.previous(), true, delete.keys());
            case Range range -> permits(user, true, false, range.keys());
            case Transaction transaction -> {
                List<KvOperation> all = new ArrayList<>(transaction.then());
                all.addAll(transaction.otherwise());
                yield transaction.conditions().stream().allMatch(it -> permits(user, true, false, it.keys()))
                        && all.stream().allMatch(it -> permits(user, it, pairs));
            }
            case LeaseCommand.Revoke revoke -> revoke.id() != Lease.STANDBY && ownsLease(user, revoke.id(), pairs);
            case LeaseCommand.Grant grant -> grant.id() != Lease.STANDBY;
            default -> !(request instanceof AuthCommand) && !(request instanceof HashAt);
        };
    }

    private boolean ownsLease(User user, long lease, Iterable<KeyValue> pairs) {
        for (KeyValue pair : pairs) {
            if (lease != 0 && pair.lease() == lease && !permits(user, false, true, KeyRange.single(pair.key()))) {
                return false;
            }
        }
        return true;
    }

    private boolean permits(User user, boolean reads, boolean writes, KeyRange keys) {
        return (!reads || permits(user, Permission.Access.READ, keys))
                && (!writes || permits(user, Permission.Access.WRITE, keys));
    }

    private boolean permits(User user, Permission.Access access, KeyRange keys) {
        List<KeyRange> allowed = new ArrayList<>();
        TreeSet<byte[]> tried = new TreeSet<>(Arrays::compareUnsigned);
        tried.add(keys.first());
        for (String role : user.roles()) {
            for (Permission permission : roles.get(role).values()) {
                if (permission.access() == access || permission.access() == Permission.Access.READWRITE) {
                    allowed.add(permission.keys());
                    tried.add(permission.keys().first());
                    tried.add(permission.keys().end());
                    tried.add(Arrays.copyOf(
                            permission.keys().first(), permission.keys().first().length + 1));
                }
            }
        }
        if (!keys.contains(keys.first())) {
            // An empty range: see KeyRange.cover.
            return allowed.stream().anyMatch(range -> Arrays.compareUnsigned(range.first(), keys.first()) <= 0);
        }
        tried.remove(new byte[0]);
        return tried.stream()
                .filter(keys::contains)
                .allMatch(key -> allowed.stream().anyMatch(range -> range.contains(key)));
    }

    /** Returns the users and roles in the store's binary format, which its digest covers. */
    byte[] encode() {
        return Encodable.toBytes(out -> {
            out.writeBoolean(enabled);
            out.writeLong(revision);
            writeSized(out, secret);
            out.writeInt(users.size());
            for (User user : users.values()) {
                writeUser(out, user);
            }
            out.writeInt(roles.size());
            for (var role : roles.entrySet()) {
                writeRole(out, role.getKey(), role.getValue().values());
            }
        });
    }

    private static void writeUser(DataOutputStream out, User user) throws IOException {
        writeText(out, user.name());
        writeText(out, user.passwordHash());
        out.writeLong(user.since());
        out.writeInt(user.roles().size());
        for (String role : user.roles()) {
            writeText(out, role);
        }
    }

    private static void writeRole(DataOutputStream out, String name, Collection<Permission> permissions)
            throws IOException {
        writeText(out, name);
        out.writeInt(permissions.size());
        for (Permission permission : permissions) {
            int access = switch (permission.access()) {
                case READ -> 0;
                case WRITE -> 1;
                case READWRITE -> 2;
            };
            out.writeByte(access);
            writeSized(out, permission.keys().first());
            writeSized(out, permission.keys().end());
        }
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        writeSized(out, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void writeSized(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
