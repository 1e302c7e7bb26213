package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class GroupCommandsTest {
    private static JsonNode campaign(String jobs) {
        return Shell.run("sim", "--groups", "--seeds", "1..4", "--jobs", jobs, "--json")
                .expect(0)
                .json();
    }

    @Tag("slow")
    @Test
    void hashDoesNotDependOnTheNumberOfThreads() {
        JsonNode result = campaign("1");

        assertEquals(4, result.get("probes").get("HostProbe.LEADER_GOES_QUIET").asInt());
        assertEquals(result.get("hash"), campaign("2").get("hash"));
    }

    @Test
    void defaultMixtureHasHosts() {
        assertTrue(Shell.run("scenario", "19").expect(0).json().has("hosts"));
    }

    @Tag("slow")
    @Test
    void replayPrintsTheTimelineOfEveryGroup() {
        String out = Shell.run("replay", "--groups", "1", "--trace").expect(0).out();

        assertTrue(out.contains("g1: is LEADER") && out.contains("No violation."), out);
    }

    @Test
    void optionsOfTheOtherSimulationAreRefused() {
        assertTrue(Shell.run("sim", "--groups", "--nodes", "3").expect(2).err().contains("combined with --nodes"));
        assertTrue(Shell.run("sim", "--groups", "--storage", "leveldb")
                .expect(2)
                .err()
                .contains("combined with --storage"));
        assertTrue(Shell.run("replay", "--groups", "x.json").expect(2).err().contains("applies only to seeds"));
    }

    @Test
    @Tag("e2e")
    void bugThatTheZooFindsIsShrunkSavedReplayedAndDrawn(@TempDir Path home) throws IOException {
        String bug = "keys-of-removed-replica-kept";
        JsonNode found = Shell.run("zoo", "--only", bug, "--steer", "--shrink", "--json")
                .expect(0)
                .json();
        String seed = found.get("bugs").get(0).get("seed").asText();

        String saved = home.resolve("small.json").toString();
        Path page = home.resolve("small.html");
        Shell.run("shrink", "--groups", seed, "--zoo", bug, "--out", saved, "--html", page.toString())
                .expect(0);

        for (String file : List.of(saved, page.toString())) {
            String out = Shell.run("replay", file, "--zoo", bug).expect(1).out();
            assertTrue(out.contains("keys of the removed"), out);
        }
        assertTrue(ScenarioJson.read(Path.of(saved)).operationCount() <= 4);
        assertTrue(Files.readString(page).contains("of all groups, only"));
    }
}
