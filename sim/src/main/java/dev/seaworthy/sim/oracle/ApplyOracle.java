package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.EntryFormatter;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks State Machine Safety (§5.4.3), as far as it concerns application: every replica applies the committed entries
 * in order and without gaps, and the same entry gives the same answer and the same state on all of them. Also checks
 * that a snapshot is equivalent to the entries it covers.
 */
final class ApplyOracle {
    static final String STATE_MACHINE_SAFETY = CommitOracle.STATE_MACHINE_SAFETY;

    static final String SNAPSHOT_IS_REPLAY = "SnapshotIsReplay";

    private final GhostState ghost;
    private final CommitOracle commits;
    private final long[] applied;

    /** By node, the index of the snapshot from which its state stems; 0 if it has applied every entry. */
    private final long[] restoredIndexes;

    /** By index. */
    private final Map<Long, FirstApplication> firsts = new TreeMap<>();

    /** The node that applied an entry first, the index of the snapshot that it had restored, and the outcome. */
    private record FirstApplication(int node, long restoredIndex, byte[] result, long digestHigh, long digestLow) {}

    ApplyOracle(GhostState ghost, CommitOracle commits) {
        this.ghost = ghost;
        this.commits = commits;
        applied = new long[ghost.nodes() + 1];
        restoredIndexes = new long[ghost.nodes() + 1];
    }

    /** The node's state machine is new; if there is a snapshot, it is yet to be restored. */
    void started(int node) {
        applied[node] = 0;
        restoredIndexes[node] = 0;
    }

    /** A recovery has replaced the committed entries from this index on. */
    void forgetFrom(long index) {
        firsts.keySet().removeIf(it -> it >= index);
    }

    /** The index of the last entry that the node's state machine has applied. */
    long appliedIndex(int node) {
        return applied[node];
    }

    /** The node has restored this state from a snapshot. */
    void restored(int node, SnapshotMeta snapshot, long digestHigh, long digestLow) {
        long index = snapshot.last().index();
        if (index < applied[node]) {
            ghost.report(
                    SNAPSHOT_IS_REPLAY,
                    "OLDER_SNAPSHOT_RESTORED",
                    node(node),
                    " restored a snapshot of ",
                    index(index),
                    " over a state of ",
                    index(applied[node]));
        }
        applied[node] = index;
        restoredIndexes[node] = index;
        compareState(node, index, digestHigh, digestLow, "restored a snapshot of index " + index);
    }

    /** The node answers a client from this state, as that of {@code index}. */
    void shown(int node, long index, long digestHigh, long digestLow) {
        if (index != 0) {
            compareState(node, index, digestHigh, digestLow, "answered a read from index " + index);
        }
    }

    private void compareState(int node, long index, long digestHigh, long digestLow, String what) {
        FirstApplication first = firsts.get(index);
        if (first == null) {
            ghost.report(SNAPSHOT_IS_REPLAY, "STATE_AHEAD", node(node), " ", what, ", which no replica has applied");
        } else if (first.digestHigh() != digestHigh || first.digestLow() != digestLow) {
            ghost.report(
                    SNAPSHOT_IS_REPLAY,
                    "SNAPSHOT_IS_NO_REPLAY",
                    node(node),
                    " ",
                    what,
                    ", but its state differs from the one that ",
                    node(first.node()),
                    " reached by applying every entry",
                    ghost.difference());
        }
    }

    /** Checks one application. Returns whether it is the first of this index on any node. */
    boolean applied(int node, LogEntry entry, byte[] result, long digestHigh, long digestLow) {
        long before = applied[node];
        applied[node] = entry.index();
        if (entry.index() != before + 1) {
            ghost.report(
                    STATE_MACHINE_SAFETY,
                    "APPLIED_OUT_OF_ORDER",
                    node(node),
                    " applied ",
                    index(entry.index()),
                    " right after ",
                    index(before));
        }
        if (entry.index() > commits.commitIndex(node)) {
            ghost.report(
                    STATE_MACHINE_SAFETY,
                    "APPLIED_UNCOMMITTED",
                    node(node),
                    " applied ",
                    index(entry.index()),
                    " while its commitIndex is ",
                    commits.commitIndex(node));
            return false;
        }
        LogEntry committed = ghost.tree().entry(commits.at(entry.index()));
        if (committed == null
                || committed.term() != entry.term()
                || !Arrays.equals(committed.payload(), entry.payload())) {
            ghost.report(
                    STATE_MACHINE_SAFETY,
                    "APPLIED_ANOTHER_ENTRY",
                    node(node),
                    " applied an entry of ",
                    term(entry.term()),
                    " at ",
                    index(entry.index()),
                    commits.whatIsCommitted(entry.index()));
        }
        return compare(node, entry, result, digestHigh, digestLow);
    }

    boolean compare(int node, LogEntry entry, byte[] result, long digestHigh, long digestLow) {
        long index = entry.index();
        FirstApplication first = firsts.get(index);
        if (first == null) {
            firsts.put(index, new FirstApplication(node, restoredIndexes[node], result, digestHigh, digestLow));
            return true;
        }
        if (!Arrays.equals(first.result(), result)) {
            ghost.report(
                    STATE_MACHINE_SAFETY,
                    "ANSWERS_DIFFER",
                    differs(node, index),
                    " gave a different answer: to ",
                    EntryFormatter.command(entry),
                    ", ",
                    node(node),
                    " answered ",
                    EntryFormatter.answer(result),
                    ", but ",
                    before(node, first),
                    " answered ",
                    EntryFormatter.answer(first.result()));
        }
        if (first.digestHigh() != digestHigh || first.digestLow() != digestLow) {
            ghost.report(
                    STATE_MACHINE_SAFETY,
                    "STATES_DIFFER",
                    differs(node, index),
                    " reached a different state: after ",
                    EntryFormatter.command(entry),
                    ", which both answered with ",
                    EntryFormatter.answer(result),
                    ", ",
                    node(node),
                    "'s state has digest ",
                    hex(digestHigh, digestLow),
                    ", ",
                    (node == first.node() ? "" : "that of "),
                    before(node, first),
                    " has ",
                    hex(first.digestHigh(), first.digestLow()),
                    ghost.difference());
        }
        return false;
    }

    /** Equal snapshots can hide a field that they omit, so a restore on one side only is the first suspect. */
    private Sentence differs(int node, long index) {
        FirstApplication first = firsts.get(index);
        long own = restoredIndexes[node];
        long other = first.restoredIndex();
        return own == other
                ? sameEntries(node, index)
                : Sentence.of(
                        node(own > other ? node : first.node()),
                        " was restored from the snapshot of ",
                        index(Math.max(own, other)),
                        ", so snapshot or restore may omit a field: ",
                        sameEntries(node, index));
    }

    private Sentence sameEntries(int node, long index) {
        int first = firsts.get(index).node();
        return node == first
                ? Sentence.of(node(node), " applied the entries up to ", index(index), " again, and this time it")
                : Sentence.of(
                        node(node),
                        " and ",
                        node(first),
                        " applied the same entries up to ",
                        index(index),
                        ", but ",
                        node(node));
    }

    /** The node that applied the index first, as the other side of a comparison. */
    private static String before(int node, FirstApplication first) {
        return node == first.node() ? "the first time it" : "n" + first.node();
    }

    private static String hex(long high, long low) {
        HexFormat format = HexFormat.of();
        return format.toHexDigits(high) + format.toHexDigits(low);
    }
}
