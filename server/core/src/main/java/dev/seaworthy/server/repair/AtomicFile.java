package dev.seaworthy.server.repair;

import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Creates a backup's file or folder whole or not at all, also if several processes try it at once. Stateless. */
public final class AtomicFile {
    private AtomicFile() {}

    /** Writes and verifies the content under another name. */
    @FunctionalInterface
    public interface Writer {
        /** Returns false to discard it. */
        boolean write(Path part) throws IOException;
    }

    /** @throws FileAlreadyExistsException if the file exists, or is being written */
    public static void create(Path file, Writer writer) throws IOException {
        requireAbsent(file);
        Path part = BackupFiles.partOf(file);
        // A file of its own: closing any descriptor of a file releases the process's locks on it.
        Path lock = part.resolveSibling(part.getFileName() + ".lock");
        try (FileChannel open = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!tryLock(open) || Files.notExists(lock)) {
                throw new FileAlreadyExistsException(
                        "another command is writing " + file + ": wait for it, or choose another name");
            }
            try {
                if (writer.write(part)) {
                    requireAbsent(file);
                    Directories.rename(part, file);
                }
            } finally {
                boolean unusedPart = part.toFile().delete();
                boolean unusedLock = lock.toFile().delete();
            }
        }
    }

    /** Locks the file until the channel is closed. Returns false if another command has locked it. */
    public static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException heldHere) {
            return false;
        } catch (IOException unsupported) {
            // Some network file systems have no locks, and backups must work on them.
            return true;
        }
    }

    private static void requireAbsent(Path file) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file + " exists already: choose another name");
        }
    }
}
