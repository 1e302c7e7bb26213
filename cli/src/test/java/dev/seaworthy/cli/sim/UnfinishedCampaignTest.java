package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("campaigns that have not run all their seeds")
class UnfinishedCampaignTest {
    private static final PlantedSimulator PLANTED = new PlantedSimulator();

    @TempDir
    private Path folder;

    @Test
    void timeLimitBeforeTheLastSeedIsUnknown() throws IOException {
        String out = sim("--seeds 10..99 --time 2s", "--out", folder.toString())
                .expect(ExitCode.UNKNOWN)
                .out();

        JsonNode summary = Json.parse(Files.readString(folder.resolve("summary.json")));
        String missing =
                "the time was up before seeds " + (10 + summary.get("seeds").asLong()) + "..99";
        assertEquals(missing, summary.at("/missing/0").asText());
        assertTrue(out.contains("Not complete:") && out.contains(missing), out);
    }

    @Test
    void timeLimitBeforeTheLastSeedOfGroupsIsUnknown() {
        JsonNode json = sim("--groups --seeds 1..99 --time 1ms --json")
                .expect(ExitCode.UNKNOWN)
                .json();

        assertEquals("the time was up before seeds 1..99", json.at("/missing/0").asText());
    }

    @Test
    void timeLimitBeforeTheFirstSeedIsUnknown() {
        String out = sim("--seeds 10 --time 1ms").expect(ExitCode.UNKNOWN).out();

        assertTrue(out.contains("the time was up before the first seed"), out);
        assertFalse(out.contains("No violation") || out.contains("10..9"), out);
    }

    @Test
    void rangeOfOneSeedEndsBeforeItsTimeLimit() {
        JsonNode json =
                sim("--seeds 10..10 --time 5s --json").expect(ExitCode.CLEAN).json();

        assertEquals(1, json.path("seeds").asLong(), json::toString);
    }

    @Test
    void timeLimitThatIsNotReachedIsClean() {
        JsonNode json =
                sim("--seeds 10..12 --time 1h --json").expect(ExitCode.CLEAN).json();

        assertEquals("[]", String.valueOf(json.get("missing")));
    }

    @Test
    void violationOutranksMissingSeeds() {
        sim("--seeds 1..99 --time 2s --violation-exit-code 10").expect(10);
        sim("--seeds 1..99 --time 1s --shard 1/2 --chunk 7", "--out", folder.toString())
                .expect(ExitCode.FOUND);
    }

    @Test
    void shardIsUnknownUntilItsLastChunk() {
        String shard = "--seeds 10..99 --shard 1/3 --chunk 7";

        String out = sim(shard + " --time 1s", "--out", folder.toString())
                .expect(ExitCode.UNKNOWN)
                .out();

        assertTrue(out.contains("the time was up with 4 chunks left; the same command continues"), out);
        sim(shard, "--out", folder.toString()).expect(ExitCode.CLEAN);
    }

    @Test
    void shardWithoutALastSeedEndsCleanlyWithItsTime() {
        sim("--seeds 10 --shard 1/3 --chunk 7 --time 1s", "--out", folder.toString())
                .expect(ExitCode.CLEAN);
    }

    @Test
    void mergeReportsAFolderWithoutResults() throws IOException {
        Path done = folder.resolve("done");
        sim("--seeds 10..12 --shard 1/1", "--out", done.toString()).expect(ExitCode.CLEAN);
        Path begun = Files.createDirectory(folder.resolve("begun"));
        String[] merge = {"sim", "merge", done.toString(), begun.toString()};

        String out = Shell.run(PLANTED, merge).expect(ExitCode.UNKNOWN).out();
        assertTrue(out.contains("the folder " + begun + " has no results"), out);

        Files.writeString(begun.resolve("shard-1-of-1.jsonl"), "{\"format\"");
        Shell.run(PLANTED, merge).expect(ExitCode.UNKNOWN);
    }

    /** Runs {@code sim} on one thread, with a clock that advances by 100 ms whenever it is read. */
    private static Shell.Outcome sim(String options, String... more) {
        List<String> arguments = new ArrayList<>(List.of(("sim --jobs 1 " + options).split(" ")));
        arguments.addAll(List.of(more));
        AtomicLong time = new AtomicLong();
        return Shell.run(
                Shell.surroundings(PLANTED, () -> time.getAndAdd(100_000_000)), arguments.toArray(String[]::new));
    }
}
