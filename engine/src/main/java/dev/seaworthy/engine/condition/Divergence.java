package dev.seaworthy.engine.condition;

import dev.seaworthy.engine.core.Member;

/**
 * Evidence that the state machine of a member has computed something else than those of others. Immutable.
 *
 * @param firstIndex the first entry that may have caused it
 * @param lastIndex the last one, inclusive
 */
public record Divergence(Member member, Kind kind, Verdict verdict, long firstIndex, long lastIndex) {
    /** What differs. The order is part of the wire format. */
    public enum Kind {
        /** The results of commands, or the timers or events that they have caused. */
        RESULTS,
        /** The key-value store, or the digest of a {@code Digested} state machine. */
        STATE
    }

    /** What follows for the member. The order is part of the wire format. */
    public enum Verdict {
        /** No majority of the voters agrees, so it is unknown which members are right. All continue. */
        NO_MAJORITY,
        /** A majority agrees on something else. The member continues, by its {@link DivergencePolicy}. */
        REPORTED,
        /** A majority agrees on something else, and the member halts. */
        HALTED
    }

    /** Whether the state differs, which etcd calls corruption. */
    public boolean isOfState() {
        return kind == Kind.STATE;
    }

    /** The evidence in words, without a final period. */
    public String describe() {
        String subject = isOfState()
                ? "the state of node " + member.nodeId() + " differs"
                : "the results, timers or events of node " + member.nodeId() + " differ";
        String entries =
                firstIndex == lastIndex ? "at entry " + lastIndex : "within entries " + firstIndex + " to " + lastIndex;
        return verdict == Verdict.NO_MAJORITY
                ? subject + " from another node's " + entries + ", and no majority agrees"
                : subject + " from the majority's " + entries;
    }

    /** What an operator should do, without a final period. */
    public String remedy() {
        return "check that the state machine is deterministic and the same on all nodes, then "
                + (verdict == Verdict.NO_MAJORITY
                        ? "restore all replicas from the backup of one"
                        : "replace the replica of node " + member.nodeId()
                                + (verdict == Verdict.REPORTED && isOfState()
                                        ? ", unless it is a learner and agrees after a snapshot"
                                        : ""))
                + "; see docs/operators/divergence.md";
    }
}
