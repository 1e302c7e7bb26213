package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.campaign.shard.ChunkResult;
import dev.seaworthy.campaign.shard.ShardLines;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the sweeps need syncs of directories")
@Tag("release")
class SweepCommandsTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));

    @TempDir
    private Path folder;

    @Test
    void timedSimShardsAndCampaignsRunTheSameSweepsAndKeepTheHashOfTheirSeeds() {
        JsonNode plain = json("sim --seeds 49..50");
        JsonNode alone = json("sim --sweeps --seeds 1");
        json("sim --seeds 49..50 --shard 1/1", "--out", folder.resolve("shard").toString());

        assertTrue(plain.get("sweeps").isEmpty());
        assertTrue(alone.at("/sweeps/member-life").asInt() > 1, alone::toString);
        for (JsonNode both : List.of(
                json("sim --seeds 49..50 --time 1h"),
                json("sim merge", folder.resolve("shard").toString()),
                json("campaign --seeds 49..50", "--out", folder.toString()))) {
            assertEquals(alone.get("sweeps"), both.get("sweeps"));
            assertEquals(plain.get("hash"), both.get("hash"));
            assertEquals(plain.get("seeds"), both.get("seeds"));
        }
        assertTrue(json("sim --seeds 49..50 --time 1h --profile calm")
                .get("sweeps")
                .isEmpty());
    }

    @Test
    void failureNamesItsStepAndTheCommandThatRepeatsIt() throws IOException {
        String step = Files.readAllLines(
                        HOME.resolve("sim/src/test/resources/corpus/540-migrated-log-not-verified.sweep"))
                .get(0);

        JsonNode failure = Shell.run("replay", step, "--zoo", "540", "--json")
                .expect(1)
                .json()
                .at("/violations/0");
        String command = failure.get("replay").asText();
        String again = Shell.run((command.replace("./seaworthy ", "") + " --trace").split(" "))
                .expect(1)
                .out();

        assertEquals(step, failure.get("step").asText());
        assertEquals("migration", failure.get("sweep").asText());
        assertTrue(again.contains("VIOLATION Sweep in step " + step) && again.contains(command), again);
        assertTrue(again.contains(failure.get("story").asText()) && again.contains("Suppressed: "), again);
        assertTrue(Shell.run("replay", step).expect(0).out().contains("No violation."));
    }

    @Test
    void failuresOfASweepAndOfAScenarioWithTheSameSeedBothSurviveAShardFile() {
        SweepStep step = SweepStep.parse("member-life:3:power-failure:9").orElseThrow();
        Violation failed = Sweeps.violationOf(step, new AssertionError("lost"));
        CampaignResult both = CampaignResult.sum(List.of(
                CampaignResult.ofChecks(
                        Sweeps.resultOf(step, new ScenarioVerdict(failed.violated(), 0, new TreeMap<>()))),
                CampaignResult.ofCrash(3, new IllegalStateException(), 0)));

        CampaignResult read =
                ShardLines.chunk(ShardLines.of(new ChunkResult(3, 3, both))).result();

        assertFalse(read.isClean());
        assertEquals(
                List.of("seed 3", step.replayCommand()),
                CampaignJson.of(read, seed -> "seed " + seed).findValuesAsText("replay"));
    }

    /** Each once failed: the first six for bugs of the product, the others as false alarms. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "migration:119:power-failure:285",
                "host-repair:5:wrong-write:7",
                "member-repair:1240163:no-descriptor:677",
                "joint-repair:1266002:io-error:1821",
                "table-repair:1266037:kill:561",
                "member-repair:32000767",
                "group-restore:57:wrong-write:0",
                "group-restore:1264025:wrong-write:0",
                "member-life:1300114:power-failure:365",
                "member-repair:33501059",
                "member-repair:33504497",
                "joint-repair:33502560",
                "joint-repair:1340200:no-descriptor:357",
                "host-repair:36002519",
                "member-repair:1503",
                "member-repair:3129",
                "host-repair:29500834",
                "host-repair:76:no-space:123"
            })
    void stepPasses(String step) {
        Shell.run("replay", step).expect(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sim --sweeps --groups",
                "sim --sweeps --shard 1/2",
                "replay migration:1 --nodes 3",
                "replay migration:1 --break-at 1",
                "replay migration:1:flood:2",
                "replay all:1:kill:2",
                "replay all:9999999999999999999"
            })
    void invalidOptionsAreRefused(String arguments) {
        Shell.run(arguments.split(" ")).expect(2);
    }

    private static JsonNode json(String arguments, String... more) {
        return Shell.run(Stream.concat(Stream.of((arguments + " --json").split(" ")), Stream.of(more))
                        .toArray(String[]::new))
                .expect(0)
                .json();
    }
}
