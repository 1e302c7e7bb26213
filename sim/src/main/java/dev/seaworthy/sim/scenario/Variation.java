package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Something that a port or one of the simulator's state machines may do, but does only in runs that list it. */
@ApiStatus.Internal
public enum Variation {
    /** The rules of the typed service use every operation of tables, scans and transactions. */
    TABLE_OPERATIONS(60),
    /** A process with a database may find the files of an abandoned transfer when it starts. */
    LEFTOVER_FILES(60),
    /** The power may fail during any start of a member, and again during the next attempts. */
    INTERRUPTED_STARTS(20),
    /** A member with a {@link FaultKind#LOSS} never gets the instruction to campaign, so transfers to it time out. */
    LOST_TIMEOUT_NOW(70),
    /** A database asks for some batches to end before their limits. */
    FULL_BATCHES(30),
    /** A database declares that its checkpoints need no space. */
    LINKED_CHECKPOINTS(30),
    /** Some jobs that run the rules of a service wait long for a worker. */
    SLOW_RULES(30),
    /** The operator does not promote a new host while the catalog has enough voters. */
    LEARNER_HOSTS(60),
    /** Replicas that compare digests also scrub their snapshots and databases, every few intervals. */
    SCRUBS(60),
    /** A new replica that compares digests gets another state from old commands than the voters have got. */
    DIFFERENT_REPLAYS(40),
    /** Clients ask for several backups of a member's database at once, and wait long for them. */
    OVERLAPPING_BACKUPS(70),
    /** Some watch streams are not read until the heal, and a few unread events fill the memory for all streams. */
    STALLED_WATCHERS(40),
    /** When hosts are at rest, a backup of a database meets a damaged block, with or without a quorum. */
    DAMAGED_BACKUPS(60),
    /** Hosts register their zones, a zone loses power, and the operator drains, replaces and rebalances them. */
    PLANS(50);

    private final int percent;

    Variation(int percent) {
        this.percent = percent;
    }

    /** The scenario with the variations of its seed. Deterministic. */
    public static Scenario addTo(Scenario scenario) {
        Dice dice = new Dice(new KeyedRandom(scenario.seed()), Dice.Part.VARIATIONS);
        List<Variation> drawn =
                Stream.of(values()).filter(it -> dice.chance(it.percent)).toList();
        return new RecordDraft<>(scenario).set("replica.variations", drawn).build();
    }
}
