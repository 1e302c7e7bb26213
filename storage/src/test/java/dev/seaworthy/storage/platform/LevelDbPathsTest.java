package dev.seaworthy.storage.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelDbPathsTest {
    @TempDir
    Path root;

    @Test
    void nameOfTheUserIsAvoidedByARelativePathOrRefused() throws IOException {
        assumeTrue(
                Charset.forName(System.getProperty("sun.jnu.encoding"))
                        .newEncoder()
                        .canEncode('é'),
                "paths are ASCII in this locale");
        Path log = root.resolve("José/Temp/log");

        assertEquals(Path.of("../Temp/log").toString(), LevelDbPaths.forWindows(log, root.resolve("José/project")));
        assertThrows(IOException.class, () -> LevelDbPaths.forWindows(log, root));
    }

    @Test
    void pathThatLevelDbWouldTruncateIsRefused() {
        assertThrows(IOException.class, () -> LevelDbPaths.forWindows(root.resolve("a".repeat(240)), root));
    }
}
