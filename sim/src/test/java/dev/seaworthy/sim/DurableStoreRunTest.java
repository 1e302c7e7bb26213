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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DurableStoreRunTest {
    private static final Portfolio DURABLE = new Portfolio(0, Profile.DURABLE, Hazards.ALL);

    private static final int SEEDS_MIN = 20;

    /** The rarest probes are hit by about one of 250 seeds, and which seeds those are changes with the code. */
    private static final int SEEDS_MAX = 2_000;

    @Test
    void seedsAreCleanAndHitEveryProbe() {
        EnumSet<DurableProbe> missed = EnumSet.allOf(DurableProbe.class);
        for (long seed = 1; seed <= (missed.isEmpty() ? SEEDS_MIN : SEEDS_MAX); seed++) {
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
