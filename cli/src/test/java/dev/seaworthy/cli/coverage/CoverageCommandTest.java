package dev.seaworthy.cli.coverage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("e2e")
class CoverageCommandTest {

    @Test
    void missedLinesAreThoseOfTheNamedModule() {
        List<String> lines = Shell.run("sim", "coverage", "--seeds", "1", "--missed", "retry")
                .expect(0)
                .out()
                .lines()
                .toList();
        List<String> missed = lines.subList(0, lines.indexOf("module   branches   executed"));
        assertFalse(missed.isEmpty());
        for (String line : missed) {
            Path file = Path.of(System.getProperty("seaworthy.home"), line.substring(0, line.indexOf(':')));
            assertTrue(line.startsWith("client/core/") && Files.isRegularFile(file), line);
        }
    }

    @Test
    void unknownModuleIsRejectedWithTheKnownOnes() {
        String error =
                Shell.run("sim", "coverage", "--missed", "raft").expect(2).err();
        assertTrue(error.contains("'raft' is not one of engine, kv,"), error);
    }
}
