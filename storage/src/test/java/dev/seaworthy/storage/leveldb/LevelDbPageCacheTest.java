package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Random;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class LevelDbPageCacheTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(0);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"8192, true, true", "8193, true, false", "8192, false, false"})
    void fileIsRewrittenUnchangedOnlyForTinyBatchesAndWithoutOtherWriters(
            int batchBytes, boolean exclusive, boolean rewritten) throws IOException {
        byte[] content = new byte[64 << 10];
        new Random(1).nextBytes(content);
        Path log = Files.setLastModifiedTime(Files.write(directory.resolve("000003.log"), content), LONG_AGO);

        new LevelDbPageCache(directory).afterWrite(batchBytes, exclusive);

        assertEquals(rewritten, !Files.getLastModifiedTime(log).equals(LONG_AGO));
        assertArrayEquals(content, Files.readAllBytes(log));
    }
}
