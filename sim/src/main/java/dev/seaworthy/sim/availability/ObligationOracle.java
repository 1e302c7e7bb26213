package dev.seaworthy.sim.availability;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.world.World;
import java.util.LinkedHashMap;
import java.util.Map;

/** Judges the {@link Obligation}s of one group. Monitors name those that are pending, twice per progress unit. */
public final class ObligationOracle {
    private record Pending(Obligation obligation, Object subject) {}

    private final World world;
    private final ReplicaSet replicas;

    /** Since when each has been pending without an excuse, as of this round and of the one before. */
    private Map<Pending, Long> current = new LinkedHashMap<>();

    private Map<Pending, Long> previous = new LinkedHashMap<>();

    ObligationOracle(World world, ReplicaSet replicas) {
        this.world = world;
        this.replicas = replicas;
    }

    /** What the last round has not named is fulfilled. */
    void beginRound() {
        previous = current;
        current = new LinkedHashMap<>();
    }

    /**
     * An obligation is triggered, and not fulfilled yet.
     *
     * @param subject what it is about; the time begins again for one that is not equal
     * @param excuse the fault or action that suspends it; null for none
     * @param ownNanos what the scenario's settings add to the bound, such as the time to write a snapshot
     * @param story what is wrong if it is overdue
     */
    public void pending(Obligation obligation, Object subject, String excuse, long ownNanos, Object... story) {
        if (!world.judges(obligation.check, excuse)) {
            return;
        }
        Pending pending = new Pending(obligation, subject);
        long sinceNanos = previous.getOrDefault(pending, world.now());
        current.put(pending, sinceNanos);
        if (world.now() - sinceNanos > obligation.bound.nanos(world.scenario()) + ownNanos) {
            replicas.report(
                    new FailureSignature(obligation.property, obligation.code),
                    Sentence.of(story),
                    ", although a majority has been healthy for ",
                    (world.now() - sinceNanos) / 1_000_000,
                    " ms");
        }
    }
}
