package dev.seaworthy.kv;

import java.util.List;

/**
 * A user of the store.
 *
 * @param name at least one character
 * @param passwordHash the bcrypt hash of the password, as text; empty for a user who has no password and authenticates
 *     by certificate only
 * @param roles the names of the roles granted, in ascending order
 * @param since the revision of the {@link AuthState} in which the user was added or got this password
 */
public record User(String name, String passwordHash, List<String> roles, long since) {
    /** The name of the mandatory user, and of the role that permits everything. */
    public static final String ROOT = "root";

    public User {
        checkName(name);
        roles = List.copyOf(roles);
    }

    /** Whether the user may do everything, also change users and roles. */
    public boolean isRoot() {
        return roles.contains(ROOT);
    }

    static void checkName(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a name has at least one character");
        }
    }
}
