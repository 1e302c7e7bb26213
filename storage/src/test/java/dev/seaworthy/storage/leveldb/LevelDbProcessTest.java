package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.LevelDbWriter;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.FileSlotStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A store that another process has open when it is killed. The kill happens between writes, because one during a write
 * can leave a torn end.
 */
@Tag("e2e")
class LevelDbProcessTest {
    @TempDir
    private Path root;

    @Test
    void anotherProcessIsKeptOutAndAKillLosesNothingThatWasWritten() throws Exception {
        Path data = root.resolve("data");
        Path slots = root.resolve("slots");
        Process writer = writer(data);
        try (InputStream written = writer.getInputStream()) {
            assertEquals(1, written.read(), "the writer ended early");
            String message = assertThrows(StoreException.class, () -> LevelDbStore.open(data))
                    .getMessage();
            assertTrue(message.contains("is in use by another process"), message);
        } finally {
            writer.destroyForcibly().waitFor();
        }
        try (DurableLogStore log = DurableLogStore.open(LevelDbStore.open(data), FileSlotStore.open(slots))) {
            assertEquals(new Verdict.Clean(), log.verdict());
            List<LogEntry> entries = log.restored().entries();
            assertEquals(LevelDbWriter.ENTRIES, entries.size());
            for (LogEntry entry : entries) {
                assertEquals(LevelDbWriter.payloadBytes(entry.index()), entry.payload().length);
            }
        }
    }

    private Process writer(Path data) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-D" + NativeLibrary.PROPERTY + "=" + root.resolve("native"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        LevelDbWriter.class.getName(),
                        data.toString(),
                        root.resolve("slots").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }
}
