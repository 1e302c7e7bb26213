package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.TEXTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.store.DatabaseVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class DatabaseVerifierTest {
    private final Sandbox box = new Sandbox();

    @TempDir
    Path home;

    /** Leaves a table with several blocks, a log file with two batches, and a checkpoint. */
    @BeforeEach
    void write() throws Exception {
        DurableStateMachine database = box.open(home.resolve("database"));
        box.command(tx -> IntStream.range(0, 60).forEach(i -> tx.put(TEXTS, "key" + i, "x".repeat(100))));
        database.close();
        database = box.open(home.resolve("database"));
        box.command(tx -> tx.put(TEXTS, "later", "y"));
        box.command(tx -> tx.put(TEXTS, "last", "z"));
        database.checkpoint(Files.createDirectory(home.resolve("checkpoint"))).write();
        database.close();
    }

    private static boolean verify(Path directory) throws IOException {
        return DatabaseVerifier.verify(directory, bytes -> {});
    }

    @ParameterizedTest
    @CsvSource({
        "database, .*[.]sst",
        "database, .*[.]log",
        "database, MANIFEST.*",
        "database, CURRENT",
        "checkpoint, .*[.]pairs"
    })
    void flippedBitIsFoundInEveryByteThatIsUsed(String folder, String names) throws IOException {
        Path directory = home.resolve(folder);
        Path file = Directories.files(
                        directory, it -> it.getFileName().toString().matches(names))
                .stream()
                .map(directory::resolve)
                .max(Comparator.comparingLong(it -> it.toFile().length()))
                .orElseThrow();
        byte[] sound = Files.readAllBytes(file);
        for (int at = 0; at < sound.length; at++) {
            boolean isPaddingOfFooter = names.endsWith("sst") && sound[at] == 0 && at >= sound.length - 48;
            if (!isPaddingOfFooter) {
                byte[] damaged = sound.clone();
                damaged[at] ^= (byte) (1 << (at % 7)); // The eighth only makes the last number of a footer longer.
                Files.write(file, damaged);
                assertThrows(DamagedStoreException.class, () -> verify(directory), "byte " + at);
            }
        }
        Files.write(file, sound);
        assertTrue(verify(directory));
    }

    @Test
    void missingTableIsNamed() throws IOException {
        Path directory = home.resolve("database");
        Path table = directory.resolve(
                Directories.files(directory, it -> it.toString().endsWith(".sst"))
                        .get(0));
        Files.delete(table);

        assertEquals(
                table,
                assertThrows(DamagedStoreException.class, () -> verify(directory))
                        .file());
    }

    @Test
    void databaseOfAnotherStateMachineIsNotExamined() throws IOException {
        Path rocks = Files.createDirectories(home.resolve("other/tables"));
        Files.writeString(rocks.resolve("CURRENT"), "MANIFEST-000005");
        Files.writeString(rocks.resolve("IDENTITY"), "");

        assertFalse(verify(rocks.getParent()));
    }
}
