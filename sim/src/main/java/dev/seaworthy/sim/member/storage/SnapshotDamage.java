package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.availability.DivergenceOracle;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.World;

/**
 * Damages the snapshot of one process, and checks that it writes another. Only the scrub reads the damaged block: a
 * start that finds it is the subject of {@link FaultKind#BIT_ROT}.
 */
final class SnapshotDamage {
    private final StorageOwner node;
    private final World world;

    /** Null unless one is damaged. */
    private SnapshotMeta damaged;

    SnapshotDamage(StorageOwner node, World world) {
        this.node = node;
        this.world = world;
    }

    void inject() {
        long scrubNanos = DivergenceOracle.scrubNanos(world.scenario());
        Replica replica = node.replica();
        if (scrubNanos > 0 && damaged == null && replica.core().snapshot() != null) {
            damaged = replica.core().snapshot();
            await(replica, 2 * scrubNanos + TimeBound.BACKGROUND.nanos(world.scenario()));
        }
    }

    private void await(Replica replica, long nanosMax) {
        long sinceNanos = world.now();
        world.checkBeforeEnd(nanosMax, () -> {
            if (!node.isUp()
                    || !replica.equals(node.replica())
                    || !isDamaged(replica.core().snapshot())) {
                return;
            }
            if (world.disturbances().healthyNanos(node.id()) < world.now() - sinceNanos) {
                await(replica, nanosMax);
            } else {
                world.report("Damage", "SNAPSHOT_KEPT", Sentence.node(node.id()), " keeps a damaged snapshot");
            }
        });
    }

    boolean isDamaged(SnapshotMeta snapshot) {
        return snapshot.equals(damaged);
    }

    /** A snapshot has been written, perhaps over the damaged one. */
    void onSaved() {
        damaged = null;
    }

    void onScrubbed(boolean sound, boolean wasDamaged) {
        if (!sound && !wasDamaged) {
            world.report("Damage", "FALSE_ALARM", Sentence.node(node.id()), " calls an intact snapshot damaged");
        }
    }
}
