package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.ConfigurationChange;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.QuorumConfiguration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that configurations follow each other by the rules (§6, thesis §4.1, §4.3): one step at a time, each only
 * after the previous one is committed and the leader has committed an entry of its own term; each step changes at most
 * one voter, enters a joint configuration, or leaves one; and each change was requested, and computed from the
 * configuration it replaces. A leader without a vote in a committed configuration accepts no more entries.
 *
 * <p>{@link ElectionOracle} and {@link QuorumOracle} check that elections and commits are decided in the configuration
 * in force.
 */
final class MembershipOracle {
    static final String MEMBERSHIP = "Membership";

    private final GhostState ghost;
    private final ElectionOracle elections;
    private final CommitOracle commits;
    private final List<List<MembershipChange>> asked = new ArrayList<>();
    private final List<List<MembershipChange>> begun = new ArrayList<>();
    private final boolean[] votedOut;
    private final Configuration[] announced;
    private final long[] announcedIndex;

    MembershipOracle(GhostState ghost, ElectionOracle elections, CommitOracle commits) {
        this.ghost = ghost;
        this.elections = elections;
        this.commits = commits;
        votedOut = new boolean[ghost.nodes() + 1];
        announced = new Configuration[ghost.nodes() + 1];
        announcedIndex = new long[ghost.nodes() + 1];
        for (int node = 0; node <= ghost.nodes(); node++) {
            asked.add(new ArrayList<>());
            begun.add(new ArrayList<>());
        }
    }

    /** The node's process has ended, and with it the requests made to it. */
    void crashed(int node) {
        steppedDown(node);
        announcedIndex[node] = 0;
        asked.get(node).clear();
        begun.get(node).clear();
    }

    /** The node is not a leader, or no longer one. */
    void steppedDown(int node) {
        votedOut[node] = false;
    }

    void asked(int node, MembershipChange change) {
        asked.get(node).add(change);
    }

    void answered(int node, MembershipChange change, ProposalOutcome outcome) {
        // Of two equal requests, the one that has begun is the one that commits.
        boolean wasBegun =
                outcome instanceof ProposalOutcome.Committed && begun.get(node).remove(change)
                        || !asked.get(node).remove(change) && begun.get(node).remove(change);
        if (outcome instanceof ProposalOutcome.Refused refused && wasBegun) {
            report(
                    "REFUSED_AFTER_APPEND",
                    node(node),
                    " refused a change (",
                    refused.reason().sentence(),
                    ") after it had already appended it to its log");
        } else if (outcome instanceof ProposalOutcome.Committed committed) {
            checkReached(node, change, committed);
        }
    }

    private void checkReached(int node, MembershipChange change, ProposalOutcome.Committed committed) {
        long index = committed.id().index();
        Configuration reached = ghost.tree().electorate(commits.at(index)).configuration();
        if (index > commits.last() || !reached.equals(change.target())) {
            report(
                    "WRONG_CONFIGURATION_REPORTED",
                    node(node),
                    " reports that the entry of ",
                    index(index),
                    " completed the change to",
                    ghost.roster().inParentheses(change.target()),
                    ", but the configuration committed there is",
                    ghost.roster().inParentheses(reached));
        }
    }

    /** A leader appended a configuration. */
    void changed(int node, QuorumConfiguration before, QuorumConfiguration after) {
        if (before.index() == 0) {
            checkOpening(node, before, after);
            return;
        }
        long committed = commits.commitIndex(node);
        if (before.index() > committed) {
            report(
                    "CHANGE_WHILE_UNCOMMITTED",
                    what(node, after),
                    " while ",
                    before.describe(),
                    " is not committed: its commitIndex is ",
                    committed);
        }
        if (ghost.tree().term(commits.at(committed)) != elections.leadingTerm(node)) {
            report(
                    "CHANGE_BEFORE_OWN_COMMIT",
                    what(node, after),
                    " before it has committed an entry of its own ",
                    term(elections.leadingTerm(node)));
        }
        if (before.configuration().isJoint()) {
            if (!after.configuration().equals(ConfigurationChange.left(before.configuration()))) {
                reportStep(node, before, after);
            }
        } else {
            checkAskedFor(node, before, after);
        }
    }

    private void checkOpening(int node, QuorumConfiguration before, QuorumConfiguration after) {
        if (!after.configuration().equals(before.configuration())) {
            reportStep(node, before, after);
        }
    }

    private void checkAskedFor(int node, QuorumConfiguration before, QuorumConfiguration after) {
        MembershipChange found = null;
        for (MembershipChange change : asked.get(node)) {
            Configuration step = ConfigurationChange.firstStep(before.configuration(), change.target());
            if (step.equals(after.configuration()) && (found == null || change.expectedIndex() == before.index())) {
                found = change;
            }
        }
        if (!isStep(before.configuration(), after.configuration())) {
            reportStep(node, before, after);
        } else if (found == null) {
            report("UNREQUESTED_CHANGE", what(node, after), ", although this change was never requested");
        } else if (found.expectedIndex() != before.index()) {
            report(
                    "CHANGE_OF_ANOTHER_BASE",
                    what(node, after),
                    ", although the request was based on the configuration of ",
                    index(found.expectedIndex()),
                    " and ",
                    before.describe(),
                    " is in force");
        } else {
            asked.get(node).remove(found);
            begun.get(node).add(found);
        }
    }

    private static boolean isStep(Configuration before, Configuration after) {
        return after.isJoint() ? after.outgoing().equals(before.voters()) : ConfigurationChange.isSimple(before, after);
    }

    /** A leader appended an entry. */
    void tookIn(int node, LogEntry entry) {
        if (votedOut[node]) {
            report(
                    "LEADS_WITHOUT_VOTE",
                    node(node),
                    " appended ",
                    index(entry.index()),
                    " as leader of ",
                    term(elections.leadingTerm(node)),
                    ", after it had committed ",
                    ghost.electorate(node).describe(),
                    ", in which it is not a voter");
        }
    }

    /** A leader advanced its commitIndex. */
    void committed(int node) {
        QuorumConfiguration electorate = ghost.electorate(node);
        votedOut[node] = electorate.index() <= commits.commitIndex(node)
                && (electorate.voters() & ghost.roster().bitOn(node)) == 0;
    }

    /**
     * The node reports that the configuration of this index is in force. A follower does so before its entry is
     * reported, which must then hold that configuration.
     */
    void activated(int node, long index, Configuration configuration) {
        if (index > ghost.logs().last(node)) {
            announced[node] = configuration;
            announcedIndex[node] = index;
        } else {
            checkActive(node, index, configuration);
        }
    }

    /** An entry was added to the node's log. */
    void appended(int node, LogEntry entry) {
        if (entry.index() == announcedIndex[node]) {
            announcedIndex[node] = 0;
            checkActive(node, entry.index(), announced[node]);
        }
    }

    private void checkActive(int node, long index, Configuration configuration) {
        // The configuration of a compacted entry is the one in force where the log begins.
        long known = Math.max(index, ghost.logs().base(node));
        QuorumConfiguration electorate = ghost.tree().electorate(ghost.logs().at(node, known));
        boolean beforeAll = index == 0 && configuration.equals(Configuration.NONE);
        if (!beforeAll
                && (electorate.index() != index || !electorate.configuration().equals(configuration))) {
            report(
                    "WRONG_CONFIGURATION_USED",
                    node(node),
                    " uses the configuration of ",
                    index(index),
                    ghost.roster().inParentheses(configuration),
                    ", but its log has the configuration of ",
                    index(electorate.index()),
                    " there",
                    ghost.roster().inParentheses(electorate.configuration()));
        }
    }

    private Sentence what(int node, QuorumConfiguration after) {
        return Sentence.of(node(node), " put ", after.describe(), " into its log");
    }

    private void reportStep(int node, QuorumConfiguration before, QuorumConfiguration after) {
        report(
                "INVALID_STEP",
                what(node, after),
                ghost.roster().inParentheses(after.configuration()),
                ", which is not a valid step from ",
                before.describe(),
                ghost.roster().inParentheses(before.configuration()));
    }

    private void report(String code, Object... story) {
        ghost.report(MEMBERSHIP, code, story);
    }
}
