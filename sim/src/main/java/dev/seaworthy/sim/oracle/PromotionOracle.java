package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.QuorumConfiguration;
import java.util.TreeMap;

/**
 * Checks that every new voter was a learner and had caught up (thesis §4.2.1). A leader measures that in rounds of at
 * most one election timeout, so the disk of a new voter holds every committed entry that was appended more than two
 * election timeouts before. Excused are what injected faults took from it, and what the quorum itself stored only
 * within the last election timeout.
 */
final class PromotionOracle {
    private static final int ROUNDS = 2;

    private final GhostState ghost;
    private final CommitOracle commits;
    private final DataLossTracker losses;
    private final long timeoutNanos;

    /** For each term, its leader's commitIndex by the time on its own clock. */
    private final TreeMap<Long, TreeMap<Long, Long>> leaderCommits = new TreeMap<>();

    PromotionOracle(GhostState ghost, CommitOracle commits, DataLossTracker losses, long electionTimeoutMaxNanos) {
        this.ghost = ghost;
        this.commits = commits;
        this.losses = losses;
        timeoutNanos = electionTimeoutMaxNanos;
    }

    void onLeaderCommit(long term, long index, long localNanos) {
        leaderCommits.computeIfAbsent(term, it -> new TreeMap<>()).put(localNanos, index);
    }

    /** The leader has just appended this entry. */
    void onLeaderAppend(int node, LogEntry entry, long localNanos) {
        if (entry.kind() != EntryKind.CONFIGURATION) {
            return;
        }
        Configuration before = ghost.tree()
                .electorate(ghost.logs().at(node, entry.index() - 1))
                .configuration();
        if (before.isJoint()) {
            return;
        }
        QuorumConfiguration after = ghost.electorate(node);
        for (Member voter : after.configuration().voters()) {
            if (!before.voters().contains(voter)) {
                checkPromotion(
                        node,
                        newestDue(node, entry, localNanos),
                        after,
                        voter,
                        before.learners().contains(voter));
            }
        }
    }

    private void checkPromotion(int node, int due, QuorumConfiguration after, Member voter, boolean wasLearner) {
        Sentence what = Sentence.of(node(node), " made ", MemberName.in(voter), " a voter in ", after.describe());
        if (!wasLearner) {
            ghost.report(
                    MembershipOracle.MEMBERSHIP, "PROMOTED_NO_LEARNER", what, ", although it was not a learner before");
            return;
        }
        int machine = ghost.roster().machineOf(voter);
        boolean robbed = machine == 0 || (losses.members() & ghost.roster().bit(voter)) != 0;
        long index = ghost.tree().index(due);
        if (!robbed && index > 0 && !ghost.holds(machine, index, ghost.tree().term(due))) {
            ghost.report(
                    MembershipOracle.MEMBERSHIP,
                    "PROMOTED_TOO_EARLY",
                    what,
                    ", although it had not caught up: its disk lacks the committed entry of ",
                    index(index));
        }
    }

    /**
     * The newest committed entry that a new voter must hold; {@link dev.seaworthy.sim.oracle.ghost.EntryTree#NONE} if
     * there is none.
     */
    private int newestDue(int node, LogEntry change, long localNanos) {
        long committedIndex = commitIndexAt(change.term(), localNanos - timeoutNanos);
        // The leader may have compacted its log beyond that entry, but the tree still has it.
        int entry = ghost.logs().at(node, commits.commitIndex(node));
        while (entry != EntryTree.NONE
                && (ghost.tree().index(entry) > committedIndex
                        || change.timeNanos() - ghost.tree().entry(entry).timeNanos() <= ROUNDS * timeoutNanos)) {
            entry = ghost.tree().predecessor(entry);
        }
        return entry;
    }

    /** At least the term's first, which covers the entries of earlier terms. Unlimited if none is known. */
    private long commitIndexAt(long term, long localNanos) {
        TreeMap<Long, Long> byTime = leaderCommits.get(term);
        return byTime == null
                ? Long.MAX_VALUE
                : byTime.floorEntry(Math.max(localNanos, byTime.firstKey())).getValue();
    }
}
