package dev.seaworthy.storage.files;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Free and used space, on any file system. Stateless. */
public final class DiskSpace {
    private DiskSpace() {}

    static boolean isOnDefaultFileSystem(Path path) {
        return path.getFileSystem().equals(FileSystems.getDefault());
    }

    /** The free bytes on the disk of a file; 0 after any error. */
    public static long usableBytes(Path path) {
        try {
            // Finding a real file store reads the table of mounts, which is slow and needs a file descriptor.
            return isOnDefaultFileSystem(path)
                    ? path.toFile().getUsableSpace()
                    : Files.getFileStore(path).getUsableSpace();
        } catch (IOException unknown) {
            return 0;
        }
    }

    /** The size of a file, or of all files below a folder. One that is deleted meanwhile counts as empty. */
    public static long bytesBelow(Path path) {
        return bytesBelow(path, file -> false);
    }

    /** The same without some of the files. */
    public static long bytesBelow(Path path, Predicate<Path> omitted) {
        try {
            return Files.isDirectory(path)
                    ? Folders.list(path).stream()
                            .filter(omitted.negate())
                            .mapToLong(it -> bytesBelow(it, omitted))
                            .sum()
                    : Files.size(path);
        } catch (IOException deleted) {
            return 0;
        }
    }
}
