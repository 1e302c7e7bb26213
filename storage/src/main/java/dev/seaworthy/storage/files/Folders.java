package dev.seaworthy.storage.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Operations on folders that may be on a disk of their own, as a mount point or through a link. Stateless. */
public final class Folders {
    private Folders() {}

    /** The content of a folder, sorted and without {@link Layout#LOST_AND_FOUND}; nothing if it does not exist. */
    public static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(it -> !it.endsWith(Layout.LOST_AND_FOUND))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The names in a folder; none if it cannot be read. */
    public static Stream<String> namesIn(Path folder) {
        try {
            return list(folder).stream().map(it -> it.getFileName().toString());
        } catch (IOException unreadable) {
            return Stream.empty();
        }
    }

    /** Whether a folder is a mount point or a link, so that it has to stay, and only its content can be replaced. */
    public static boolean isPinned(Path folder) {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        Path absent = folder.toAbsolutePath().resolve(".absent");
        try {
            if (Files.isSymbolicLink(folder)) {
                return true;
            }
            // Linux compares the mounts before it looks for the file. File stores miss a bind mount of the same disk.
            Files.move(absent, folder.resolveSibling(absent.getFileName()), StandardCopyOption.ATOMIC_MOVE);
            return false;
        } catch (IOException expected) {
            return expected instanceof AtomicMoveNotSupportedException
                    || areOnDifferentDisks(folder, folder.toAbsolutePath().getParent());
        }
    }

    /** False if that is unknown. */
    public static boolean areOnDifferentDisks(Path one, Path other) {
        try {
            return !Files.getFileStore(one).equals(Files.getFileStore(other));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Deletes the content of a folder. */
    public static void clear(Path folder) throws IOException {
        for (Path file : list(folder)) {
            Directories.delete(file);
        }
    }

    /** Deletes a folder, or only its content if it is {@linkplain #isPinned pinned}. */
    public static void deleteOrClear(Path folder) throws IOException {
        if (isPinned(folder)) {
            clear(folder);
        } else {
            Directories.delete(folder);
        }
    }

    /** Creates a durable and verified copy of a folder, whole or not at all. */
    public static void copyAtomically(Path from, Path to) throws IOException {
        Path draft = to.resolveSibling(to.getFileName() + ".draft");
        replaceContent(from, draft);
        Directories.rename(draft, to);
    }

    /** Durably gives a folder the content of another one, and verifies it. The folder's own name is not synced. */
    public static void replaceContent(Path from, Path to) throws IOException {
        if (!Files.isDirectory(to)) {
            Files.createDirectory(to);
        }
        clear(to);
        for (Path file : list(from)) {
            Path copy = to.resolve(file.getFileName());
            if (Files.isDirectory(file)) {
                replaceContent(file, copy);
                continue;
            }
            Files.copy(file, copy);
            Directories.sync(copy);
            if (Files.mismatch(file, copy) >= 0) {
                throw new IOException(copy + " differs from what was written: look at the disk");
            }
        }
        Directories.sync(to);
    }
}
