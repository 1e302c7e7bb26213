package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What LevelDB says only in its own log, here written by hand, reaches the very next write. */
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

    @Test
    void aShortagePassesButExcusesNoOtherError() throws IOException {
        say("Level-0 table #7: 0 bytes " + NO_FILES);
        say("Waiting after background compaction error: " + NO_FILES);
        assertThrows(ShortageException.class, () -> guard.beforeWrite(1));
        say("Level-0 table #8: 90 bytes OK");
        guard.beforeWrite(1);
        say("Level-0 table #9: 0 bytes " + NO_FILES);
        say("MANIFEST write: broken");
        assertNotNull(guard.failure());
    }

    private void say(String line) throws IOException {
        Files.writeString(
                directory.resolve("LOG"),
                "time thread " + line + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
