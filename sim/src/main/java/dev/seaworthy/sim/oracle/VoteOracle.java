package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Checks that a member casts at most one vote per term (§5.2), whether on its disk or in a message it sent, over any
 * number of restarts; and that neither the term nor the incarnation on a disk ever decreases.
 */
final class VoteOracle {
    static final String ONE_VOTE_PER_TERM = "OneVotePerTerm";
    static final String TERM_IS_MONOTONIC = "TermIsMonotonic";

    private final GhostState ghost;
    /** By term and voter: the candidate's number plus 1. */
    private final LongMap candidateOfVote = new LongMap();
    /** By term and candidate: the members whose votes may have reached the candidate, as bits. */
    private final LongMap votersOfCandidate = new LongMap();

    private final HardState[] durable;

    VoteOracle(GhostState ghost) {
        this.ghost = ghost;
        durable = new HardState[ghost.nodes() + 1];
        Arrays.fill(durable, HardState.INITIAL);
    }

    /** The node has a new disk, and is a new member that has never promised anything. */
    void wiped(int node) {
        durable[node] = HardState.INITIAL;
    }

    /** A fault has made the node forget its votes. */
    void rolledBack(int node) {
        LongStream.rangeClosed(1, durable[node].term())
                .forEach(term -> candidateOfVote.put(key(term, ghost.roster().numberOn(node)), 0));
        wiped(node);
    }

    /** The node's disk holds this term and vote. */
    void durable(int node, HardState state) {
        HardState before = durable[node];
        if (state.equals(before)) {
            return;
        }
        durable[node] = state;
        requireMonotonic("TERM_WENT_BACK", node, "term", before.term(), state.term());
        requireMonotonic("INCARNATION_WENT_BACK", node, "incarnation", before.incarnation(), state.incarnation());
        if (state.term() == before.term() && before.votedFor() != null && state.votedFor() == null) {
            ghost.report(
                    ONE_VOTE_PER_TERM,
                    "VOTE_FORGOTTEN",
                    "the disk of ",
                    node(node),
                    " forgot its vote for ",
                    MemberName.in(before.votedFor()),
                    " in ",
                    term(state.term()));
        }
        if (state.votedFor() != null) {
            cast(node, state.term(), state.votedFor());
            if (state.votedFor().equals(ghost.roster().memberOn(node))) {
                count(node, state.term(), state.votedFor());
            }
        }
    }

    private void requireMonotonic(String code, int node, String what, long before, long now) {
        if (now < before) {
            String change = " went back from " + before + " to " + now;
            ghost.report(TERM_IS_MONOTONIC, code, "the ", what, " on the disk of ", node(node), change);
        }
    }

    /** The node sends a message with its vote; a candidate's request for votes implies its own. */
    void voted(int node, long term, Member candidate) {
        cast(node, term, candidate);
        count(node, term, candidate);
    }

    /** The members whose votes in this term the node can have, as bits; its own is included once it is durable. */
    long votersFor(int node, long term) {
        return votersOfCandidate.get(key(term, ghost.roster().numberOn(node)));
    }

    private void cast(int node, long term, Member candidate) {
        long vote = key(term, ghost.roster().numberOn(node));
        long number = ghost.roster().number(candidate) + 1L;
        long before = candidateOfVote.get(vote);
        if (before == 0) {
            candidateOfVote.put(vote, number);
        } else if (before != number) {
            ghost.report(
                    ONE_VOTE_PER_TERM,
                    "VOTED_TWICE",
                    node(node),
                    " voted for ",
                    MemberName.in(candidate),
                    " in ",
                    term(term),
                    ", after it had voted for ",
                    ghost.roster().names(1L << before - 1));
        }
    }

    private void count(int node, long term, Member candidate) {
        long key = key(term, ghost.roster().number(candidate));
        votersOfCandidate.put(key, votersOfCandidate.get(key) | ghost.roster().bitOn(node));
    }

    private static long key(long term, int number) {
        return term * Long.SIZE + number;
    }
}
