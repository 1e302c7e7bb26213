package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import java.util.Arrays;

/**
 * Checks that a replica whose disk lost acknowledged entries announces the loss with a new incarnation, and that it
 * neither votes, nor grants pre-votes, nor campaigns until it again holds everything that its leader had when the
 * leader first heard of that incarnation.
 */
final class RecoveryOracle {
    static final String RECOVERY = "Recovery";

    private final GhostState ghost;
    private final ElectionOracle elections;
    private final CommitOracle commits;
    private final DataLossTracker losses;
    private final boolean[] hasLost;
    private final boolean[] recovering;
    private final boolean[] rolledBack;

    /** The newest incarnation before a rollback. A leader may have seen its recovery end on the newer disk. */
    private final long[] rolledBackFrom;
    /**
     * Per leader, the term in which it was last elected, and the newest incarnation of each member it has heard of
     * since.
     */
    private final long[] electedIn;

    private final long[][] knownIncarnation;
    /** Per leader and member, the newest entry the leader had when it first heard of that incarnation. */
    private final int[][] newestThen;

    RecoveryOracle(GhostState ghost, ElectionOracle elections, CommitOracle commits, DataLossTracker losses) {
        this.ghost = ghost;
        this.elections = elections;
        this.commits = commits;
        this.losses = losses;
        int nodes = ghost.nodes() + 1;
        hasLost = new boolean[nodes];
        recovering = new boolean[nodes];
        rolledBack = new boolean[nodes];
        rolledBackFrom = new long[nodes];
        electedIn = new long[nodes];
        knownIncarnation = new long[nodes][Long.SIZE];
        newestThen = new int[nodes][Long.SIZE];
    }

    /** The disk of the machine, which is down, loses entries it may have acknowledged. */
    void lost(int node) {
        hasLost[node] = true;
    }

    /** The machine loses its whole disk, and is a new member from now on. */
    void wiped(int node) {
        hasLost[node] = false;
        recovering[node] = false;
        rolledBack[node] = false;
        rolledBackFrom[node] = 0;
    }

    /** Its disk goes back in time, which the machine can learn only from others. */
    void rolledBack(int node) {
        rolledBack[node] = true;
        rolledBackFrom[node] =
                Math.max(rolledBackFrom[node], ghost.hardState(node).incarnation());
    }

    /** The replica may begin a recovery while it runs, although it has lost nothing itself. */
    void mayRecover(int node) {
        rolledBack[node] = true;
    }

    boolean wasRolledBack(int node) {
        return rolledBack[node];
    }

    void started(int node, HardState state) {
        if (hasLost[node] && !state.recovering()) {
            report(
                    "LOSS_NOT_RECOVERED",
                    node,
                    " lost entries that it may have acknowledged, but starts without recovering them");
        }
        hasLost[node] = false;
        recovering[node] = state.recovering();
    }

    /** Whether the machine has not yet recovered what its disk lost. */
    boolean isRecovering(int node) {
        return hasLost[node] || recovering[node];
    }

    /** The node has just become leader, and knows nothing of the others' incarnations. */
    void elected(int node, long term) {
        electedIn[node] = term;
        Arrays.fill(knownIncarnation[node], -1);
    }

    /** A message arrived at the node. */
    void received(int node, Message message) {
        long incarnation = -1;
        if (message instanceof Message.AppendEntriesReply reply) {
            incarnation = reply.incarnation();
        } else if (message instanceof Message.InstallSnapshotReply reply) {
            incarnation = reply.incarnation();
        }
        if (incarnation >= 0
                && elections.leadingTerm(node) == message.term()
                && message.to().equals(ghost.roster().memberOn(node))) {
            onIncarnationSeen(node, ghost.roster().number(message.from()), incarnation);
        }
    }

    private void onIncarnationSeen(int leader, int member, long incarnation) {
        if (incarnation > knownIncarnation[leader][member]) {
            knownIncarnation[leader][member] = incarnation;
            newestThen[leader][member] = ghost.logs().newest(leader);
        }
    }

    /**
     * The newest incarnation of the member that the leader has heard of in its term; -1 if there is none, or if the
     * node is not a leader.
     */
    long knownIncarnation(int leader, int member) {
        return elections.leadingTerm(leader) == 0 ? -1 : knownIncarnation[leader][member];
    }

    /** The node is about to save this hard state. */
    void hardStateSaved(int node, HardState state) {
        HardState before = ghost.hardState(node);
        if (rolledBack[node]
                && state.incarnation() > before.incarnation()
                && state.recovering()
                && state.votedFor() != null) {
            recovering[node] = true;
            return;
        }
        if (state.incarnation() != before.incarnation() || state.recovering() && !before.recovering()) {
            report("RECOVERY_CHANGED", node, " went from ", describe(before), " to ", describe(state), " while it ran");
        }
        boolean hasVoted = state.votedFor() != null
                && (state.term() != before.term() || !state.votedFor().equals(before.votedFor()));
        if (hasVoted && isRecovering(node)) {
            onGrant(node, state.votedFor(), "its vote");
        }
        if (recovering[node] && !state.recovering()) {
            recovering[node] = false;
            if (!rolledBack[node] || state.incarnation() > rolledBackFrom[node]) {
                checkRecovered(node, state);
                losses.regained(node);
            }
        }
    }

    private void checkRecovered(int node, HardState state) {
        int leader = elections.leaderOf(state.term());
        int member = ghost.roster().numberOn(node);
        if (leader == 0) {
            report(
                    "RECOVERED_WITHOUT_LEADER",
                    node,
                    " stopped recovering in ",
                    term(state.term()),
                    ", which never had a leader");
        } else if (electedIn[leader] == state.term()) {
            if (knownIncarnation[leader][member] < state.incarnation()) {
                report(
                        "RECOVERED_UNHEARD",
                        node,
                        " stopped recovering although ",
                        node(leader),
                        ", leader of ",
                        term(state.term()),
                        ", had never heard of incarnation ",
                        state.incarnation());
            } else {
                checkHolds(node, leader, newestThen[leader][member]);
            }
        }
        long missing = losses.stillMissing(node, commits);
        if (missing != 0) {
            report(
                    "RECOVERED_WITHOUT_COMMITTED",
                    node,
                    " stopped recovering although its disk does not hold the committed entry of ",
                    index(missing),
                    " again, which it had lost");
        }
    }

    private void checkHolds(int node, int leader, int entry) {
        long index = ghost.tree().index(entry);
        if (entry != EntryTree.NONE && !ghost.holds(node, index, ghost.tree().term(entry))) {
            report(
                    "RECOVERED_TOO_EARLY",
                    node,
                    " stopped recovering although its disk does not hold ",
                    index(index),
                    ", up to which ",
                    node(leader),
                    " had entries when it first heard of the loss");
        }
    }

    void roleChanged(int node, RoleName role) {
        if (role != RoleName.FOLLOWER && isRecovering(node)) {
            report("ROLE_WHILE_RECOVERING", node, " became ", role, " although it is recovering");
        }
    }

    /** The node asks for votes or pre-votes. */
    void onCampaign(int node, long term) {
        if (isRecovering(node)) {
            report("CAMPAIGN_WHILE_RECOVERING", node, " campaigns for ", term(term), " although it is recovering");
        }
    }

    /** The node sends its vote to a candidate. It may repeat a vote that it cast before it lost anything. */
    void onVote(int node, Member candidate) {
        if (!candidate.equals(ghost.hardState(node).votedFor())) {
            onGrant(node, candidate, "its vote");
        }
    }

    /** The node grants a vote or a pre-vote. */
    void onGrant(int node, Member candidate, String what) {
        if (isRecovering(node)) {
            report(
                    "VOTE_WHILE_RECOVERING",
                    node,
                    " gives ",
                    MemberName.in(candidate),
                    " ",
                    what,
                    " although it is recovering");
        }
    }

    /** The node reports how much of the log it holds, as a replica of this incarnation. */
    void onLogReport(int node, long incarnation) {
        if (incarnation != ghost.hardState(node).incarnation()) {
            report(
                    "WRONG_INCARNATION",
                    node,
                    " of incarnation ",
                    ghost.hardState(node).incarnation(),
                    " answers its leader with incarnation ",
                    incarnation);
        }
    }

    private static String describe(HardState state) {
        return "incarnation " + state.incarnation() + (state.recovering() ? ", recovering" : "");
    }

    private void report(String code, int node, Object... story) {
        ghost.report(RECOVERY, code, node(node), Sentence.of(story));
    }
}
