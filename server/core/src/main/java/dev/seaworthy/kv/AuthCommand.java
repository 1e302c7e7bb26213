package dev.seaworthy.kv;

import java.util.Arrays;

/**
 * A command about users and roles, by etcd's rules. To be proposed only when every member runs a release that knows
 * them: an earlier one refuses these commands, and would from then on have another state than the others.
 */
public sealed interface AuthCommand extends KvCommand {
    /**
     * Makes permissions matter. Refused unless the user {@link User#ROOT root} has the role of that name.
     *
     * @param secret the key with which members sign tokens, from a secure source of randomness; never changed after
     *     construction. Ignored if permissions matter already
     */
    record Enable(byte[] secret) implements AuthCommand {
        @Override
        public boolean equals(Object other) {
            return other instanceof Enable that && Arrays.equals(secret, that.secret);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(secret);
        }

        @Override
        public String toString() {
            return "Enable[]";
        }
    }

    /** Lets everyone do everything, as before {@link Enable}. Users and roles stay. */
    record Disable() implements AuthCommand {}

    /** Adds a user without roles. See {@link User} for the parameters. */
    record AddUser(String name, String passwordHash) implements AuthCommand {
        public AddUser {
            User.checkName(name);
        }
    }

    /** Replaces a password, which ends the user's tokens. */
    record ChangePassword(String name, String passwordHash) implements AuthCommand {}

    /** Removes a user. */
    record DeleteUser(String name) implements AuthCommand {}

    /** Gives a user a role. Does nothing if the user has it already. */
    record GrantRole(String user, String role) implements AuthCommand {}

    /** Takes a role from a user. */
    record RevokeRole(String user, String role) implements AuthCommand {}

    /** Adds a role without permissions. */
    record AddRole(String name) implements AuthCommand {
        public AddRole {
            User.checkName(name);
        }
    }

    /** Removes a role, also from all users. */
    record DeleteRole(String name) implements AuthCommand {}

    /** Gives a role a permission, in the place of another one for the same range. */
    record GrantPermission(String role, Permission permission) implements AuthCommand {}

    /** Takes the permission for a range from a role. */
    record RevokePermission(String role, KeyRange keys) implements AuthCommand {}
}
