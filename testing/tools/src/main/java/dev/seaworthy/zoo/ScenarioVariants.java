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

    /** The recording with other delays. Some variants also have restarts, a later heal, or other operations. */
    static Scenario of(Scenario recorded, long nth) {
        SplittableRandom random = new SplittableRandom(nth);
        long timeout = recorded.limits().electionTimeoutMaxNanos();
        long heal = recorded.healNanos() + (isRare(random) ? random.nextLong(HEAL_TIMEOUTS_MAX * timeout) : 0);
        List<Fault> faults = new ArrayList<>();
        for (Fault fault : recorded.faults()) {
            long at = Math.max(0, fault.atNanos() + random.nextLong(-timeout, timeout) / 2);
            boolean moves = fault.trigger() == null && isRare(random);
            faults.add(moves ? new RecordDraft<>(fault).set("atNanos", at).build() : fault);
        }
        int id = faults.stream().mapToInt(Fault::id).max().orElse(0);
        int restarts = isRare(random) ? random.nextInt(recorded.nodes()) + 1 : 0;
        for (int i = 0; i < restarts; i++) {
            long node = random.nextInt(recorded.nodes()) + 1L;
            long at = random.nextBoolean() ? heal - 1 : random.nextLong(heal);
            faults.add(new Fault(++id, FaultKind.KILL, null, node, at, null, 1 + random.nextLong(timeout)));
        }
        long delay = (long) (recorded.network().delayMeanNanos() * random.nextDouble(0.7, 1.3));
        long sync = (long) (recorded.disk().syncMeanNanos() * random.nextDouble(0.7, 1.3));
        // The seed also decides what each operation is.
        return new RecordDraft<>(recorded)
                .set("seed", recorded.seed() + (isRare(random) ? nth : 0))
                .set(
                        "network",
                        new RecordDraft<>(recorded.network())
                                .set("delayMeanNanos", delay)
                                .build())
                .set(
                        "disk",
                        new RecordDraft<>(recorded.disk())
                                .set("syncMeanNanos", sync)
                                .build())
                .set("healNanos", heal)
                .set("faults", faults)
                .set("operations", isRare(random) ? null : recorded.operations())
                .build();
    }

    private static boolean isRare(SplittableRandom random) {
        return random.nextInt(5) == 0;
    }
}
