package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.QuorumConfiguration;

/**
 * Checks that committed entries are on the disks of a quorum, in the log or covered by a snapshot, and stay there: when
 * a leader commits, when a client is notified, when a disk has removed entries, and when a node has restarted without
 * some of them.
 *
 * <p>Quorums are counted by member, in the configuration that decided: a node's new disk does not count for its old
 * one, and quorums of both halves of a joint configuration must hold the entry. Entries that an injected fault removed
 * from a disk still count, except in a decision of a leader that has heard of the loss.
 */
final class QuorumOracle {
    static final String DURABLE_ON_QUORUM = "DurableOnQuorum";

    private final GhostState ghost;
    private final ElectionOracle elections;
    private final CommitOracle commits;
    private final DataLossTracker losses;
    private final RecoveryOracle recoveries;
    private final long[] truncatedFrom;
    private final long[] committedThen;
    /** The configuration of the last decision by the leader of the newest term, and that term. */
    private QuorumConfiguration decidedIn;

    private long decidedInTerm;

    QuorumOracle(
            GhostState ghost,
            ElectionOracle elections,
            CommitOracle commits,
            DataLossTracker losses,
            RecoveryOracle recoveries) {
        this.ghost = ghost;
        this.elections = elections;
        this.commits = commits;
        this.losses = losses;
        this.recoveries = recoveries;
        decidedIn = ghost.tree().electorate(EntryTree.NONE);
        truncatedFrom = new long[ghost.nodes() + 1];
        committedThen = new long[ghost.nodes() + 1];
    }

    /** The node starts with the log that it found on its disk. */
    void started(int node) {
        truncatedFrom[node] = 0;
        checkAll(ghost.logs().last(node) + 1, commits.last(), "after n" + node + " restarted");
    }

    void wiped(int node) {
        truncatedFrom[node] = 0;
    }

    /** A recovery has committed a log that only these members have. */
    void recovered(QuorumConfiguration holders) {
        decidedIn = holders;
        decidedInTerm = 0;
    }

    /** The node's in-memory log loses its entries from this index (inclusive) on; its disk will follow. */
    void truncated(int node, long fromIndex) {
        boolean pending = truncatedFrom[node] != 0;
        truncatedFrom[node] = pending ? Math.min(truncatedFrom[node], fromIndex) : fromIndex;
        committedThen[node] = commits.last();
    }

    /** A write of the node became durable. */
    void durable(int node) {
        long from = truncatedFrom[node];
        if (from == 0) {
            return;
        }
        checkAll(from, committedThen[node], "after n" + node + " removed entries from index " + from + " on");
        long expected = ghost.tree().term(ghost.logs().at(node, from));
        if (ghost.logs().base(node) >= from || ghost.disks().termAt(node, from) == expected) {
            truncatedFrom[node] = 0;
        }
    }

    /** The node, which should be a leader, reports that every entry up to this index is committed. */
    void committed(int node, long index) {
        QuorumConfiguration electorate = ghost.electorate(node);
        if (elections.term(node) >= decidedInTerm) {
            decidedInTerm = elections.term(node);
            decidedIn = electorate;
        }
        int entry = commits.at(index);
        if (!electorate.isQuorum(holders(index, entry, node))) {
            reportMissing(index, entry, electorate, "when n" + node + " committed it");
        }
    }

    /** A client is about to learn that this entry is committed. */
    void acknowledged(long index, long term) {
        int committed = commits.at(index);
        if (committed == EntryTree.NONE || ghost.tree().term(committed) != term) {
            ghost.report(
                    DURABLE_ON_QUORUM,
                    "ANOTHER_ENTRY_ACKNOWLEDGED",
                    "a client was told that the entry of ",
                    term(term),
                    " at ",
                    index(index),
                    " is committed, where ",
                    ghost.tree().describe(committed),
                    " is");
        } else if (!isOnQuorum(index)) {
            reportMissing(index, committed, decidedIn, "when a client was told that it is committed");
        }
    }

    /**
     * Checks the ends of the range first, because a member that holds the last entry holds them all; only a failure
     * requires a search for the first missing entry.
     */
    private void checkAll(long from, long to, String when) {
        if (from > to || isOnQuorum(from) && isOnQuorum(to)) {
            return;
        }
        long missing = from;
        while (isOnQuorum(missing)) {
            missing++;
        }
        reportMissing(missing, commits.at(missing), decidedIn, when);
    }

    private boolean isOnQuorum(long index) {
        return decidedIn.isQuorum(holders(index, commits.at(index), 0));
    }

    /**
     * The members that hold the entry, or held it until an injected fault removed it, as bits.
     *
     * @param leader the leader whose decision relies on it, so that losses it has heard of do not count as held; 0 for
     *     none
     */
    private long holders(long index, int entry, int leader) {
        long holders = held(index, ghost.tree().term(entry));
        long lost = losses.members() & ~holders;
        for (int member = 0; lost >>> member != 0; member++) {
            boolean mayCount = (lost & 1L << member) != 0;
            long heard = leader == 0 ? -1 : recoveries.knownIncarnation(leader, member);
            if (mayCount && losses.excuses(member, index, entry, heard)) {
                holders |= 1L << member;
            }
        }
        return holders;
    }

    private long held(long index, long term) {
        long holders = 0;
        for (int node = 1; node <= ghost.nodes(); node++) {
            if (ghost.roster().memberOn(node) != null && ghost.holds(node, index, term)) {
                holders |= ghost.roster().bitOn(node);
            }
        }
        return holders;
    }

    private void reportMissing(long index, int entry, QuorumConfiguration electorate, String when) {
        long term = ghost.tree().term(entry);
        long held = held(index, term);
        long holders = held & electorate.voters();
        long others = held & ~electorate.voters();
        ghost.report(
                DURABLE_ON_QUORUM,
                "NOT_ON_QUORUM",
                "the committed entry of ",
                index(index),
                ", ",
                term(term),
                " was ",
                (holders == 0
                        ? "on no voter's disk "
                        : (Long.bitCount(holders) == 1 ? "only on the disk of " : "only on the disks of ")
                                + ghost.roster().names(holders) + " "),
                when,
                "; ",
                electorate.describeQuorum(ghost.roster()),
                (others == 0
                        ? ""
                        : "; " + ghost.roster().names(others)
                                + " also had it on disk, but did not vote in that configuration"));
    }
}
