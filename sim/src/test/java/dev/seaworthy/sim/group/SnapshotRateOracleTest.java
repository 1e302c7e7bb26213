package dev.seaworthy.sim.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.world.World;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotRateOracleTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void chunksMayLeaveTogetherOnlyAfterFailedReadsHaveHeldThemBack(boolean readsFail) {
        Scenario scenario = ScenarioGenerator.generate(1, Portfolio.GROUPS);
        World world = new World(scenario, null);
        SnapshotRateOracle oracle = new SnapshotRateOracle(new HostCluster(world, new StoreSubject()), 1);
        long heldNanos = 20 * scenario.hosts().pollNanos();
        for (int i = 0; readsFail && i < 20; i++) {
            oracle.onReadFailed();
        }
        world.after(heldNanos, () -> {
            oracle.onSent((int) (scenario.hosts().snapshotBytesPerSecond() * heldNanos / 1_000_000_000));
            oracle.onSent(1);
        });

        while (world.now() < heldNanos) {
            world.step();
        }

        assertEquals(readsFail, world.violation() == null);
    }
}
