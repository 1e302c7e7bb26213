package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.QuorumConfiguration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that snapshots are what they claim to be (§7): taken at a committed entry, with that entry's term and time and
 * the configuration in force there, so that compaction loses none; equal for equal entries; durable before a log starts
 * from them and for as long as it does; and never older than what they replace.
 */
final class SnapshotOracle {
    static final String SNAPSHOT = "Snapshot";

    private final GhostState ghost;
    private final CommitOracle commits;
    private final ApplyOracle applications;
    /** By index, the first snapshot that was seen. */
    private final Map<Long, SnapshotMeta> firsts = new TreeMap<>();

    private final SnapshotMeta[] saved;
    private final SnapshotMeta[] received;
    /** Per node, the snapshot from which its in-memory log starts; null if there is none. */
    private final SnapshotMeta[] stands;
    /** Per node, the installed snapshot that is not known to be on the disk yet; null if there is none. */
    private final SnapshotMeta[] installing;

    SnapshotOracle(GhostState ghost, CommitOracle commits, ApplyOracle applications) {
        this.ghost = ghost;
        this.commits = commits;
        this.applications = applications;
        saved = new SnapshotMeta[ghost.nodes() + 1];
        received = new SnapshotMeta[ghost.nodes() + 1];
        stands = new SnapshotMeta[ghost.nodes() + 1];
        installing = new SnapshotMeta[ghost.nodes() + 1];
    }

    /**
     * The node starts.
     *
     * @param start the start of its log; null if the log was never compacted
     */
    void started(int node, LogStart start) {
        saved[node] = start == null ? null : start.snapshot();
        stands[node] = saved[node];
        received[node] = null;
        installing[node] = null;
        if (start != null) {
            check(node, start.snapshot(), "restored");
        }
    }

    void wiped(int node) {
        started(node, null);
    }

    /** A recovery has replaced the committed entries from this index on. */
    void forgetFrom(long index) {
        firsts.keySet().removeIf(it -> it >= index);
    }

    /** A snapshot that the node took itself is durable. */
    void saved(int node, SnapshotMeta snapshot) {
        long index = snapshot.last().index();
        if (index > applications.appliedIndex(node)) {
            report(
                    "SAVED_AHEAD",
                    did(node, "saved", snapshot),
                    ", but had only applied ",
                    index(applications.appliedIndex(node)));
        }
        check(node, snapshot, "saved");
        saved[node] = snapshot;
    }

    /** All of a snapshot has arrived at the node. */
    void received(int node, SnapshotMeta snapshot, boolean sound) {
        check(node, snapshot, "received");
        received[node] = sound ? snapshot : null;
    }

    /** From now on the node's log starts from this snapshot. */
    void compacted(int node, SnapshotMeta snapshot) {
        check(node, snapshot, "compacts its log after");
        if (!snapshot.equals(saved[node]) && !snapshot.equals(received[node])) {
            report("COMPACTED_BEFORE_DURABLE", did(node, "compacts its log after", snapshot), " that is not durable");
        }
        stands[node] = snapshot;
    }

    /** This snapshot replaces the node's whole log. */
    void installed(int node, SnapshotMeta snapshot) {
        long index = snapshot.last().index();
        check(node, snapshot, "installs");
        if (!snapshot.equals(received[node])) {
            report(
                    "INSTALLED_INCOMPLETE",
                    did(node, "installs", snapshot),
                    " that has not arrived complete and undamaged");
        }
        if (index <= commits.commitIndex(node)) {
            report(
                    "INSTALLED_OVER_COMMITTED",
                    did(node, "installs", snapshot),
                    ", but has committed up to ",
                    index(commits.commitIndex(node)),
                    " itself");
        }
        installing[node] = snapshot;
        stands[node] = snapshot;
    }

    /** The node deletes this snapshot. */
    void dropped(int node, SnapshotMeta snapshot) {
        LogStart start = ghost.disks().start(node);
        boolean onDisk = start != null && start.snapshot().equals(snapshot);
        if (onDisk || snapshot.equals(stands[node])) {
            report(
                    "DROPPED_NEEDED",
                    node(node),
                    " drops the snapshot of ",
                    index(snapshot.last().index()),
                    " that its log ",
                    (onDisk ? "on disk " : ""),
                    "still needs");
        }
    }

    /** A write of the node became durable. If it was an install, no conflicting entry may remain after the snapshot. */
    void durable(int node) {
        SnapshotMeta snapshot = installing[node];
        LogStart start = snapshot == null ? null : ghost.disks().start(node);
        if (start == null || start.snapshot().last().index() < snapshot.last().index()) {
            return;
        }
        installing[node] = null;
        EntryId last = snapshot.last();
        if (!start.base().equals(last)) {
            return;
        }
        long term = ghost.disks().termAt(node, last.index() + 1);
        int next = ghost.tree().find(last.index() + 1, term);
        if (term != 0 && ghost.tree().predecessor(next) != ghost.tree().find(last.index(), last.term())) {
            report(
                    "KEPT_FOREIGN_ENTRY",
                    did(node, "installed", snapshot),
                    ", but kept an entry of ",
                    term(term),
                    " after it that never followed it in any log");
        }
    }

    /** Checks that the snapshot is what it claims to be. */
    void check(int node, SnapshotMeta snapshot, String verb) {
        EntryTree tree = ghost.tree();
        EntryId last = snapshot.last();
        int entry = commits.at(last.index());
        if (entry == EntryTree.NONE || tree.term(entry) != last.term()) {
            report("SNAPSHOT_OF_ANOTHER_ENTRY", what(node, verb, snapshot), commits.whatIsCommitted(last.index()));
            return;
        }
        QuorumConfiguration electorate = tree.electorate(entry);
        if (snapshot.configurationIndex() != electorate.index()
                || !snapshot.configuration().equals(electorate.configuration())) {
            report(
                    "WRONG_CONFIGURATION",
                    what(node, verb, snapshot),
                    " with the configuration of ",
                    index(snapshot.configurationIndex()),
                    ghost.roster().inParentheses(snapshot.configuration()),
                    ", but the configuration of ",
                    index(electorate.index()),
                    ghost.roster().inParentheses(electorate.configuration()),
                    " is in force there");
        }
        if (snapshot.timeNanos() != tree.entry(entry).timeNanos()) {
            report(
                    "WRONG_CLUSTER_TIME",
                    what(node, verb, snapshot),
                    " with cluster time ",
                    snapshot.timeNanos(),
                    " ns, but the entry has ",
                    tree.entry(entry).timeNanos(),
                    " ns");
        }
        SnapshotMeta first = firsts.computeIfAbsent(last.index(), index -> snapshot);
        if (!first.equals(snapshot)) {
            report(
                    "CONTENTS_DIFFER",
                    what(node, verb, snapshot),
                    " whose content differs from the first snapshot of that index: ",
                    content(snapshot),
                    " instead of ",
                    content(first),
                    ghost.difference());
        }
    }

    private static String content(SnapshotMeta snapshot) {
        return snapshot.bytes() + " bytes with digest " + Long.toHexString(snapshot.digestHigh())
                + Long.toHexString(snapshot.digestLow());
    }

    private static Sentence what(int node, String verb, SnapshotMeta snapshot) {
        return Sentence.of(did(node, verb, snapshot), ", ", term(snapshot.last().term()));
    }

    private static Sentence did(int node, String verb, SnapshotMeta snapshot) {
        return Sentence.of(
                node(node), " ", verb, " a snapshot of ", index(snapshot.last().index()));
    }

    private void report(String code, Object... story) {
        ghost.report(SNAPSHOT, code, story);
    }
}
