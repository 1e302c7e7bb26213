package dev.seaworthy.cli.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.campaign.ResultStore;
import dev.seaworthy.campaign.TaskResult;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.shard.ShardNumber;
import dev.seaworthy.cli.sim.PlantedSimulator;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("e2e")
class CampaignCommandTest {
    private static final Simulator PLANTED = new PlantedSimulator();

    @TempDir
    private Path folder;

    @Test
    void chunksOfAnySizeGiveTheSameResultAsSim() {
        JsonNode alone = Shell.run(PLANTED, "sim", "--seeds", "2..30", "--nodes", "3", "--json")
                .expect(1)
                .json();

        for (int chunk : new int[] {1, 7, 100}) {
            JsonNode together = run(PLANTED, "--seeds 2..30 --nodes 3 --json --chunk " + chunk)
                    .expect(1)
                    .json();

            alone.properties().forEach(field -> assertEquals(field.getValue(), together.get(field.getKey())));
        }
    }

    @Test
    void violationsAreReportedAsTheyOccurAndShrunk() {
        Shell.Outcome outcome = run(PLANTED, "--seeds 1..6 --chunk 2").expect(1);

        Path shrunk = folder.resolve("seed-3-shrunk.json");
        assertTrue(outcome.err().contains("replay: ./seaworthy replay 3"), outcome.err());
        assertTrue(outcome.out().contains("./seaworthy replay " + shrunk), outcome.out());
        assertEquals(List.of(), ScenarioJson.read(shrunk).faults());
        assertTrue(
                Shell.run(PLANTED, "replay", shrunk.toString()).expect(1).out().contains("Still fails"));
    }

    @Test
    void onlyTasksWithoutACompleteResultRunAgain() throws IOException {
        JsonNode whole =
                run(PLANTED, "--seeds 11..40 --chunk 10 --json").expect(0).json();
        Path journal = folder.resolve("campaign.jsonl");
        String text = Files.readString(journal);
        Files.writeString(journal, text.substring(0, text.length() - 20));

        assertEquals(
                whole,
                run(PLANTED, "--seeds 11..40 --chunk 10 --json").expect(0).json());
        assertEquals(text, Files.readString(journal));

        assertEquals(
                40,
                run(PLANTED, "--seeds 11..50 --chunk 10 --json")
                        .json()
                        .get("seeds")
                        .asInt());
        assertEquals(1 + 4, Files.readAllLines(journal).size());
    }

    @Test
    void resultsOfOtherCodeOrWithDamageAreRefusedAndLeftAlone() throws IOException {
        run(PLANTED, "--seeds 11..12 --chunk 1").expect(0);
        Path journal = folder.resolve("campaign.jsonl");
        String text = Files.readString(journal);

        for (Map.Entry<String, String> spoilt : Map.of(
                        "other code", text.replaceFirst("\\w{32}", "older"),
                        "line 2 is damaged", text.replaceFirst("task", "tusk"))
                .entrySet()) {
            Files.writeString(journal, spoilt.getValue());
            String said = run(PLANTED, "--seeds 11..12 --chunk 1").expect(2).err();

            assertTrue(said.contains(spoilt.getKey()), said);
            assertEquals(spoilt.getValue(), Files.readString(journal));
        }
    }

    @Test
    void taskThatFailedOrRanOutOfMemoryIsNotASuccessAndIsRetried() throws Exception {
        List<TaskResult> both = List.of(
                new Worker(Shell.surroundings(PLANTED, () -> 0)).run("zoo --only nonsense"),
                new TaskResult("explore --crashes=9", ExitCode.UNKNOWN, Json.parse("{}")));
        for (TaskResult result : both) {
            try (ResultStore results = new ResultStore(folder, "code")) {
                results.add(result);
            }
            try (ResultStore results = new ResultStore(folder, "code")) {
                assertEquals(List.of(result.task()), results.open(List.of(result.task())));
            }
            CampaignReport report = new CampaignReport(List.of(result), folder);
            assertEquals(ExitCode.UNKNOWN, report.exitCode());
            assertEquals(result.task(), report.toJson().at("/missing/0").asText());
        }
    }

    @Test
    void steeredSeedsGiveDifferentButReproducibleRuns() throws IOException {
        Simulator real = new RaftSimulator();
        JsonNode steered = run(real, "--seeds 1..12 --steer --json").expect(0).json();
        Files.delete(folder.resolve("campaign.jsonl"));

        assertEquals(steered, run(real, "--seeds 1..12 --steer --json").json());
        assertNotEquals(
                steered.get("hash"), run(real, "--seeds 1..12 --json").json().get("hash"));
    }

    @Test
    void aBugThatIsMissedIsNamed() {
        String out = run(PLANTED, "--bugs vote-not-persisted,unknown-join-keeps-its-entry --hunt-seeds 2")
                .expect(1)
                .out();

        assertTrue(out.contains("1 of 2 bugs found.") && out.contains("Not found: unknown-join-keeps-its-entry"), out);
    }

    @Test
    void thePartsOfASampleHoldEachMutantOnce() {
        List<Integer> all = IntStream.range(0, 10).boxed().toList();
        for (int shards : new int[] {1, 3, 12}) {
            assertEquals(
                    all,
                    IntStream.rangeClosed(1, shards)
                            .boxed()
                            .flatMap(shard -> new ShardNumber(shard, shards).partOf(all).stream())
                            .toList());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --json                             | say what to run
            --seeds 1..9 --chunk 0             | --chunk must be at least 1:
            --seeds 1..1000000000              | --chunk must be at least 10000:
            --seeds 1..9 --steer --nodes 3     | --steer chooses
            --seeds 1..9 --recipe swarm        | is not a recipe
            --seeds 1..9 --recipe swarm,3,luck | there is no template 'luck'
            --bugs all --steer                 | apply only to --seeds
            --bugs nonsense                    | there is no bug 'nonsense'
            --mutants -1                       | --mutants must be 1 to
            --bounds elections=99              | --bounds elections=99:
            --bounds time=1s                   | lists the bounds
            --seeds 1..9 --conf a=b            | add --master
            --seeds 1..9 --master x --heap 3   | --heap takes a size
            """)
    void invalidOptionsAreRefusedBeforeAnythingIsWritten(String arguments, String expected) {
        String said = run(PLANTED, arguments).expect(2).err();

        assertTrue(said.contains(expected), said);
        assertFalse(Files.exists(folder.resolve("campaign.jsonl")));
    }

    private Shell.Outcome run(Simulator simulator, String arguments) {
        return Shell.run(
                simulator,
                Stream.concat(Stream.of("campaign", "--out", folder.toString()), Stream.of(arguments.split(" ")))
                        .toArray(String[]::new));
    }
}
