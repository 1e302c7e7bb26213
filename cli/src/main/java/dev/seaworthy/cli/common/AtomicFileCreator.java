package dev.seaworthy.cli.common;

import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.ToIntFunction;

/** Creates a file or a folder whole or not at all, also if several commands try it at once. Stateless. */
public final class AtomicFileCreator {
    private AtomicFileCreator() {}

    /** @param writing writes and verifies the file under another name, and returns the exit code */
    public static int create(Path file, ToIntFunction<Path> writing) {
        requireAbsent(file);
        // A file of its own: closing any descriptor of a file releases the process's locks on it.
        Path lock = file.resolveSibling(file.getFileName() + ".part.lock");
        try (FileChannel open = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!tryLock(open) || Files.notExists(lock)) {
                throw new BadInputException(
                        "another command is writing " + file + ": wait for it, or choose another name");
            }
            try {
                return writeAndRename(file, writing);
            } finally {
                boolean unusedPart = BackupFiles.partOf(file).toFile().delete();
                boolean unusedLock = lock.toFile().delete();
            }
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw new BadInputException(
                    "cannot write " + file
                            + (e instanceof NoSuchFileException
                                    ? " (No such file or directory)"
                                    : " (Permission denied)"),
                    e);
        } catch (IOException e) {
            throw new BadInputException("cannot write " + e.getMessage(), e);
        }
    }

    private static int writeAndRename(Path file, ToIntFunction<Path> writing) throws IOException {
        int code = writing.applyAsInt(BackupFiles.partOf(file));
        if (code == ExitCode.CLEAN) {
            requireAbsent(file);
            Directories.rename(BackupFiles.partOf(file), file);
        }
        return code;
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

    private static void requireAbsent(Path file) {
        if (Files.exists(file)) {
            throw new BadInputException(file + " exists already");
        }
    }
}
