package dev.seaworthy.storage.files;

import dev.seaworthy.storage.platform.OperatingSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Directory operations that survive a power failure. A synced file is still lost if its name was not synced, too. */
public final class Directories {
    private Directories() {}

    /** Durably creates a directory and its missing parents. The directory may exist already. */
    public static void create(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        List<Path> changed = new ArrayList<>();
        for (Path parent = absolute.getParent(); parent != null; parent = parent.getParent()) {
            changed.add(parent);
            if (Files.exists(parent)) {
                break;
            }
        }
        Files.createDirectories(absolute);
        for (Path parent : changed) {
            sync(parent);
        }
    }

    /** Restricts access to a file or directory to its owner, if the file system supports POSIX permissions. */
    public static void keepPrivate(Path path) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (view != null) {
            view.setPermissions(PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwx------" : "rw-------"));
        }
    }

    /**
     * Gives the files in a data directory to its node's account, if this one may: root runs tools for other accounts.
     */
    public static void giveToOwner(Path data) throws IOException {
        FileOwner.ofNode(data).giveContentOf(data);
    }

    /** Atomically and durably renames a file or directory. Both paths must be on the same file system. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.toAbsolutePath().getParent());
    }

    /**
     * Durably creates a file with this content, or atomically replaces the content of an existing one, which keeps its
     * owner and permissions.
     */
    public static void replace(Path file, byte[] bytes) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        try (FileChannel channel = FileChannel.open(
                draft, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        }
        if (Files.exists(file)) {
            keepAccess(file, draft);
        }
        rename(draft, file);
    }

    /** Gives the replacement the permissions and owner of the original file, as far as this account is allowed to. */
    private static void keepAccess(Path file, Path draft) {
        PosixFileAttributeView view = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
        try {
            if (view != null) {
                view.setPermissions(Files.getPosixFilePermissions(file));
                FileOwner.of(file).give(draft);
            }
        } catch (IOException e) {
            // Only root may change a file's owner. An account that may replace another user's file is responsible for
            // the result.
        }
    }

    /**
     * Makes the names in a directory durable, but not the files' contents. Does nothing on Windows, where that is not
     * possible. For a file, it syncs the content.
     */
    public static void sync(Path directory) throws IOException {
        boolean opensDirectories = OperatingSystem.CURRENT.syncsDirectories();
        if (opensDirectories || !Files.isDirectory(directory)) {
            // Windows syncs a file only through a handle that may write.
            try (FileChannel names = FileChannel.open(
                    directory, opensDirectories ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
                names.force(true);
            }
        }
    }

    /** Whether an existing directory has no entries. */
    public static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }

    /** Deletes a file, or a directory with everything in it, if it exists. */
    public static void delete(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        List<Path> deepestFirst;
        try (Stream<Path> files = Files.walk(root)) {
            deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        for (Path file : deepestFirst) {
            Files.delete(file);
        }
    }

    /** The files and directories of a tree that are wanted, parents first. Links to directories are not followed. */
    public static List<Path> files(Path root, Predicate<Path> wanted) throws IOException {
        List<Path> files = new ArrayList<>(wanted.test(root) ? List.of(root) : List.of());
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : Folders.list(root)) {
                files.addAll(files(child, wanted));
            }
        }
        return files;
    }

    /** Copies the regular files and directories of a tree, as far as they are wanted. */
    public static void copy(Path from, Path to, Predicate<Path> wanted) throws IOException {
        for (Path file : files(from, wanted)) {
            Path target = to.resolve(from.relativize(file).toString());
            if (Files.isDirectory(file)) {
                Files.createDirectories(target);
            } else if (Files.isRegularFile(file)) {
                Files.copy(file, target);
            }
        }
    }
}
