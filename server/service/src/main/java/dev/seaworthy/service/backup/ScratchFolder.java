package dev.seaworthy.service.backup;

import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary folder that only its owner can read. It is created on its first use. Not thread safe. */
public final class ScratchFolder implements Closeable {
    private static final String PREFIX = "seaworthy-scratch-";

    private final Path parent;
    private Path folder;
    private int paths;

    /** @param parent is created if need be */
    public ScratchFolder(Path parent) {
        this.parent = parent;
    }

    /** One in the JVM's folder for temporary files. */
    public static ScratchFolder ofSystem() {
        return new ScratchFolder(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Deletes those of killed processes. No other process may be using this parent. */
    static void deleteLeftovers(Path parent) throws IOException {
        for (Path path : Folders.list(parent)) {
            if (path.getFileName().toString().startsWith(PREFIX)) {
                Directories.delete(path);
            }
        }
    }

    /** A path in the folder at which nothing exists. */
    public Path newPath() throws IOException {
        if (folder == null) {
            Directories.create(parent);
            folder = Files.createTempDirectory(parent, PREFIX);
        }
        return folder.resolve(Integer.toString(++paths));
    }

    /** Deletes it with its content. */
    @Override
    public void close() throws IOException {
        if (folder != null) {
            Directories.delete(folder);
        }
    }
}
