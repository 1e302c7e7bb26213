package dev.seaworthy.storage.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The account and the group that own a file. What the administrator's commands create for a node has to belong to the
 * node's account, or the node cannot read it.
 *
 * @param user the account; null on file systems without POSIX permissions
 * @param group the group; null likewise
 */
public record FileOwner(UserPrincipal user, GroupPrincipal group) {

    /** The owner of a file or directory. */
    public static FileOwner of(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view == null) {
            return new FileOwner(null, null);
        }
        PosixFileAttributes attributes = view.readAttributes();
        return new FileOwner(attributes.owner(), attributes.group());
    }

    /**
     * Gives a file, or a directory with everything in it, to this owner, unless it belongs to it already. A
     * {@code lost+found} in it belongs to the file system, and is neither entered nor changed.
     *
     * @throws IOException if the account is another one and this one is not root, which alone may give files away
     */
    public void give(Path root) throws IOException {
        if (Files.isSymbolicLink(root)) {
            // The account may have made the link, to a file that it must not get.
            return;
        }
        FileOwner now = of(root);
        if (!now.equals(this)) {
            PosixFileAttributeView view = Files.getFileAttributeView(root, PosixFileAttributeView.class);
            if (!now.user.equals(user)) {
                view.setOwner(user);
            }
            setGroup(view);
        }
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : childrenOf(root)) {
                give(child);
            }
        }
    }

    /** The account of the node of a data directory. A mounted volume belongs to root, and is writable by a group. */
    public static FileOwner ofNode(Path data) throws IOException {
        FileOwner ofDirectory = of(data);
        Path identity = data.resolve(Layout.IDENTITY);
        return ofDirectory.isRoot() && Files.exists(identity) ? of(identity) : ofDirectory;
    }

    private boolean isRoot() {
        return user != null && user.getName().equals("root");
    }

    /** Like {@link #giveFollowingLink} for everything in a directory. Root needs nothing. */
    public void giveContentOf(Path directory) throws IOException {
        for (Path file : isRoot() ? List.<Path>of() : childrenOf(directory)) {
            giveFollowingLink(file);
        }
    }

    /**
     * Like {@link #give}, also for a link to a folder on another disk. The account may have made the link, so it must
     * own that folder already.
     */
    public void giveFollowingLink(Path path) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            give(path);
        } else if (!isRoot() && Files.isDirectory(path) && Objects.equals(of(path).user, user)) {
            give(path.toRealPath());
        }
    }

    private static List<Path> childrenOf(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(it -> !it.endsWith(Layout.LOST_AND_FOUND)).toList();
        }
    }

    private void setGroup(PosixFileAttributeView view) {
        try {
            view.setGroup(group);
        } catch (IOException e) {
            // This account does not belong to the group. The owner can read the file, which is what matters.
        }
    }
}
