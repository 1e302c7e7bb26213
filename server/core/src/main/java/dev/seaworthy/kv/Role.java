package dev.seaworthy.kv;

import java.util.List;

/**
 * What its users may do.
 *
 * @param name at least one character
 * @param permissions in order of their keys, at most one for each range
 */
public record Role(String name, List<Permission> permissions) {
    public Role {
        User.checkName(name);
        permissions = List.copyOf(permissions);
    }
}
