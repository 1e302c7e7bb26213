package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.shrink.CandidateSearch;
import dev.seaworthy.sim.shrink.ShrinkProgress;
import dev.seaworthy.sim.shrink.ShrinkResult;
import dev.seaworthy.sim.shrink.Shrinker;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.PatchedRunner;
import dev.seaworthy.zoo.ZooPatch;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Tag("release")
class ShrinkCommandTest {
    private static final PlantedSimulator PLANTED = new PlantedSimulator();
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));

    @TempDir
    private Path folder;

    /** The canary: were this not to fail, the corpus would prove nothing. */
    @Test
    void aScenarioOfTheCorpusFailsWithItsBugAndShrinksNoFurtherOnAnyNumberOfThreads() throws Exception {
        String name = "032-wiped-node-votes-under-its-old-name";
        Runs broken = new PatchedRunner(
                PatchedBuild.of(ZooPatch.read(HOME.resolve("testing/zoo/patches/" + name + ".patch")), HOME));
        Scenario scenario = ScenarioJson.read(HOME.resolve("sim/src/test/resources/corpus/" + name + ".json"));
        Violation violation = broken.run(scenario, null).orElseThrow();
        assertTrue(violation.isAs(scenario.expect()), violation::toString);

        Scenario noisy = LongStream.rangeClosed(1, 200)
                .mapToObj(seed -> ScenarioGenerator.generate(seed, 0).expecting(scenario.expect()))
                .filter(it -> it.server() == null)
                .filter(it -> broken.run(it, null)
                        .filter(found -> found.isAs(scenario.expect()))
                        .isPresent())
                .findFirst()
                .orElseThrow();
        ShrinkResult alone = shrink(broken, CandidateSearch.IN_TURN, noisy);
        try (ParallelCandidateSearch four = new ParallelCandidateSearch(4)) {
            assertEquals(alone, shrink(broken, four, noisy));
        }
        assertEquals(violation.signature(), alone.violation().signature());
        assertTrue(alone.scenario().faults().size() <= 6 && alone.operations() <= 8, alone::toString);
    }

    private static ShrinkResult shrink(Runs runs, CandidateSearch probe, Scenario scenario) {
        return new Shrinker(runs, probe, ShrinkProgress.NONE, Shrinker.TRIES_MAX)
                .shrink(scenario)
                .orElseThrow();
    }

    @Test
    void shrunkScenarioIsWrittenAndReported() {
        Path file = folder.resolve("small.json");
        Shell.Outcome outcome =
                Shell.run(PLANTED, "shrink", "3", "-o", file.toString()).expect(0);
        assertEquals("", outcome.out());
        assertTrue(
                outcome.err().contains("shrunk to 0 faults, 0 actions, 0 operations, 1 node; it was"), outcome.err());
        assertTrue(outcome.err().contains("ElectionSafety was violated: " + PlantedSimulator.STORY), outcome.err());
        Scenario small = ScenarioJson.read(file);
        assertEquals(1, small.nodes());
        assertEquals("ElectionSafety", small.expect().property());
        Shell.run(PLANTED, "replay", file.toString()).expect(1);
    }

    @Test
    void withoutAFileStandardOutputIsTheScenario() {
        Shell.Outcome outcome = Shell.run(PLANTED, "shrink", "3").expect(0);
        assertEquals(1, ScenarioJson.read(outcome.out(), "out").nodes());
    }

    @Test
    void scenarioThatDoesNotFailExitsWithOne() {
        Shell.Outcome outcome = Shell.run(PLANTED, "shrink", "4").expect(1);
        assertEquals("", outcome.out());
        assertTrue(outcome.err().contains("seed 4 does not fail"), outcome.err());
    }

    @Test
    void badUsageExitsWithTwo() {
        assertTrue(Shell.run(PLANTED, "shrink", "nothing").expect(2).err().contains("neither a seed nor a file"));
        assertTrue(
                Shell.run(PLANTED, "shrink", "3", "--jobs", "0").expect(2).err().contains("at least 1"));
        assertTrue(Shell.run(PLANTED, "shrink", "3", "--zoo", "nothing")
                .expect(2)
                .err()
                .contains("no bug 'nothing'"));
    }

    @Test
    void threadsFindTheSmallestNumberWithoutProbingFarAboveIt() {
        try (ParallelCandidateSearch probe = new ParallelCandidateSearch(4)) {
            for (int wanted = 0; wanted < 40; wanted += 13) {
                int smallest = wanted;
                AtomicInteger highest = new AtomicInteger();
                assertEquals(smallest, probe.first(1_000_000, number -> {
                    highest.accumulateAndGet(number, Math::max);
                    return number >= smallest;
                }));
                assertTrue(highest.get() < smallest + 4, () -> smallest + " asked up to " + highest);
            }
            assertEquals(-1, probe.first(10, number -> false));
            assertEquals(-1, probe.first(0, number -> true));
        }
    }
}
