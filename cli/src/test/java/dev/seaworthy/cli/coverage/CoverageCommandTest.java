package dev.seaworthy.cli.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class CoverageCommandTest {
    /** In per cent, less than a point below what the seeds reach. Raise them when the simulator reaches more. */
    private static final Map<String, Double> FLOORS =
            Map.of("engine", 86.5, "kv", 90.5, "server", 94.5, "retry", 93.5, "storage", 47.5);

    @Test
    void coverageOfTheDefaultSeedsDoesNotFall(@TempDir Path scratch) throws Exception {
        JsonNode modules = Shell.runCampaign(scratch, "sim", "coverage", "--json")
                .expect(0)
                .json()
                .get("modules");
        System.out.println("branch coverage: " + modules);
        List<String> fallen = FLOORS.keySet().stream()
                .filter(name -> percent(modules.get(name)) < FLOORS.get(name))
                .map(name -> name + " is at " + percent(modules.get(name)) + " %, below " + FLOORS.get(name))
                .toList();
        assertEquals(List.of(), fallen, "./seaworthy sim coverage --missed MODULE lists the lines");
    }

    private static double percent(JsonNode module) {
        return 100 * module.get("executed").asDouble() / module.get("branches").asDouble();
    }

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
