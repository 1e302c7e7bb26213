package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers moves in which the oracles found nothing ({@link Reduction#VERDICTS}).
 *
 * <p>Oracles judge what a node does by its own past and by the others' logs, disks, commits, votes and terms as leader.
 * They know nothing of what is in the network, of the allowances, or of the inside of other cores. Where only those
 * differ, the verdict is the same.
 *
 * <p>It is a cache of 64-bit fingerprints: what it forgets is judged again. Thread safe, except for {@link #resizeFor}.
 */
@OutsideTheWorld
final class VerdictCache {
    private static final int SLOTS_PER_STATE = 16;
    private static final int SLOTS_MAX = 1 << 24;

    private final NodeGraph nodes;
    private final boolean isUsed;
    private AtomicLongArray slots = new AtomicLongArray(1 << 14);

    VerdictCache(NodeGraph nodes, boolean isUsed) {
        this.nodes = nodes;
        this.isUsed = isUsed;
    }

    boolean has(ClusterState state, NodeEdge edge) {
        long key = key(state, edge);
        return isUsed && slots.getOpaque(slot(key)) == key;
    }

    void add(ClusterState state, NodeEdge edge) {
        long key = key(state, edge);
        slots.setOpaque(slot(key), key);
    }

    /** Grows with the number of states. */
    void resizeFor(int states) {
        AtomicLongArray old = slots;
        if (old.length() < SLOTS_MAX && old.length() / SLOTS_PER_STATE < states) {
            slots = new AtomicLongArray(2 * old.length());
            for (int i = 0; i < old.length(); i++) {
                slots.setPlain(slot(old.getPlain(i)), old.getPlain(i));
            }
        }
    }

    private long key(ClusterState state, NodeEdge edge) {
        long key = Digest.mix(edge.number());
        for (int node = 1; node <= state.nodes(); node++) {
            key += nodes.state(state.node(node)).view();
        }
        return key;
    }

    private int slot(long key) {
        return (int) key & (slots.length() - 1);
    }
}
