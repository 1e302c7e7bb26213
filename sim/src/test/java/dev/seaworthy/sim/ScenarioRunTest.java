package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class ScenarioRunTest {
    private static final Path SCENARIOS =
            Path.of(System.getProperty("seaworthy.home"), "sim/src/test/resources/scenarios");

    @Tag("slow")
    @Test
    void theSameScenarioGivesTheSameRunWhetherOrNotItIsWatched() {
        SharedCampaign.traced().limit(Depth.of(7, 21)).forEach(watched -> {
            assertEquals(watched.result(), ScenarioRun.run(watched.scenario(), null));
            assertFalse(watched.events().isEmpty());
        });
    }

    @Tag("slow")
    @Test
    void anotherSeedGivesAnotherRunOfTheSameScenario() {
        Scenario scenario = ScenarioGenerator.generate(3, 0);
        RunResult run = ScenarioRun.run(scenario, null);
        RunResult other = ScenarioRun.run(withSeed(scenario, 4), null);
        assertNotEquals(run.hash(), other.hash());
    }

    @Test
    void scenarioGivesTheSameRunAfterAJsonRoundTrip() {
        Scenario scenario = ScenarioGenerator.generate(5, 0);
        Scenario read = ScenarioJson.read(ScenarioJson.write(scenario), "memory");
        assertEquals(ScenarioRun.run(scenario, null), ScenarioRun.run(read, null));
    }

    @Tag("slow")
    @Test
    void stormReachesTheCodeThatItTargets() {
        long elections = 0;
        long commits = 0;
        long operations = 0;
        long crashes = 0;
        List<RunResult> ofMembers = SharedCampaign.runs()
                .filter(run -> run.scenario().hosts() == null)
                .limit(60)
                .map(SharedCampaign.Run::result)
                .toList();
        for (RunResult run : ofMembers) {
            assertEquals(Optional.empty(), run.violation(), "seed " + run.seed());
            elections += run.elections();
            commits += run.commits();
            operations += run.operations();
            crashes += run.faults().get("crash");
        }
        assertTrue(elections > 75, "elections: " + elections);
        assertTrue(commits > 2_500, "commits: " + commits);
        assertTrue(operations > 5_000, "operations: " + operations);
        assertTrue(crashes > 50, "crashes: " + crashes);
    }

    /** Each of these scenarios once revealed a bug; see {@code found-bugs.md}. */
    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> scenariosThatFoundBugsStayClean() throws IOException {
        try (Stream<Path> files = Files.list(SCENARIOS)) {
            List<Path> all = files.sorted().toList();
            assertFalse(all.isEmpty());
            return all.stream()
                    .map(file -> dynamicTest(
                            file.getFileName().toString(),
                            () -> assertEquals(
                                    Optional.empty(),
                                    ScenarioRun.run(ScenarioJson.read(file), null)
                                            .violation())));
        }
    }

    private static Scenario withSeed(Scenario s, long seed) {
        return new Scenario(
                s.format(),
                seed,
                s.profile(),
                s.nodes(),
                s.voters(),
                s.limits(),
                s.replica(),
                s.network(),
                s.disk(),
                s.machines(),
                s.sessions(),
                s.workload(),
                s.actions(),
                s.faults(),
                s.healNanos(),
                null,
                null,
                null,
                null,
                null,
                null);
    }
}
