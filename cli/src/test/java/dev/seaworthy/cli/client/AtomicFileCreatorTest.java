package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.common.AtomicFileCreator;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileCreatorTest {
    @TempDir
    Path home;

    @Test
    void secondWriterIsRefusedAndLeavesTheFirstAlone() throws IOException {
        Path file = home.resolve("backup");
        AtomicFileCreator.create(file, part -> {
            assertDoesNotThrow(() -> Files.writeString(part, "first"));
            String refusal = assertThrows(
                            BadInputException.class, () -> AtomicFileCreator.create(file, same -> ExitCode.FOUND))
                    .getMessage();
            assertTrue(refusal.startsWith("another command is writing"), refusal);
            return ExitCode.CLEAN;
        });
        assertEquals("first", Files.readString(file));
        assertEquals(List.of("backup"), List.of(home.toFile().list()));
    }
}
