package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelDbInfoLogTest {
    @TempDir
    Path directory;

    /** As on Windows. */
    @Test
    void errorIsFoundInAFileThatWasExtendedWithZeros() throws IOException {
        Path file = Files.write(directory.resolve("LOG"), new byte[64 << 10]);
        try (LevelDbInfoLog log = new LevelDbInfoLog(directory)) {
            log.readOpening(0);

            Files.writeString(file, "12:00 1f Compaction error: IO error\r\n", StandardOpenOption.WRITE);

            assertTrue(log.read());
            assertEquals("IO error", log.failure());
        }
    }
}
