package dev.seaworthy.server.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    @TempDir
    Path home;

    @Test
    void secondWriterIsRefusedAndLeavesTheFirstAlone() throws IOException {
        Path file = home.resolve("backup");
        AtomicFile.create(file, part -> {
            Files.writeString(part, "first");
            String refusal = assertThrows(FileAlreadyExistsException.class, () -> AtomicFile.create(file, _ -> false))
                    .getMessage();
            assertTrue(refusal.startsWith("another command is writing"), refusal);
            return true;
        });
        assertEquals("first", Files.readString(file));
        assertEquals(List.of("backup"), List.of(home.toFile().list()));
    }
}
