package dev.seaworthy.zoo;

import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Varies a recording that no longer shows its bug. The bug is usually close to it, and such a small scenario runs much
 * faster than that of a new seed. Stateless.
 */
final class ScenarioVariants {
    private static final int HEAL_TIMEOUTS_MAX = 20;

    private ScenarioVariants() {}

    /** The recording with other random draws, and often with restarts, a later heal, or the whole workload. */
    static Scenario of(Scenario recorded, long nth) {
        SplittableRandom random = new SplittableRandom(nth);
        long timeout = recorded.limits().electionTimeoutMaxNanos();
        long heal = recorded.healNanos() + (random.nextBoolean() ? 0 : random.nextLong(HEAL_TIMEOUTS_MAX * timeout));
        List<Fault> faults = new ArrayList<>(recorded.faults());
        int id = faults.stream().mapToInt(Fault::id).max().orElse(0);
        for (int node = 1; node <= recorded.nodes(); node++) {
            if (random.nextInt(3) == 0) {
                long at = random.nextBoolean() ? heal - 1 : random.nextLong(heal);
                faults.add(new Fault(++id, FaultKind.KILL, null, node, at, null, 1 + random.nextLong(timeout)));
            }
        }
        return new RecordDraft<>(recorded)
                .set("seed", recorded.seed() + nth)
                .set("healNanos", heal)
                .set("faults", faults)
                .set("operations", random.nextInt(3) == 0 ? null : recorded.operations())
                .build();
    }
}
