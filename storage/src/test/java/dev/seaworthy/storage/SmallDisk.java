package dev.seaworthy.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** A separate in-memory file system. Only root may mount one; without root, tests that need one are skipped. */
public final class SmallDisk implements AutoCloseable {
    private final Path directory;

    private SmallDisk(Path directory) {
        this.directory = directory;
    }

    /** Mounts a file system on a new directory, with options such as {@code size=16m}. */
    public static SmallDisk mount(Path directory, String options) throws IOException {
        Files.createDirectory(directory);
        String refusal;
        try {
            refusal = run("mount", "-t", "tmpfs", "-o", options, "tmpfs", directory.toString());
        } catch (IOException e) {
            refusal = e.getMessage();
        }
        Assumptions.assumeTrue(
                refusal == null, "needs a file system of its own, which only root can mount: " + refusal);
        return new SmallDisk(directory);
    }

    public Path directory() {
        return directory;
    }

    @Override
    public void close() throws IOException {
        // Unmount lazily: a process that was just killed may keep a file open for another moment.
        String refusal = run("umount", "-l", directory.toString());
        if (refusal != null) {
            throw new IOException(refusal);
        }
    }

    /** The output of a command that failed; null if it succeeded. */
    private static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        return process.onExit().join().exitValue() == 0 ? null : String.join(" ", command) + ": " + printed.strip();
    }
}
