package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.durable.DurableProbe;
import dev.seaworthy.sim.scenario.Hazards;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DurableStoreRunTest {
    private static final Portfolio DURABLE = new Portfolio(0, Profile.DURABLE, Hazards.ALL);

    /** A checkpoint is replaced during its transfer in only about one of 200 seeds. */
    private static final long REPLACES_A_CHECKPOINT = 269;

    /** A receiver stalls in few seeds. */
    private static final long STALLS_A_RECEIVER = 29;
    /** An installation waits for queries in few seeds. */
    private static final long INSTALL_WAITS = 102;

    /** A query expires in about one of 250 seeds. */
    private static final long EXPIRES_A_QUERY = 64;

    @Test
    void seedsAreCleanAndHitEveryProbe() {
        EnumSet<DurableProbe> missed = EnumSet.allOf(DurableProbe.class);
        for (long seed : LongStream.concat(
                        LongStream.rangeClosed(1, 20),
                        LongStream.of(REPLACES_A_CHECKPOINT, STALLS_A_RECEIVER, INSTALL_WAITS, EXPIRES_A_QUERY))
                .toArray()) {
            RunResult result = ScenarioRun.run(ScenarioGenerator.generate(seed, DURABLE), null);

            assertEquals(Optional.empty(), result.violation(), "seed " + seed);
            missed.removeIf(probe -> result.probes().get("DurableProbe." + probe) > 0);
        }
        assertEquals(List.of(), List.copyOf(missed));
    }

    @Test
    void savedScenarioGivesTheSameRun() {
        Scenario scenario = ScenarioGenerator.generate(2, DURABLE);

        assertEquals(
                ScenarioRun.run(scenario, null),
                ScenarioRun.run(ScenarioJson.read(ScenarioJson.write(scenario), "memory"), (atNanos, event) -> {}));
    }
}
