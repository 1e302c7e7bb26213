package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.NodeLogs;
import java.util.Arrays;

/**
 * Checks Leader Completeness (§5.4.3); State Machine Safety, as far as it concerns commitment; and that no commitIndex
 * decreases.
 *
 * <p>An entry counts as committed as soon as the first replica says so, in that replica's term. A leader may learn of
 * the commitment when a later term already has a leader, whose log must hold the entry all the same; so both orders are
 * checked.
 */
final class CommitOracle {
    static final String LEADER_COMPLETENESS = "LeaderCompleteness";
    static final String STATE_MACHINE_SAFETY = "StateMachineSafety";
    static final String COMMIT_IS_MONOTONIC = "CommitIsMonotonic";

    private static final int INITIAL_CAPACITY = 16;

    private final GhostState ghost;
    private final EntryTree tree;
    private final NodeLogs logs;
    private final ElectionOracle elections;
    private final long[] commitIndexes;
    private int[] committed = new int[INITIAL_CAPACITY];
    private long[] committedInTerm = new long[INITIAL_CAPACITY];
    private int last;

    CommitOracle(GhostState ghost, ElectionOracle elections) {
        this.ghost = ghost;
        this.tree = ghost.tree();
        this.logs = ghost.logs();
        this.elections = elections;
        commitIndexes = new long[ghost.nodes() + 1];
    }

    /**
     * A replica restarts, and knows only the entries covered by its snapshot to be committed.
     *
     * @param start the start of its log; null if the log was never compacted
     */
    void started(int node, LogStart start) {
        commitIndexes[node] = 0;
        if (start != null) {
            standsOn(node, start.snapshot().last(), "restored");
        }
    }

    /**
     * The node's state is that of a snapshot. Checks that whatever its log still has of the covered entries is
     * committed.
     */
    void standsOn(int node, EntryId covered, String verb) {
        int entry = at(covered.index());
        Sentence what = Sentence.of(node(node), " ", verb, " a snapshot of ", index(covered.index()));
        if (entry == EntryTree.NONE || tree.term(entry) != covered.term()) {
            report("SNAPSHOT_OF_ANOTHER_ENTRY", what, ", ", term(covered.term()), whatIsCommitted(covered.index()));
            return;
        }
        long different = logs.firstDifference(node, committed, (int) covered.index());
        if (different != 0) {
            report(
                    "SNAPSHOT_OVER_ANOTHER_LOG",
                    what,
                    ", but its log has ",
                    describe(logs.at(node, different), different),
                    whatIsCommitted(different));
            return;
        }
        commitIndexes[node] = covered.index();
    }

    /** The node's in-memory log is about to lose its entries from this index (inclusive) on. */
    void truncated(int node, long fromIndex) {
        if (fromIndex <= commitIndexes[node]) {
            report(
                    "COMMITTED_ENTRIES_REMOVED",
                    node(node),
                    " removes entries from ",
                    index(fromIndex),
                    " on, but has committed up to ",
                    index(commitIndexes[node]));
        }
    }

    void advanced(int node, long commitIndex) {
        long before = commitIndexes[node];
        if (commitIndex < before) {
            ghost.report(
                    COMMIT_IS_MONOTONIC,
                    "COMMIT_INDEX_WENT_BACK",
                    "the commitIndex of ",
                    node(node),
                    " went back from ",
                    before,
                    " to ",
                    commitIndex);
            return;
        }
        if (commitIndex > logs.last(node)) {
            report(
                    "COMMITTED_BEYOND_LOG",
                    node(node),
                    " committed up to ",
                    index(commitIndex),
                    ", but its log ends at ",
                    logs.last(node));
            return;
        }
        commitIndexes[node] = commitIndex;
        for (long index = before + 1; index <= commitIndex; index++) {
            commit(node, (int) index, logs.at(node, index));
        }
    }

    /** The node has just become leader of {@code term}: it must hold every entry committed in an earlier term. */
    void elected(int node, long term) {
        // The terms of commitment never decrease along the log, so the first missing entry was committed earliest.
        long index = logs.firstDifference(node, committed, last);
        if (index != 0 && committedInTerm[(int) index] < term) {
            reportIncomplete(node, term, (int) index);
        }
    }

    void commit(int node, int index, int entry) {
        if (index <= last) {
            if (committed[index] != entry) {
                report(
                        "COMMITTED_ANOTHER_ENTRY",
                        node(node),
                        " committed ",
                        describe(entry, index),
                        whatIsCommitted(index),
                        " already");
            }
            return;
        }
        if (index == committed.length) {
            committed = Arrays.copyOf(committed, 2 * index);
            committedInTerm = Arrays.copyOf(committedInTerm, 2 * index);
        }
        committed[index] = entry;
        committedInTerm[index] = elections.term(node);
        last = index;
        if (elections.newestLedTerm() > elections.term(node)) {
            checkLaterLeaders(index);
        }
    }

    /** A recovery commits the log that ends with this entry. Returns the first index that this changes. */
    long replaceBy(int node, int entry) {
        if (entry == at(tree.index(entry))) {
            last = (int) tree.index(entry);
            return last + 1L;
        }
        long firstIndex = replaceBy(node, tree.predecessor(entry));
        commit(node, (int) tree.index(entry), entry);
        return firstIndex;
    }

    private void checkLaterLeaders(int index) {
        for (int node = 1; node < commitIndexes.length; node++) {
            long term = elections.leadingTerm(node);
            if (term > committedInTerm[index] && logs.at(node, index) != committed[index]) {
                reportIncomplete(node, term, index);
            }
        }
    }

    private void reportIncomplete(int node, long term, int index) {
        ghost.report(
                LEADER_COMPLETENESS,
                "LEADER_LACKS_COMMITTED",
                node(node),
                " leads ",
                term(term),
                " with ",
                describe(logs.at(node, index), index),
                ", where ",
                tree.describe(committed[index]),
                " was committed in ",
                term(committedInTerm[index]));
    }

    /** The highest index any replica has committed. */
    long last() {
        return last;
    }

    /** The committed entry at this index; {@link dev.seaworthy.sim.oracle.ghost.EntryTree#NONE} if none is. */
    int at(long index) {
        return index < 1 || index > last ? EntryTree.NONE : committed[(int) index];
    }

    /** The end of a story about an entry that differs from the committed one. */
    String whatIsCommitted(long index) {
        return ", where " + tree.describe(at(index)) + " is committed";
    }

    private Sentence describe(int entry, long index) {
        return Sentence.of(tree.describe(entry), " at ", index(index));
    }

    long commitIndex(int node) {
        return commitIndexes[node];
    }

    private void report(String code, Object... story) {
        ghost.report(STATE_MACHINE_SAFETY, code, story);
    }
}
