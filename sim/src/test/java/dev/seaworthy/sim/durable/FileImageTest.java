package dev.seaworthy.sim.durable;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileImageTest {
    /** The thread works like a compaction of LevelDB: it writes a table, and then names it in the manifest. */
    @Tag("slow")
    @Test
    void imageDuringACompactionHasTheTableThatItsManifestNames(@TempDir Path work) throws Exception {
        Path database = Files.createDirectory(work.resolve("database"));
        Path copy = work.resolve("copy");
        // It is read first, which gives the thread time between the listing and the manifest.
        Files.write(database.resolve("large"), new byte[1 << 20]);
        Files.writeString(database.resolve("manifest"), "large");
        try (var background = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < 200; round++) {
                String table = "table" + round;
                Future<Path> compaction = background.submit(() -> {
                    Files.createFile(database.resolve(table));
                    Path next = Files.writeString(work.resolve("next"), table);
                    return Files.move(next, database.resolve("manifest"), StandardCopyOption.ATOMIC_MOVE);
                });

                FileImage.read(database).writeTo(copy);

                String named = Files.readString(copy.resolve("manifest"));
                assertTrue(Files.exists(copy.resolve(named)), named + " is missing");
                compaction.get();
            }
        }
    }
}
