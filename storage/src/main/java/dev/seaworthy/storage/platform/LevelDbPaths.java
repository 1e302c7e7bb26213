package dev.seaworthy.storage.platform;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Names a directory in a way that LevelDB's native code understands. Stateless. */
public final class LevelDbPaths {
    /** Windows' MAX_PATH, less the longest name of a file. */
    private static final int WINDOWS_CHARS_MAX = 235;

    /** The binding passes on the canonical path, which would make a relative one absolute. */
    private static final class VerbatimFile extends File {
        private static final long serialVersionUID = 1L;

        VerbatimFile(String path) {
            super(path);
        }

        @Override
        public String getCanonicalPath() {
            return getPath();
        }
    }

    private LevelDbPaths() {}

    /**
     * Returns the argument for opening an existing directory.
     *
     * @throws IOException if LevelDB cannot use it on this operating system
     */
    public static File of(Path directory) throws IOException {
        return OperatingSystem.CURRENT == OperatingSystem.WINDOWS
                ? new VerbatimFile(
                        forWindows(directory.toRealPath(), Path.of("").toAbsolutePath()))
                : directory.toFile();
    }

    /**
     * LevelDB decodes UTF-8 with the ANSI code page, and takes a network share for a relative path, so it would write
     * somewhere else. A relative path often avoids the name of the user, which need not be ASCII.
     */
    static String forWindows(Path absolute, Path workingDirectory) throws IOException {
        String path = absolute.toString();
        int chars = path.length();
        if (!isPlain(path) && absolute.getRoot().equals(workingDirectory.getRoot())) {
            path = workingDirectory.relativize(absolute).toString();
            chars = workingDirectory.resolve(path).toString().length();
        }
        if (!isPlain(path) || chars > WINDOWS_CHARS_MAX) {
            throw new IOException(
                    "on Windows, LevelDB needs a local path of at most " + WINDOWS_CHARS_MAX + " ASCII characters");
        }
        return path;
    }

    private static boolean isPlain(String path) {
        return !path.startsWith("\\") && StandardCharsets.US_ASCII.newEncoder().canEncode(path);
    }
}
