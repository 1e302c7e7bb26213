package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.NodeLogs;

/**
 * Checks persist before send (figure 2: "updated on stable storage before responding to RPCs"): whatever a message
 * promises is on the sender's disk when the message is sent. The check relies on the meaning of the message, not on the
 * tokens by which the engine achieves this.
 *
 * <p>An acknowledgment up to index i says that the sender's log equals that of the term's leader up to i. While the
 * sender is still in that term, the disk is compared with the sender's in-memory log, starting where the last
 * comparison ended. If a newer term begins while a reply waits for the disk, the log that the reply describes may be
 * gone from memory; then the disk is compared with the log of the leader that the reply answers. Once the disk itself
 * is in the newer term, the entries were durable and may rightly have been replaced since: the reply is merely late.
 *
 * <p>A snapshot on the disk counts as the entries it covers.
 */
final class PersistBeforeSendOracle {
    static final String PERSIST_BEFORE_SEND = "PersistBeforeSend";

    private final GhostState ghost;
    private final EntryTree tree;
    private final NodeLogs logs;
    private final ElectionOracle elections;
    private final LogOracle log;
    private final CommitOracle commits;
    private final long[] verified;

    PersistBeforeSendOracle(GhostState ghost, ElectionOracle elections, LogOracle log, CommitOracle commits) {
        this.ghost = ghost;
        this.tree = ghost.tree();
        this.logs = ghost.logs();
        this.elections = elections;
        this.log = log;
        this.commits = commits;
        verified = new long[ghost.nodes() + 1];
    }

    void started(int node) {
        verified[node] = 0;
    }

    /** The node's in-memory log lost its entries from this index (inclusive) on. */
    void truncated(int node, long fromIndex) {
        verified[node] = Math.min(verified[node], fromIndex - 1);
    }

    /** The node sends a vote, for itself or for another member. */
    void voteSent(int node, long term, Member candidate) {
        HardState durable = ghost.disks().hardState(node);
        if (durable.term() > term || durable.term() == term && candidate.equals(durable.votedFor())) {
            return;
        }
        report(
                "VOTE_NOT_DURABLE",
                node(node),
                " sent its vote for ",
                MemberName.in(candidate),
                " in ",
                term(term),
                whileHolding(durable));
    }

    /** The node reports that it durably holds everything that a snapshot covers. */
    void installed(int node, Message.InstallSnapshotReply reply) {
        HardState durable = ghost.disks().hardState(node);
        if (durable.term() < reply.term()) {
            report(
                    "SNAPSHOT_TERM_NOT_DURABLE",
                    node(node),
                    " reported in ",
                    term(reply.term()),
                    " that it has the snapshot of ",
                    index(reply.last().index()),
                    whileHolding(durable));
        } else if (!ghost.holds(node, reply.last().index(), reply.last().term())) {
            report(
                    "SNAPSHOT_NOT_DURABLE",
                    node(node),
                    " reported that it has the snapshot of ",
                    index(reply.last().index()),
                    ", but its disk has neither the snapshot nor the entries");
        }
    }

    /** The node sends an acknowledgment. */
    void acknowledged(int node, Message.AppendEntriesReply reply) {
        HardState durable = ghost.disks().hardState(node);
        if (durable.term() < reply.term()) {
            report(
                    "ACK_TERM_NOT_DURABLE",
                    node(node),
                    " acknowledged ",
                    index(reply.index()),
                    " in ",
                    term(reply.term()),
                    whileHolding(durable));
        } else if (elections.term(node) <= reply.term()) {
            checkAgainstOwnLog(node, reply);
        } else if (durable.term() == reply.term()) {
            checkAgainstLeadersLog(node, reply);
        }
    }

    private void checkAgainstOwnLog(int node, Message.AppendEntriesReply reply) {
        if (reply.index() > logs.last(node)) {
            report("ACK_BEYOND_LOG", acknowledgment(node, reply), ", but its log ends at ", logs.last(node));
            return;
        }
        long base = logs.base(node);
        if (reply.index() < base) {
            // Of the compacted part, only the committed entry at the index itself is known.
            check(node, reply, reply.index(), commits.at(reply.index()));
            return;
        }
        for (long index = Math.max(verified[node] + 1, base); index <= reply.index(); index++) {
            if (!check(node, reply, index, logs.at(node, index))) {
                return;
            }
            verified[node] = index;
        }
    }

    private boolean check(int node, Message.AppendEntriesReply reply, long index, int expected) {
        boolean holds = index == 0 || ghost.holds(node, index, tree.term(expected));
        if (!holds) {
            reportMissing(node, reply, index, tree.term(expected));
        }
        return holds;
    }

    private void checkAgainstLeadersLog(int node, Message.AppendEntriesReply reply) {
        int entry = log.newestEntryOfLeader(reply.term());
        while (tree.index(entry) > reply.index()) {
            entry = tree.predecessor(entry);
        }
        while (tree.index(entry) > verified[node]) {
            if (!check(node, reply, tree.index(entry), entry)) {
                return;
            }
            entry = tree.predecessor(entry);
        }
    }

    private void reportMissing(int node, Message.AppendEntriesReply reply, long index, long term) {
        long durable = ghost.disks().termAt(node, index);
        report(
                "ACK_NOT_DURABLE",
                acknowledgment(node, reply),
                " in ",
                term(reply.term()),
                " while its disk held ",
                (durable == 0 ? "nothing" : "an entry of term " + durable),
                " at ",
                index(index),
                " instead of the entry of ",
                term(term));
    }

    private static Sentence acknowledgment(int node, Message.AppendEntriesReply reply) {
        return Sentence.of(node(node), " acknowledged ", index(reply.index()), " to ", MemberName.in(reply.to()));
    }

    private static String whileHolding(HardState state) {
        return " while its disk held term " + state.term()
                + (state.votedFor() == null ? " and no vote" : " and a vote for " + MemberName.of(state.votedFor()));
    }

    private void report(String code, Object... story) {
        ghost.report(PERSIST_BEFORE_SEND, code, story);
    }
}
