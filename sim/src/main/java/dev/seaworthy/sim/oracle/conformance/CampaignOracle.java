package dev.seaworthy.sim.oracle.conformance;

import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.oracle.ghost.LastEntry;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;

/**
 * Checks that a replica asks for pre-votes only after an election timeout (§5.2), that it raises its term only with the
 * pre-votes of a quorum (thesis §9.6) or on a current order of its leader (thesis §3.10), and that its requests say the
 * truth.
 */
final class CampaignOracle {
    static final String CAMPAIGN = "Campaign";

    /** The longest sync that an election timeout may allow for, in longest election timeouts. */
    private static final int SYNC_TIMEOUTS_MAX = 4;

    private final ProcessGhostState process;

    /** When the replica last had a reason to begin its election timeout anew. */
    private long waitsSinceNanos;

    /** The members that have granted a pre-vote since it asked, as bits. */
    private long preVotes;

    private boolean ordered;
    private long latestDeadlineNanos = Long.MIN_VALUE;

    CampaignOracle(ProcessGhostState process) {
        this.process = process;
        waitsSinceNanos = process.nowNanos;
        extendDeadline();
    }

    void received(Message message) {
        if (process.isMessageFromLeader()) {
            waitsSinceNanos = process.nowNanos;
        } else if (message instanceof Message.PreVoteReply reply
                && reply.granted()
                && reply.term() == process.hardState.term()) {
            preVotes |= process.ghost.roster().bit(reply.from());
        }
    }

    /** The leader's host was heard from at this time. */
    void onLeaderContact(long nanos) {
        waitsSinceNanos = Math.max(waitsSinceNanos, nanos);
    }

    void onSave(HardState state) {
        HardState before = process.hardState;
        // A replica that begins a recovery only gives up its vote. RecoveryOracle checks that it stays a follower.
        if (state.votedFor() == null
                || state.recovering()
                || state.term() == before.term() && before.votedFor() != null) {
            return;
        }
        waitsSinceNanos = process.nowNanos;
        if (!state.votedFor().equals(process.options.self())) {
            return;
        }
        ordered = process.cause instanceof Message.TimeoutNow order
                && order.term() == before.term()
                && order.from().nodeId() == process.leaderId
                && order.last().equals(process.lastEntry());
        if (!ordered && !(process.role == RoleName.PRE_CANDIDATE && process.isQuorumWith(preVotes))) {
            process.report(
                    CAMPAIGN,
                    "NO_MANDATE",
                    " campaigns for ",
                    term(state.term()),
                    " with neither the pre-votes of a quorum nor a current order of its leader");
        }
    }

    void onRoleChange(RoleName role) {
        if (role == RoleName.PRE_CANDIDATE) {
            long waitedNanos = process.nowNanos - waitsSinceNanos;
            if (waitedNanos < process.limits.electionTimeoutMinNanos() + priorityNanos()) {
                process.report(
                        CAMPAIGN,
                        "TOO_EARLY",
                        " asks for pre-votes after ",
                        waitedNanos / 1_000_000,
                        " ms, before its election timeout");
            }
            preVotes = 0;
        }
        if (role == RoleName.PRE_CANDIDATE || process.role == RoleName.LEADER) {
            waitsSinceNanos = process.nowNanos;
        }
    }

    void onSend(Message message) {
        EntryId last = LastEntry.of(message);
        if (last == null) {
            return;
        }
        if (!last.equals(process.lastEntry())) {
            process.report(CAMPAIGN, "FALSE_LOG", " campaigns as if its log ended at ", LastEntry.describe(last));
        } else if (message instanceof Message.RequestVote request && request.transfer() != ordered) {
            process.report(CAMPAIGN, "FALSE_ORDER", ordered ? " conceals" : " pretends", " an order to campaign");
        }
    }

    /** The replica, which does not lead, wants its next turn at this time. */
    void onDeadline(long deadlineNanos) {
        if (deadlineNanos > latestDeadlineNanos) {
            process.report(CAMPAIGN, "NO_TIMEOUT", " would sleep through its election timeout");
        }
    }

    /** Allows for an election timeout that starts now, with the current backoff and the latency of the disk. */
    void extendDeadline() {
        Limits limits = process.limits;
        // One whose disk is full lets the others go first.
        long longestNanos = limits.electionTimeoutMaxNanos() + priorityNanos() + limits.electionTimeoutMinNanos();
        long syncNanos = process.longestSyncNanos > limits.heartbeatNanos()
                ? Math.min(process.longestSyncNanos, SYNC_TIMEOUTS_MAX * limits.electionTimeoutMaxNanos())
                : 0;
        latestDeadlineNanos =
                Math.max(latestDeadlineNanos, process.nowNanos + longestNanos * process.backoffFactor() + syncNanos);
    }

    private long priorityNanos() {
        return process.options.electionPriority() * process.limits.electionTimeoutMinNanos();
    }
}
