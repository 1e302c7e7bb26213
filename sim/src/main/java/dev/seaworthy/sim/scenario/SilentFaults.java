package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws the faults that a replica cannot notice alone, and the comparison of digests that finds one of them. */
final class SilentFaults {
    private static final int COMPARING_PERCENT = 40;
    private static final int DIVERGING_PERCENT = 35;
    private static final int OTHER_DIGEST_PERCENT = 10;
    private static final int ROLLBACK_PERCENT = 20;
    private static final int DAMAGING_PERCENT = 50;
    private static final int SPLIT_BRAIN_PERCENT = 20;
    static final long SHORTEST_NANOS = 100_000;

    private final DrawSequence draws;
    private final long timeoutNanos;
    private final Long digestNanos;
    private final Integer otherDigestNode;

    SilentFaults(long seed, long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
        draws = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 100, 1);
        digestNanos = draws.percent(COMPARING_PERCENT) ? draws.between(timeoutNanos / 3, timeoutNanos) : null;
        DrawSequence ofCode = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 100, 2);
        otherDigestNode = digestNanos != null && ofCode.percent(OTHER_DIGEST_PERCENT) ? 1 + ofCode.below(2) : null;
    }

    ReplicaSpec configure(ReplicaSpec replica) {
        return new RecordDraft<>(replica.withDigestNanos(digestNanos))
                .set("otherDigestNode", otherDigestNode)
                .build();
    }

    /** @param fragileNode the only node that may lose data; 0 for none */
    List<Fault> draw(int firstId, int nodes, int fragileNode, long healNanos) {
        List<Fault> faults = new ArrayList<>();
        while (digestNanos != null && draws.percent(DIVERGING_PERCENT)) {
            faults.add(new Fault(
                    firstId + faults.size(),
                    FaultKind.DIVERGE,
                    null,
                    draws.between(1, nodes),
                    draws.between(1, healNanos - 1),
                    null,
                    SHORTEST_NANOS));
        }
        if (fragileNode != 0 && draws.percent(ROLLBACK_PERCENT)) {
            faults.add(new Fault(
                    firstId + faults.size(),
                    FaultKind.ROLLBACK,
                    null,
                    fragileNode,
                    draws.between(1, healNanos / 2),
                    null,
                    draws.between(SHORTEST_NANOS, Math.min(healNanos / 2, 4 * timeoutNanos))));
        }
        if (digestNanos != null && draws.percent(DAMAGING_PERCENT)) {
            faults.add(new Fault(
                    firstId + faults.size(),
                    FaultKind.DAMAGED_BLOCK,
                    null,
                    draws.between(1, nodes),
                    draws.between(1, healNanos - 1),
                    null,
                    SHORTEST_NANOS));
        }
        return faults;
    }

    /** The same for the fault that only hosts suffer. */
    Optional<Fault> drawSplitBrain(int id, int fragileNode, long healNanos) {
        return fragileNode != 0 && draws.percent(SPLIT_BRAIN_PERCENT)
                ? Optional.of(new Fault(
                        id,
                        FaultKind.SPLIT_BRAIN,
                        null,
                        fragileNode,
                        draws.between(1, healNanos / 2),
                        null,
                        SHORTEST_NANOS))
                : Optional.empty();
    }
}
