package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.storage.leveldb.NativeLibrary;
import dev.seaworthy.storage.thread.DescriptorExhauster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A process that has no free file descriptor for a while. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "limits file descriptors with ulimit")
@Tag("slow")
class ShortageTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @EnumSource(LogStoreKind.class)
    @Timeout(120)
    void logAndSnapshotsWaitForFileDescriptors(LogStoreKind kind) throws Exception {
        Assumptions.assumeFalse(
                System.getProperty("os.name").startsWith("Windows"), "needs a shell that limits descriptors: skipped");
        ProcessBuilder hoarder = ChildJvm.of(
                DescriptorExhauster.class,
                List.of("-D" + NativeLibrary.PROPERTY + "=" + root.resolve("native")),
                root.resolve("data").toString(),
                kind.word());
        List<String> limited = new ArrayList<>(List.of("sh", "-c", "ulimit -n 256 && exec \"$@\"", "sh"));
        limited.addAll(hoarder.command());
        Process process = hoarder.command(limited).inheritIO().start();
        try {
            assertEquals(0, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }
}
