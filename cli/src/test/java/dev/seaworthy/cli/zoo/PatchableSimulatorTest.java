package dev.seaworthy.cli.zoo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.zoo.PatchableSimulator;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.ZooCorpus;
import dev.seaworthy.zoo.ZooFolder;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("e2e")
class PatchableSimulatorTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));
    private static final String QUORUM_BUG = "quorum-is-half";
    private static final String MEMBERSHIP_BUG = "second-change-while-pending";
    private static final String BUG_WITH_NEW_METHOD = "permissions-kept-over-snapshot";
    private static final String BUG_THAT_MOVES_LINES = "single-voter-never-leads";

    private final PatchableSimulator simulator = new PatchableSimulator();

    @Test
    void eachPatchReplacesThePreviousOneInTheSameSimulator() throws ZooPatchException {
        Runs first = with(QUORUM_BUG);
        assertShows(QUORUM_BUG, first);

        Runs second = with(MEMBERSHIP_BUG);
        assertSame(first, second);
        assertShows(MEMBERSHIP_BUG, second);
        assertEquals(Optional.empty(), second.run(scenarioOf(QUORUM_BUG), null));
    }

    @Test
    void aPatchThatAddsAMethodGetsANewSimulator() throws ZooPatchException {
        Runs reused = with(QUORUM_BUG);

        Runs fresh = with(BUG_WITH_NEW_METHOD);
        assertNotSame(reused, fresh);
        assertEquals(Optional.empty(), fresh.run(scenarioOf(QUORUM_BUG), null));
    }

    @Test
    void aPatchThatOnlyMovesTheLinesOfASyntheticClassKeepsTheSimulator() throws ZooPatchException {
        Runs reused = with(QUORUM_BUG);

        assertSame(reused, with(BUG_THAT_MOVES_LINES));
        assertShows(BUG_THAT_MOVES_LINES, reused);
    }

    private Runs with(String bug) throws ZooPatchException {
        return simulator.with(PatchedBuild.of(patchOf(bug), HOME));
    }

    private static void assertShows(String bug, Runs runs) {
        Scenario scenario = scenarioOf(bug);
        assertTrue(
                runs.run(scenario, null)
                        .filter(it -> it.isAs(scenario.expect()))
                        .isPresent(),
                bug);
    }

    private static ZooPatch patchOf(String bug) {
        return ZooOption.select(HOME.resolve(ZooFolder.PATCHES), List.of(bug)).get(0);
    }

    private static Scenario scenarioOf(String bug) {
        return ScenarioJson.read(ZooCorpus.of(HOME).fileOf(patchOf(bug)));
    }
}
