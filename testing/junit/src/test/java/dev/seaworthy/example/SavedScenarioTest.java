package dev.seaworthy.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.testing.Failure;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A scenario that release 0.1.0 has saved for the bug of {@link ScoreTable} still catches it. */
@Tag("slow")
class SavedScenarioTest {
    @Test
    void itFailsAsThenUntilTheBugIsMended() {
        Scenario saved = ScenarioJson.read(Path.of(
                System.getProperty("seaworthy.home"),
                "testing/junit/src/test/resources/released/0.1.0/ScoreTable.json"));
        Failure failure =
                Scores.simulation(ScoreTable::new).replay(saved).orElseThrow(() -> new AssertionError("no failure"));
        assertTrue(failure.violation().isAs(saved.expect()), failure::toString);
        assertEquals(Optional.empty(), Scores.simulation(MendedScoreTable::new).replay(saved));
    }
}
