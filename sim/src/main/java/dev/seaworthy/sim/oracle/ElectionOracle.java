package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.QuorumConfiguration;
import java.util.stream.LongStream;

/**
 * Checks Election Safety (§5.2): at most one leader per term, ever. Also recounts the votes cast, to check that every
 * leader was elected by a quorum of its configuration. Keeps track of the leaders and of every node's term.
 */
final class ElectionOracle {
    static final String ELECTION_SAFETY = "ElectionSafety";
    static final String ELECTED_BY_QUORUM = "ElectedByQuorum";

    private final GhostState ghost;
    private final VoteOracle votes;
    private final LongMap leaderOfTerm = new LongMap();
    private final long[] terms;
    private final long[] leadingTerms;
    private long newestLedTerm;
    private long elections;

    ElectionOracle(GhostState ghost, VoteOracle votes) {
        this.ghost = ghost;
        this.votes = votes;
        terms = new long[ghost.nodes() + 1];
        leadingTerms = new long[ghost.nodes() + 1];
    }

    void started(int node, long term) {
        terms[node] = term;
        leadingTerms[node] = 0;
    }

    void crashed(int node) {
        leadingTerms[node] = 0;
    }

    /** A recovery uses this term and the later ones again. */
    void forgetFrom(long term) {
        LongStream.rangeClosed(term, newestLedTerm).forEach(it -> leaderOfTerm.put(it, 0));
    }

    /** Records the node's role. Returns whether it has just become leader. */
    boolean roleChanged(int node, Effect.ChangeRole change) {
        terms[node] = change.term();
        if (change.role() != RoleName.LEADER) {
            leadingTerms[node] = 0;
            return false;
        }
        if (leadingTerms[node] == change.term()) {
            return false;
        }
        long other = leaderOfTerm.get(change.term());
        if (other != 0) {
            Sentence rival = other == node
                    ? Sentence.of(" a second time")
                    : Sentence.of(", which ", node(other), " already led");
            ghost.report(
                    ELECTION_SAFETY, other == node ? "ELECTED_TWICE" : "TWO_LEADERS", won(node, change.term()), rival);
        }
        countVotes(node, change.term());
        leaderOfTerm.put(change.term(), node);
        leadingTerms[node] = change.term();
        newestLedTerm = Math.max(newestLedTerm, change.term());
        elections++;
        return true;
    }

    private void countVotes(int node, long term) {
        long voters = votes.votersFor(node, term);
        QuorumConfiguration electorate = ghost.electorate(node);
        if (!electorate.isQuorum(voters)) {
            ghost.report(
                    ELECTED_BY_QUORUM,
                    "TOO_FEW_VOTES",
                    won(node, term),
                    " with the votes of ",
                    ghost.roster().names(voters & electorate.voters()),
                    ", which is not a quorum of ",
                    electorate.describe());
        }
    }

    private static Sentence won(int node, long term) {
        return Sentence.of(node(node), " became leader of ", Sentence.term(term));
    }

    /** The term the node is in. */
    long term(int node) {
        return terms[node];
    }

    /** The term the node leads; 0 if it is not a leader. */
    long leadingTerm(int node) {
        return leadingTerms[node];
    }

    /** The node that leads or led this term; 0 if none did. */
    int leaderOf(long term) {
        return (int) leaderOfTerm.get(term);
    }

    /** The newest term that ever had a leader. */
    long newestLedTerm() {
        return newestLedTerm;
    }

    /** The running leader of the newest term; 0 if there is none. */
    int leader() {
        int leader = 0;
        for (int node = 1; node < leadingTerms.length; node++) {
            if (leadingTerms[node] > leadingTerms[leader]) {
                leader = node;
            }
        }
        return leader;
    }

    long elections() {
        return elections;
    }
}
