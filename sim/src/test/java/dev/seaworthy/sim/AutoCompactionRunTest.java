package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.scenario.ServerSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AutoCompactionRunTest {
    private static final int SEEDS_MAX = 3_000;

    private static boolean canCompactForQuota(ServerSpec server) {
        return server != null
                && server.compaction() != null
                && server.compaction().adaptsToQuota()
                && server.limits().storeBytesMax() < 10_000;
    }

    @Test
    void seedsCompactByRetentionAndForTheQuotaAndRetryAfterAFailure() {
        List<String> missing =
                new ArrayList<>(List.of("COMPACTION_BY_RETENTION", "COMPACTION_FOR_QUOTA", "AUTO_COMPACTION_FAILED"));
        for (long seed = 1; seed <= SEEDS_MAX && !missing.isEmpty(); seed++) {
            Scenario scenario = ScenarioGenerator.generate(seed, 0);
            if (canCompactForQuota(scenario.server())) {
                RunResult run = ScenarioRun.run(scenario, null);
                assertEquals(Optional.empty(), run.violation(), "seed " + seed);
                missing.removeIf(probe -> run.probes().get("ServerProbe." + probe) > 0);
            }
        }
        assertEquals(List.of(), missing);
    }
}
