package dev.seaworthy.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.SimulationResult;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("release")
class RocksScoresTest {
    @Test
    void recipeKeepsTheContractOfADatabase() {
        SimulationResult result = Simulation.ofDurable(
                        RocksScores::new,
                        it -> Arrays.toString(it.query(ScoreTable.bytes("ann")))
                                + Arrays.toString(it.query(ScoreTable.bytes("bob"))))
                .workload(Scores::next)
                .model(Models.counter())
                .withoutScratchChecks()
                .seeds(1, 5)
                .run();
        assertTrue(result.isClean(), result::toString);
        assertEquals(List.of("onTimer"), result.callbacksNeverRun());
    }
}
