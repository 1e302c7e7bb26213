package dev.seaworthy.sim.oracle.conformance;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Checks the work of a leader during one term: what it sends to each member ({@link MemberFlowOracle}), and that it
 * steps down for lack of a quorum exactly when it has not heard from one for an election timeout (thesis §6.2).
 */
final class FlowOracle {
    static final String FLOW = "Flow";

    private final ProcessGhostState process;
    private final List<MemberFlowOracle> members = new ArrayList<>();

    /** When to check next that the leader has a quorum. */
    private long countsAtNanos;

    /**
     * Whether the leader waits for a member that it has instructed to campaign, which is silent while it syncs its
     * vote.
     */
    private boolean handsOver;

    /** When the uncommitted entries of its term were appended, oldest first. */
    private final ArrayDeque<Appended> uncommitted = new ArrayDeque<>();

    private long longestCommitNanos;

    private record Appended(long index, long nanos) {}

    FlowOracle(ProcessGhostState process) {
        this.process = process;
        activate(process.ghost.electorate(process.node).configuration());
    }

    /** A message of the leader's term has arrived. */
    void received(Message message) {
        MemberFlowOracle member = of(message.from());
        if (member != null) {
            member.received(message);
        }
    }

    void onHostContact(ToLongFunction<Member> contactNanos) {
        members.forEach(member -> member.onHostContact(contactNanos.applyAsLong(member.member)));
    }

    void onCorrection(Member member, long index) {
        if (of(member) != null
                && process.ghost
                        .electorate(process.node)
                        .configuration()
                        .learners()
                        .contains(member)) {
            of(member).correctionIndex = index;
        }
    }

    void decided(Effect effect) {
        if (effect instanceof Effect.SendEntries send) {
            MemberFlowOracle member = of(send.header().to());
            if (member != null) {
                member.onSend(send);
            }
        } else if (effect instanceof Effect.SendChunk send) {
            MemberFlowOracle member = of(send.header().to());
            if (member != null) {
                member.onSend(send);
            }
        } else if (effect instanceof Effect.Send send && send.message() instanceof Message.TimeoutNow) {
            handsOver = true;
        } else if (effect instanceof Effect.AppendLog append) {
            uncommitted.add(new Appended(append.lastIndex(), process.nowNanos));
        } else if (effect instanceof Effect.AppendOwn append) {
            uncommitted.add(new Appended(append.index(), process.nowNanos));
        } else if (effect instanceof Effect.AdvanceCommit commit) {
            while (!uncommitted.isEmpty() && uncommitted.peek().index() <= commit.commitIndex()) {
                longestCommitNanos = Math.max(
                        longestCommitNanos,
                        process.nowNanos - uncommitted.remove().nanos());
            }
        } else if (effect instanceof Effect.EndTransfer) {
            handsOver = false;
        } else if (effect instanceof Effect.ActivateConfiguration active) {
            activate(active.configuration());
        } else if (effect instanceof Effect.ChangeRole change
                && change.reason() == Reason.QUORUM_LOST
                && hasQuorumWithin(process.limits.electionTimeoutMaxNanos(), false)) {
            process.report(FLOW, "QUORUM_NOT_LOST", " steps down although a quorum has answered in time");
        }
    }

    /** The leader wants its next turn at this time. */
    void onDeadline(long deadlineNanos) {
        for (int i = 0; i < members.size(); i++) {
            members.get(i).onDeadline(deadlineNanos);
        }
        if (process.nowNanos >= countsAtNanos) {
            countsAtNanos = process.nowNanos + process.limits.heartbeatNanos();
            // The leader itself counts only with its heartbeats.
            if (!hasQuorumWithin(
                    process.limits.electionTimeoutMaxNanos() * process.backoffFactor()
                            + process.limits.heartbeatNanos()
                            + transferAllowanceNanos(),
                    true)) {
                process.report(
                        FLOW,
                        "LEADS_WITHOUT_QUORUM",
                        " leads on although no quorum has answered for an election timeout");
            }
        }
    }

    /** In a slow cluster, a transfer may take three times as long as a commit. */
    private long transferAllowanceNanos() {
        return handsOver && longestCommitNanos > process.limits.heartbeatNanos() ? 3 * longestCommitNanos : 0;
    }

    /** @param orNew whether a member counts that has not been one for so long */
    private boolean hasQuorumWithin(long nanos, boolean orNew) {
        long since = process.nowNanos - nanos;
        long heard = 0;
        for (MemberFlowOracle member : members) {
            if (member.lastReplyNanos() > since || orNew && member.joinedNanos > since) {
                heard |= process.ghost.roster().bit(member.member);
            }
        }
        return process.isQuorumWith(heard);
    }

    private void activate(Configuration configuration) {
        countsAtNanos = process.nowNanos + process.limits.heartbeatNanos();
        members.removeIf(member -> !configuration.contains(member.member));
        for (Member member : configuration.members()) {
            if (!member.equals(process.options.self()) && of(member) == null) {
                members.add(new MemberFlowOracle(process, member));
            }
        }
    }

    /** Null for a member that is not in the configuration. */
    private MemberFlowOracle of(Member member) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).member.equals(member)) {
                return members.get(i);
            }
        }
        return null;
    }
}
