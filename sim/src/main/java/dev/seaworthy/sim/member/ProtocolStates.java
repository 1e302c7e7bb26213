package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.RaftCore;
import java.util.function.LongConsumer;

/**
 * The abstract states of the protocol that a run reaches: what a node is in the middle of, and what the others are
 * meanwhile. Names, times and absolute numbers are left out, so that different runs reach equal states. Not thread
 * safe.
 */
final class ProtocolStates {
    private static final int TERMS_APART_MAX = 2;
    private static final int VOTERS_MAX = 3;

    private final MemberCluster cluster;
    private final LongConsumer reached;

    /** By node id, the phase that it was last seen in. */
    private final long[] phases;

    ProtocolStates(MemberCluster cluster, LongConsumer reached) {
        this.cluster = cluster;
        this.reached = reached;
        phases = new long[cluster.nodes.size() + 1];
    }

    /** Reports the state of a node that is up and has taken a step, if its phase has changed. */
    void onStep(SimNode node) {
        long phase = phase(node);
        if (phase != phases[node.id]) {
            phases[node.id] = phase;
            reached.accept(Digest.mix(phase) + others(node));
        }
    }

    private static long phase(SimNode node) {
        RaftCore core = node.core();
        Configuration configuration = core.configuration();
        long flags = bits(
                node.isRecovering(),
                configuration.isJoint(),
                configuration.isVoter(core.self()),
                core.configurationIndex() > core.commitIndex(),
                core.lastEntry().index() == core.baseEntry().index(),
                hasOldUncommittedEntry(core),
                core.leaderId() == 0,
                core.holdsLease());
        return new Digest()
                .add(core.role().name().hashCode())
                .add(node.storage.verdict().word().hashCode())
                .add(Math.min(VOTERS_MAX, configuration.voters().size()))
                .add(flags)
                .low();
    }

    private static boolean hasOldUncommittedEntry(RaftCore core) {
        return core.commitIndex() < core.lastEntry().index() && core.termAt(core.commitIndex() + 1) < core.term();
    }

    /** How many terms the node is behind, and what is true of any other node. */
    private long others(SimNode node) {
        RaftCore own = node.core();
        long termsApart = 0;
        long flags = 0;
        for (SimNode other : cluster.nodes) {
            if (other.id != node.id && other.isUp()) {
                RaftCore core = other.core();
                termsApart = Math.max(termsApart, core.term() - own.term());
                flags |= bits(
                        other.isLeader(),
                        other.isRecovering(),
                        core.configurationIndex() > own.configurationIndex(),
                        core.lastEntry().term() > own.lastEntry().term()
                                && core.lastEntry().index() <= own.lastEntry().index());
            }
        }
        return flags * (TERMS_APART_MAX + 1) + Math.min(TERMS_APART_MAX, termsApart);
    }

    private static long bits(boolean... flags) {
        long bits = 0;
        for (boolean flag : flags) {
            bits = bits << 1 | (flag ? 1 : 0);
        }
        return bits;
    }

    ProtocolStates forCluster(MemberCluster next) {
        return new ProtocolStates(next, reached);
    }
}
