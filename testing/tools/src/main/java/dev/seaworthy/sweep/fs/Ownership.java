package dev.seaworthy.sweep.fs;

import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;

/** The POSIX attributes of a file, and their view. All processes run as root, and changes are durable at once. */
public final class Ownership {
    static final Account ROOT = new Account("root");

    private final Inode file;

    /** A user, and the group of the same name. */
    public record Account(String name) implements GroupPrincipal {
        @Override
        public String getName() {
            return name;
        }
    }

    Ownership(Inode file) {
        this.file = file;
    }

    public PosixFileAttributes readAttributes() {
        return Partial.implement(PosixFileAttributes.class, this);
    }

    public UserPrincipal owner() {
        return file.owner;
    }

    public GroupPrincipal group() {
        return file.owner;
    }

    public void setOwner(UserPrincipal owner) {
        file.owner = (Account) owner;
    }

    public void setGroup(GroupPrincipal group) {}

    public Set<PosixFilePermission> permissions() {
        return Set.of();
    }

    public void setPermissions(Set<PosixFilePermission> permissions) {}
}
