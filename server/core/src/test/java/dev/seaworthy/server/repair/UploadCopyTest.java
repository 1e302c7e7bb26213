package dev.seaworthy.server.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.storage.thread.SpaceBudget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadCopyTest {
    @Test
    void copyThatIsNoValidBackupDoesNotReplaceTheKeptOne(@TempDir Path folder) throws IOException {
        Path kept = Files.writeString(folder.resolve("kept"), "earlier");
        InputStream damaged = new ByteArrayInputStream(new byte[100]);
        try (UploadCopy upload = new UploadCopy(damaged, folder.resolve("part"), SpaceBudget.unlimited())) {
            assertEquals(100, upload.readAllBytes().length);

            assertThrows(IOException.class, () -> upload.keepAs(kept));
        }
        assertEquals("earlier", Files.readString(kept));
    }
}
