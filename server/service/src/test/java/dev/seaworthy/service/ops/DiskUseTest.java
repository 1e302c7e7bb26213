package dev.seaworthy.service.ops;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the size of directories. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
class DiskUseTest {
    @TempDir
    Path home;

    @Test
    void aDataDirectoryMayBeALinkToAnotherDisk() throws IOException {
        Path data = Files.createDirectories(home.resolve("disk/data"));
        Files.write(data.resolve("a"), new byte[3]);
        Files.write(Files.createDirectory(data.resolve("log")).resolve("b"), new byte[4]);
        assertEquals(7, DiskUsage.bytes(data));
        assertEquals(7, DiskUsage.bytes(Files.createSymbolicLink(home.resolve("data"), data)));
        assertEquals(0, DiskUsage.bytes(home.resolve("gone")));
    }
}
