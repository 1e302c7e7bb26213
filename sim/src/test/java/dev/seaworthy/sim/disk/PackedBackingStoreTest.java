package dev.seaworthy.sim.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PackedBackingStoreTest {
    @Test
    void aSeedIsTheSameRunOnPacks() {
        for (long seed = 4; seed <= Depth.of(12, 48); seed += 4) {
            Scenario scenario = new RaftSimulator().scenario(seed, 0);
            assertEquals(
                    ScenarioRun.runOn(BackingStoreFactory.NONE, scenario, null),
                    ScenarioRun.runOn(BackingStoreFactory.packed(seed), scenario, null));
        }
    }
}
