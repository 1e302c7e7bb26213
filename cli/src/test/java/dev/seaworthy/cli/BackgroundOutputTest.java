package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.node.Nodes;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to output that is not read. */
@Timeout(120)
@Tag("e2e")
class BackgroundOutputTest {
    /** Takes nothing until it is read. */
    private static final class Pipe extends OutputStream {
        private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
        private final CountDownLatch begun = new CountDownLatch(1);
        private final CountDownLatch read = new CountDownLatch(1);

        @Override
        public void write(int one) {
            throw new AssertionError("one byte at a time");
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            begun.countDown();
            try {
                read.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            taken.write(from, offset, length);
        }
    }

    private static void say(BackgroundOutput to, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        to.write(bytes, 0, bytes.length);
    }

    @Test
    void oldestLinesAreDroppedAndCountedWhileOutputIsNotRead() throws Exception {
        Pipe pipe = new Pipe();
        BackgroundOutput output = new BackgroundOutput(pipe, 10);
        say(output, "first\n");
        pipe.begun.await();
        for (int i = 0; i < 100; i++) {
            say(output, "line\n");
        }
        say(output, "last\n");
        pipe.read.countDown();
        output.close();
        assertEquals(
                "first\n(99 lines are missing here, because they were not read in time)\nline\nlast\n",
                pipe.taken.toString(StandardCharsets.UTF_8));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    void nodeServesWhileItsOutputIsNotRead(@TempDir Path home) throws Exception {
        String client = Nodes.freeAddresses(1).get(0);
        Shell.run("init", "--dir", home.toString(), "--peers", "1=127.0.0.1:0", "--clients", "1=" + client)
                .expect(0);
        // Both outputs go to a pipe that is full from the start.
        Process node = new ProcessBuilder(
                        "sh",
                        "-c",
                        "mkfifo \"$0\" && exec 3<>\"$0\" && {"
                                + " dd if=/dev/zero of=\"$0\" bs=4096 count=1000 oflag=nonblock 2>/dev/null;"
                                + " exec \"$@\" >&3 2>&3; }",
                        home.resolve("pipe").toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        // The JVM itself would wait to write its warnings about what libraries use.
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                                .replaceAll(File.pathSeparator + "+$", ""),
                        Main.class.getName(),
                        "node",
                        "--config",
                        home.resolve("node-1/node.properties").toString())
                .start();
        try {
            while (Shell.run("put", "--endpoints", client, "key", "value").code() != 0) {
                assertTrue(node.isAlive());
                assertFalse(Thread.interrupted(), "it does not serve in time");
            }
            node.destroy();
            assertEquals(0, node.waitFor());
        } finally {
            node.destroyForcibly();
        }
    }
}
