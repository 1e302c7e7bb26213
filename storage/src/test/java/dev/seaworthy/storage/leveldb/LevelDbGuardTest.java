package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What LevelDB says only in its own log, here written by hand, reaches the very next write. Its files have second names
 * before it can delete them.
 */
class LevelDbGuardTest {
    private static final String NO_FILES = "IO error: 000007.sst: Too many open files";

    @TempDir
    private Path directory;

    private LevelDbGuard guard;

    @BeforeEach
    void open() throws IOException {
        say("Recovering log #3");
        guard = new LevelDbGuard(directory, LevelDbOptions.DEFAULT, 1);
        guard.beforeWrite(1);
    }

    @AfterEach
    void close() {
        guard.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MANIFEST write: broken",
                "Compaction error: broken",
                "Waiting after background compaction error: broken",
                "Level-0 table #7: 0 bytes broken",
                "000003.log: dropping 9 bytes; broken"
            })
    void anErrorEndsWriting(String line) throws IOException {
        say(line);
        assertTrue(assertThrows(StoreException.class, () -> guard.beforeWrite(1))
                .getMessage()
                .contains("broken"));
    }

    /** The compaction runs in the background, and meets the same block after every opening. */
    @Test
    void storeWhoseFirstCompactionHasMetDamageOpensForReadingUnlessALogWasLost() throws IOException {
        guard.close();
        say("Compaction error: Corruption: block checksum mismatch");
        assertThrows(StoreException.class, () -> new LevelDbGuard(directory, LevelDbOptions.DEFAULT, 2));
        guard = new LevelDbGuard(directory, LevelDbOptions.DEFAULT, 1);
        assertThrows(DamagedStoreException.class, () -> guard.beforeWrite(1));
    }

    @Test
    void resourceShortageIsTransientButExcusesNoOtherError() throws IOException {
        say("Level-0 table #7: 0 bytes " + NO_FILES);
        say("Waiting after background compaction error: " + NO_FILES);
        assertThrows(ShortageException.class, () -> guard.beforeWrite(1));
        say("Level-0 table #8: 90 bytes OK");
        guard.beforeWrite(1);
        say("Level-0 table #9: 0 bytes " + NO_FILES);
        say("MANIFEST write: broken");
        assertNotNull(guard.failure());
    }

    @Test
    void tableThatLevelDbReportsIsHardLinkedBeforeTheNextWrite() throws IOException {
        Files.createFile(directory.resolve("000007.sst"));
        say("Level-0 table #7: 90 bytes OK");
        guard.beforeWrite(1);
        assertTrue(hasSpare("000007.sst"));
    }

    /** LevelDB does not report that it begins a log file, and listing the directory for every write costs too much. */
    @Test
    void newLogFilesAreLookedForAfterEachEighthOfAWriteBuffer() throws IOException {
        long eighth = LevelDbOptions.DEFAULT.writeBufferBytes() / 8;
        guard.beforeWrite(eighth);
        for (String log : List.of("000005.log", "000006.log")) {
            Files.createFile(directory.resolve(log));
            guard.beforeWrite(eighth - 1);
            assertFalse(hasSpare(log), log);
            guard.beforeWrite(1);
            assertTrue(hasSpare(log), log);
        }
    }

    @Test
    void newLogFilesAreLookedForAtOnceAroundAManualCompaction() throws IOException {
        Files.createFile(directory.resolve("000005.log"));
        assertTrue(guard.beginManualCompaction());
        assertTrue(hasSpare("000005.log"));

        Files.createFile(directory.resolve("000006.log"));
        guard.beforeWrite(1);
        assertTrue(hasSpare("000006.log"));

        guard.endManualCompaction();
        say("MANIFEST write: broken");
        assertFalse(guard.beginManualCompaction());
    }

    @Test
    void filesThatLevelDbDeletesAreRemovedUnlessAnErrorCameBefore() throws IOException {
        Path obsolete = Files.createFile(directory.resolve("000005.log"));
        Path needed = Files.writeString(directory.resolve("000006.log"), "acknowledged");
        say("Level-0 table #7: started");
        guard.beforeWrite(1);

        Files.delete(obsolete);
        say("Delete type=0 #5");
        guard.beforeWrite(1);
        assertFalse(hasSpare("000005.log"));

        say("MANIFEST write: broken");
        Files.delete(needed);
        assertNotNull(guard.failure());
        guard.close();
        assertEquals("acknowledged", Files.readString(needed));
    }

    private boolean hasSpare(String name) {
        return Files.exists(directory.resolve(name + LevelDbHardLinks.SUFFIX));
    }

    private void say(String line) throws IOException {
        Files.writeString(
                directory.resolve("LOG"),
                "time thread " + line + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
