package dev.seaworthy.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("release")
class ShardedScoresTest {
    @Test
    void everyShardKeepsItsScores() {
        SimulationResult result = GroupSimulation.of(MendedScoreTable::new)
                .workload(Scores::next)
                .model(Models.counter())
                .seeds(1, 20)
                .run();
        assertTrue(result.isClean(), result::toString);
    }
}
