package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.world.World;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Damages the database of one replica of a group, and checks what follows: the replica that meets the damage stops
 * using its database, and has replaced it soon after the heal. No other replica gives up its database.
 */
public final class DamageOracle {
    private static final String DAMAGE = "Damage";

    /** With fewer voters, the other faults could leave no intact copy. */
    private static final int VOTERS_MIN = 3;

    /** The ways in which a database is read. */
    public enum Access {
        OPEN,
        QUERY,
        EVALUATION,
        COMMIT,
        SYNC,
        CHECKPOINT,
        SCRUB
    }

    /** What a damaged block throws. */
    public static final class InjectedDamage extends RuntimeException implements DataCorruption {
        private static final long serialVersionUID = 1L;

        @Override
        public String evidence() {
            return "a block has a wrong checksum";
        }
    }

    private final World world;
    private final ServiceModel model;

    /** The accesses that read the block. */
    private final Set<Access> accesses = EnumSet.noneOf(Access.class);

    /** The node with the damaged block; 0 if there is none. */
    private int node;

    /** Whether its process has read the block, and whether it has reported that. */
    private boolean isMet;

    private boolean isAbandoned;
    private boolean isWatched;

    /** For how long since the heal it has served with the damage, or has waited without receiving anything. */
    private long waitedNanos;

    DamageOracle(World world, ServiceModel model) {
        this.world = world;
        this.model = model;
    }

    /** Damages the database of a node, unless another one is damaged. */
    public void inject(int target, Fault fault) {
        if (node == 0) {
            node = target;
            DrawSequence draws = world.draws(RandomStream.DAMAGE, fault.id(), -target);
            accesses.clear();
            accesses.add(Access.SCRUB);
            Stream.of(Access.values()).filter(it -> draws.percent(40)).forEach(accesses::add);
        }
    }

    /** Damages a block that only checkpoints read. Returns false if there is other damage, or too few intact copies. */
    public boolean injectIntoCheckpoints(int target) {
        if (node != 0 || !hasOtherCopies(target)) {
            return false;
        }
        node = target;
        accesses.clear();
        accesses.add(Access.CHECKPOINT);
        return true;
    }

    /** The database in place at a node is read. */
    public void onAccess(int reader, Access access) {
        if (reader == node && accesses.contains(access) && hasOtherCopies(node)) {
            isMet = true;
            waitedNanos = 0;
            watch();
            throw new InjectedDamage();
        }
    }

    private boolean hasOtherCopies(int damaged) {
        return model.isMember(damaged)
                && model.replicas.oracles().committedConfiguration().voters().size() >= VOTERS_MIN
                && IntStream.rangeClosed(1, world.scenario().nodes())
                        .mapToObj(model.replicas::replica)
                        .filter(it -> it != null
                                && !it.core().configuration().voters().isEmpty())
                        .allMatch(it -> it.core().configuration().voters().size() >= VOTERS_MIN);
    }

    /** A replica reports that it gives up its database. */
    public void onAbandoned(int reporter) {
        if (reporter != node || !isMet) {
            report("FALSE_ALARM", Sentence.node(reporter), " gives up a database that is intact");
        }
        isAbandoned = true;
    }

    /** Whether the database of a node has a damaged block. */
    public boolean isDamaged(int other) {
        return other == node;
    }

    /** Whether the process of this node has read a damaged block, and has no other database yet. */
    public boolean hasMet(int other) {
        return other == node && isMet;
    }

    /** Whether it has also reported that. */
    public boolean isAbandoned(int other) {
        return other == node && isAbandoned;
    }

    /** A checkpoint has replaced the database of a node, or its files are gone. */
    public void onReplaced(int replaced) {
        onProcessEnded(replaced);
        node = replaced == node ? 0 : node;
    }

    /** The next process does not know of the damage. */
    public void onProcessEnded(int ended) {
        isMet &= ended != node;
        isAbandoned &= isMet;
    }

    private void watch() {
        world.disturbances().occurUntil(node, world.now() + world.timeoutNanos());
        if (!isWatched) {
            isWatched = true;
            world.checkBeforeEnd(world.timeoutNanos() / 2, this::check);
        }
    }

    private void check() {
        isWatched = false;
        if (!isMet || model.replicas.replica(node) == null || !model.isMember(node)) {
            return;
        }
        boolean isExcused = world.now() < world.scenario().healNanos()
                || model.monitor().chunkNanos() > world.now() - world.timeoutNanos();
        waitedNanos = isExcused ? 0 : waitedNanos + world.timeoutNanos() / 2;
        if (waitedNanos <= TimeBound.ANSWER.nanos(world.scenario())) {
            watch();
        } else {
            report("NOT_REPAIRED", Sentence.node(node), " has read a damaged block, but does not replace its database");
        }
    }

    /** Reports a violation of this property. */
    public void report(String code, Object... story) {
        model.replicas.report(new FailureSignature(DAMAGE, code), story);
    }
}
