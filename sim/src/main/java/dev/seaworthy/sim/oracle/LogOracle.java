package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.NodeLogs;
import java.util.Arrays;

/**
 * Checks Leader Append-Only and Log Matching (§5.3), and that cluster time never decreases along a log. Maintains the
 * ghost copies of all replicas' logs on which these checks rely.
 *
 * <p>Log Matching is checked entry by entry: entries of equal index and term must have the same predecessor, kind, time
 * and payload on all nodes; for the first entry after a compacted part, the predecessor is the last compacted entry. By
 * induction over the index, this is the property of the paper.
 */
final class LogOracle {
    static final String LEADER_APPEND_ONLY = "LeaderAppendOnly";
    static final String LOG_MATCHING = "LogMatching";
    static final String CLUSTER_TIME = "ClusterTime";

    private final GhostState ghost;
    private final EntryTree tree;
    private final NodeLogs logs;
    private final ElectionOracle elections;
    private final boolean[] hasRun;
    private final LongMap newestEntryOfTerm = new LongMap();

    LogOracle(GhostState ghost, ElectionOracle elections) {
        this.ghost = ghost;
        this.tree = ghost.tree();
        this.logs = ghost.logs();
        this.elections = elections;
        hasRun = new boolean[ghost.nodes() + 1];
    }

    /** The node starts with the log that it found on its disk. */
    void started(int node, Restored restored) {
        setBase(node, restored.base(), "restored");
        for (LogEntry entry : restored.entries()) {
            // No leader was observed to create a log that existed before the first start.
            place(node, entry, !hasRun[node], "restored");
        }
        hasRun[node] = true;
    }

    /** An entry was appended; it replaces the entries from its index on, if there are any. */
    void appended(int node, LogEntry entry) {
        boolean leads = elections.leadingTerm(node) != 0;
        if (entry.index() <= logs.last(node)) {
            if (leads) {
                reportShortened(node, entry.index(), "replaced");
            }
            logs.truncate(node, entry.index());
        }
        int id = place(node, entry, elections.leadingTerm(node) == entry.term(), "appended");
        if (leads) {
            newestEntryOfTerm.put(elections.leadingTerm(node), id);
        }
    }

    void truncated(int node, long fromIndex) {
        if (elections.leadingTerm(node) != 0 && fromIndex <= logs.last(node)) {
            reportShortened(node, fromIndex, "removed");
        }
        logs.truncate(node, fromIndex);
    }

    /**
     * The node drops the beginning of its log, up to {@code base} (inclusive); its snapshot covers the log up to
     * {@code covered}.
     */
    void compacted(int node, EntryId base, long covered) {
        if (base.index() > covered || base.index() < logs.base(node)) {
            report(
                    "BASE_MOVED",
                    node(node),
                    " starts its log after ",
                    index(base.index()),
                    "; before, it started after ",
                    index(logs.base(node)),
                    ", and its snapshot covers entries up to ",
                    covered);
        } else if (base.index() != 0 && tree.term(logs.at(node, base.index())) != base.term()) {
            report(
                    "BASE_DIFFERS",
                    node(node),
                    " starts its log after the entry of ",
                    term(base.term()),
                    " at ",
                    index(base.index()),
                    ", where it has ",
                    tree.describe(logs.at(node, base.index())));
        } else {
            logs.compact(node, base.index());
        }
    }

    /** A snapshot replaces the node's whole log. */
    void installed(int node, SnapshotMeta snapshot) {
        if (elections.leadingTerm(node) != 0) {
            ghost.report(
                    LEADER_APPEND_ONLY,
                    "LEADER_INSTALLED_SNAPSHOT",
                    leader(node),
                    ", replaced its own log by a snapshot of ",
                    index(snapshot.last().index()));
        }
        setBase(node, snapshot.last(), "installed");
    }

    /** The node has just been elected: from now on its log is the log of its term. */
    void elected(int node) {
        newestEntryOfTerm.put(elections.leadingTerm(node), logs.newest(node));
    }

    /**
     * The newest entry that the leader of this term had in its log while it led;
     * {@link dev.seaworthy.sim.oracle.ghost.EntryTree#NONE} if none is known. Its predecessors are the rest of that
     * log.
     */
    int newestEntryOfLeader(long term) {
        return (int) newestEntryOfTerm.get(term);
    }

    private void setBase(int node, EntryId base, String verb) {
        int id = tree.find(base.index(), base.term());
        if (id == EntryTree.NONE && base.index() != 0) {
            report(
                    "UNKNOWN_BASE",
                    node(node),
                    " ",
                    verb,
                    " a log that begins after the entry of ",
                    index(base.index()),
                    ", ",
                    term(base.term()),
                    ", which was never in any log");
        }
        logs.restart(node, base.index(), id);
    }

    private int place(int node, LogEntry entry, boolean mayCreate, String verb) {
        long last = logs.last(node);
        if (entry.index() != last + 1) {
            report(
                    "GAP",
                    node(node),
                    " ",
                    verb,
                    " ",
                    index(entry.index()),
                    " right after ",
                    index(last),
                    " of its log");
        }
        int predecessor = logs.newest(node);
        int id = tree.find(entry.index(), entry.term());
        if (id == EntryTree.NONE) {
            if (!mayCreate) {
                report(
                        "ENTRY_OF_NOBODY",
                        node(node),
                        " ",
                        verb,
                        " at ",
                        index(entry.index()),
                        " an entry of ",
                        term(entry.term()),
                        " that no leader of that term created");
            }
            checkTime(node, entry, predecessor);
            id = tree.add(entry, predecessor);
        } else {
            compare(node, id, entry, predecessor, verb);
        }
        logs.append(node, id);
        return id;
    }

    private void checkTime(int node, LogEntry entry, int predecessor) {
        if (predecessor != EntryTree.NONE
                && entry.timeNanos() < tree.entry(predecessor).timeNanos()) {
            ghost.report(
                    CLUSTER_TIME,
                    "CLUSTER_TIME_WENT_BACK",
                    node(node),
                    " gave the entry of ",
                    index(entry.index()),
                    " cluster time ",
                    entry.timeNanos(),
                    " ns, but the entry before it has ",
                    tree.entry(predecessor).timeNanos(),
                    " ns");
        }
    }

    private void compare(int node, int id, LogEntry entry, int predecessor, String verb) {
        LogEntry known = tree.entry(id);
        if (tree.predecessor(id) != predecessor) {
            report(
                    "PREDECESSORS_DIFFER",
                    what(node, verb, entry),
                    " after ",
                    tree.describe(predecessor),
                    "; in another log it follows ",
                    tree.describe(tree.predecessor(id)));
        }
        if (known.kind() != entry.kind()) {
            report(
                    "KINDS_DIFFER",
                    what(node, verb, entry),
                    " as ",
                    entry.kind(),
                    "; in another log it is ",
                    known.kind());
        }
        if (known.timeNanos() != entry.timeNanos()) {
            report(
                    "TIMES_DIFFER",
                    what(node, verb, entry),
                    " with cluster time ",
                    entry.timeNanos(),
                    " ns; in another log it has ",
                    known.timeNanos(),
                    " ns");
        }
        if (!Arrays.equals(known.payload(), entry.payload())) {
            report(
                    "PAYLOADS_DIFFER",
                    what(node, verb, entry),
                    " with a payload that differs from the one in another log");
        }
    }

    private static Sentence what(int node, String verb, LogEntry entry) {
        return Sentence.of(node(node), " ", verb, " the entry of ", index(entry.index()), ", ", term(entry.term()));
    }

    private Sentence leader(int node) {
        return Sentence.of(node(node), ", leader of ", term(elections.leadingTerm(node)));
    }

    private void reportShortened(int node, long fromIndex, String verb) {
        ghost.report(
                LEADER_APPEND_ONLY,
                "LEADER_SHORTENED_LOG",
                leader(node),
                ", ",
                verb,
                " entries of its own log from ",
                index(fromIndex),
                " to ",
                logs.last(node));
    }

    private void report(String code, Object... story) {
        ghost.report(LOG_MATCHING, code, story);
    }
}
