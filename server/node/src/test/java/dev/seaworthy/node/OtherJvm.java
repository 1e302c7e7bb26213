package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.condition.OS;

/** Runs the {@code main} method of a test's class in a JVM of its own, which may open few files. */
public final class OtherJvm {
    private OtherJvm() {}

    /** Fails the test, with everything that was printed, if the method throws. */
    public static void run(int filesMax, Class<?> main, String... options) throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "needs Linux, to limit file descriptors");
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "ulimit -n " + filesMax + " && exec \"$@\"",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-ea",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                        .replace(File.pathSeparator + File.pathSeparator, File.pathSeparator)));
        command.addAll(List.of(options));
        command.add(main.getName());
        Path said = Files.createTempFile("seaworthy-other-jvm", ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            int code = process.waitFor();
            assertEquals(0, code, () -> read(said));
        } catch (InterruptedException e) {
            throw new AssertionError("it did not end in time: " + read(said), e);
        } finally {
            process.destroyForcibly();
            Files.delete(said);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Holds all file descriptors that this process may still open. */
    public static final class AllFiles implements AutoCloseable {
        private final Deque<FileInputStream> held = new ArrayDeque<>();

        public AllFiles() {
            takeRest();
        }

        /** Takes those that have become free in the meantime. */
        public void takeRest() {
            try {
                while (true) {
                    held.push(new FileInputStream("/dev/null"));
                }
            } catch (IOException none) {
                // That was the last one.
            }
        }

        @Override
        public void close() throws IOException {
            while (!held.isEmpty()) {
                held.pop().close();
            }
        }
    }
}
