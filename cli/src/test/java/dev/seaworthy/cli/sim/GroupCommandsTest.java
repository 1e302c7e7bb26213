package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GroupCommandsTest {
    private static JsonNode campaign(String jobs) {
        return Shell.run("sim", "--groups", "--seeds", "1..4", "--jobs", jobs, "--json")
                .expect(0)
                .json();
    }

    @Test
    void hashDoesNotDependOnTheNumberOfThreads() {
        JsonNode result = campaign("1");

        assertEquals(4, result.get("probes").get("HostProbe.LEADER_GOES_QUIET").asInt());
        assertEquals(result.get("hash"), campaign("2").get("hash"));
    }

    @Test
    void replayPrintsTheTimelineOfEveryGroup() {
        String out = Shell.run("replay", "--groups", "1", "--trace").expect(0).out();

        assertTrue(out.contains("g1     is LEADER") && out.contains("No violation."), out);
    }

    @Test
    void optionsOfTheOtherSimulationAreRefused() {
        assertTrue(Shell.run("sim", "--groups", "--nodes", "3").expect(2).err().contains("combined with --nodes"));
        assertTrue(Shell.run("sim", "--groups", "--out", "x").expect(2).err().contains("combined with --out"));
        assertTrue(Shell.run("replay", "--groups", "x.json").expect(2).err().contains("takes a seed"));
    }

    @Test
    @Tag("e2e")
    void bugThatTheZooFindsIsReplayedAndReduced() {
        String bug = "keys-of-removed-replica-kept";
        JsonNode found = Shell.run("zoo", "--only", bug, "--steer", "--shrink", "--json")
                .expect(0)
                .json();
        String seed = found.get("bugs").get(0).get("seed").asText();

        String out =
                Shell.run("replay", "--groups", seed, "--zoo", bug).expect(1).out();

        assertTrue(out.contains("keys of the removed") && out.contains(" steps:"), out);
    }
}
