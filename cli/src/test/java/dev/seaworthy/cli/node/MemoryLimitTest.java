package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.common.BadInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLimitTest {
    @ParameterizedTest
    @CsvSource({"384m,402653184", "1G,1073741824", "524288k,536870912", "402653184,402653184", "0x100m,268435456"})
    void lastMaxRamCounts(String size, long bytes) {
        assertEquals(Optional.of(bytes), MemoryLimit.maxRam(List.of("-XX:MaxRAM=1t", "-XX:MaxRAM=" + size, "-ea")));
    }

    @Test
    void smallLimitIsRefusedUnlessTheUserHasSizedTheHeap() {
        String message = assertThrows(BadInputException.class, new MemoryLimit(256, 180, false)::check)
                .getMessage();
        assertTrue(message.endsWith("at least 320 MiB"), message);
        assertTrue(new MemoryLimit(256, 180, true).check().isPresent());
        assertTrue(new MemoryLimit(512, 360, false).check().isPresent());
        assertEquals(Optional.empty(), new MemoryLimit(320, 128, false).check());
    }

    @ParameterizedTest
    @CsvSource({"320m,128", "536870912,320", "5g,3584", "512m -Xmx400m,400"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "runs the launcher of the image")
    void launcherLeavesAFixedReserve(String limit, long heap, @TempDir Path home) throws Exception {
        Files.createDirectory(home.resolve("lib"));
        Path launcher = Files.copy(Path.of(System.getProperty("seaworthy.home"), "seaworthy"), home.resolve("run"));
        ProcessBuilder builder = new ProcessBuilder("sh", launcher.toString(), "node").redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "SEAWORTHY_CLASS_CACHE",
                        "off",
                        "SEAWORTHY_JAVA_OPTS",
                        "-XX:MaxRAMPercentage=70 -XX:MaxRAM=" + limit + " -XX:+PrintFlagsFinal -version"));
        String flags = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(String.valueOf(heap << 20), flags.replaceFirst("(?s).* MaxHeapSize += (\\d+).*", "$1"));
    }
}
