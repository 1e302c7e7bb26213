package dev.seaworthy.sim.oracle.conformance;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The entry point to the oracles that judge causes: whether one process had a reason for what it did, and did what it
 * had a reason for. {@link dev.seaworthy.sim.oracle.Oracles} sees a broken rule when it has done harm, which may take a
 * rare coincidence; these see it when it is broken.
 *
 * <p>Every event must have been reported to {@link dev.seaworthy.sim.oracle.Oracles} first. Times are those of the
 * process's own clock, in nanoseconds. Not thread safe.
 */
public final class ProtocolConformanceOracles {
    /** The names of the properties that are about causes, and about progress before the heal. */
    public static final List<String> PROPERTIES = List.of(
            VoteGrantOracle.VOTE_GRANTED,
            CampaignOracle.CAMPAIGN,
            ReplyOracle.REPLY,
            FlowOracle.FLOW,
            ReadConfirmationOracle.READ_CONFIRMED,
            NewVoterQuorumOracle.ROLL_CALL,
            Obligation.COMMIT.property,
            SnapshotScheduleOracle.SNAPSHOT_SCHEDULE);

    private final ProcessGhostState process;
    private final Oracles oracles;
    private final VoteGrantOracle grants;
    private final CampaignOracle campaigns;
    private final ReplyOracle replies;

    /** Null unless the process leads. */
    private FlowOracle flow;
    /** Null unless the process leads and {@link #judgesEvidence}. */
    private LeaderOracles leader;

    private final boolean judgesEvidence;

    private boolean disabled;

    /**
     * When the oldest write was submitted whose sync the next turn reports; {@link Long#MAX_VALUE} if there is none.
     */
    private long syncedSinceNanos = Long.MAX_VALUE;

    /** The oracles of one term as leader that check the evidence for its reads, commits and changes of voters. */
    private record LeaderOracles(
            ProcessGhostState process,
            AnsweredRounds rounds,
            ReadConfirmationOracle reads,
            NewVoterQuorumOracle rollCalls) {
        static LeaderOracles of(ProcessGhostState process) {
            AnsweredRounds rounds = new AnsweredRounds(process);
            return new LeaderOracles(
                    process,
                    rounds,
                    new ReadConfirmationOracle(process, rounds),
                    new NewVoterQuorumOracle(process, rounds));
        }

        void received(Message message) {
            rounds.received(message);
            reads.received(message);
        }

        void decided(Effect effect) {
            rounds.decided(effect);
            reads.decided(effect);
            rollCalls.decided(effect);
            if (effect instanceof Effect.AdvanceCommit commit
                    && process.termAt(commit.commitIndex()) != process.hardState.term()) {
                // §5.4.2: such an entry can still be replaced, however many replicas have it.
                process.report(
                        FlowOracle.FLOW, "EARLIER_TERM_COUNTED", " commits an entry of an earlier term by counting");
            }
        }
    }

    /** Begins to watch a process that starts now. */
    public ProtocolConformanceOracles(Oracles oracles, CoreOptions options, long nowNanos) {
        this(oracles, options, nowNanos, true);
    }

    /**
     * The same, for the explorer, too.
     *
     * @param judgesEvidence whether to check a leader's reads, commits and changes of voters against what it has sent
     *     and received. The explorer does not report all sends, and reaches the harm of these mistakes anyway
     */
    public ProtocolConformanceOracles(Oracles oracles, CoreOptions options, long nowNanos, boolean judgesEvidence) {
        this.oracles = oracles;
        this.judgesEvidence = judgesEvidence;
        process = new ProcessGhostState(oracles.ghost(), options);
        process.nowNanos = nowNanos;
        grants = new VoteGrantOracle(process);
        campaigns = new CampaignOracle(process);
        replies = new ReplyOracle(process);
    }

    /** The replica begins a turn: everything up to {@link #onTurnEnded} happens at this time. */
    public void onTurn(long nowNanos) {
        process.nowNanos = nowNanos;
        if (syncedSinceNanos != Long.MAX_VALUE) {
            process.longestSyncNanos = Math.max(process.longestSyncNanos, nowNanos - syncedSinceNanos);
            syncedSinceNanos = Long.MAX_VALUE;
        }
        campaigns.extendDeadline();
    }

    /** A write that was submitted at this time is durable. The replica learns that in its next turn. */
    public void onSynced(long submittedNanos) {
        syncedSinceNanos = Math.min(syncedSinceNanos, submittedNanos);
    }

    /** Stops judging this process, as a halt does. */
    public void disable() {
        disabled = true;
    }

    /** A member's state differs. If it is a learner, it may get a snapshot with this entry instead of the log. */
    public void onCorrection(Member member, long index) {
        if (flow != null) {
            flow.onCorrection(member, index);
        }
    }

    /** The heartbeats of a host of many groups stand in for those of its replicas, up to these times. */
    public void onHostContact(ToLongFunction<Member> contactNanos) {
        if (flow != null) {
            flow.onHostContact(contactNanos);
        } else if (process.role == RoleName.FOLLOWER && process.leaderId != HardState.NOBODY) {
            long nanos = contactNanos.applyAsLong(process.ghost.roster().memberOn((int) process.leaderId));
            grants.promiseFrom(nanos);
            campaigns.onLeaderContact(nanos);
        }
    }

    /** The replica is asked to change the members. */
    public void onChangeRequested(Configuration target) {
        if (leader != null) {
            leader.rollCalls().requested(target);
        }
    }

    /** The replica is about to handle a message. */
    public void onReceived(Message message) {
        if (isOver()) {
            return;
        }
        replies.handled();
        process.cause = message.to().equals(process.options.self()) ? message : null;
        if (process.cause != null) {
            grants.received();
            campaigns.received(message);
            replies.received(message);
            if (flow != null && message.term() == process.hardState.term()) {
                flow.received(message);
                if (leader != null) {
                    leader.received(message);
                }
            }
        }
    }

    /** The replica's core has emitted an effect. */
    public void onEffect(Effect effect) {
        disabled |= effect instanceof Effect.Halt;
        if (isOver()) {
            return;
        }
        if (flow != null) {
            flow.decided(effect);
        }
        if (leader != null) {
            leader.decided(effect);
        }
        if (effect instanceof Effect.Send send) {
            grants.onSend(send.message());
            campaigns.onSend(send.message());
            replies.onSend(send.message());
        } else if (effect instanceof Effect.Ignore ignore) {
            grants.onIgnore(ignore);
            replies.onIgnore();
        } else if (effect instanceof Effect.AdvanceCommit commit) {
            replies.onCommit(commit.commitIndex());
            if (process.role == RoleName.LEADER) {
                oracles.onLeaderCommit(process.hardState.term(), commit.commitIndex(), process.nowNanos);
            }
            if (process.termAt(commit.commitIndex()) == process.hardState.term()) {
                process.termsWithoutCommit = 0;
            }
        } else if (effect instanceof Effect.SaveHardState saved) {
            grants.onSave(saved.state());
            campaigns.onSave(saved.state());
            process.termsWithoutCommit += saved.state().term() > process.hardState.term() ? 1 : 0;
            campaigns.extendDeadline();
            process.hardState = saved.state();
        } else if (effect instanceof Effect.ChangeRole change) {
            grants.onRoleChange(change);
            campaigns.onRoleChange(change.role());
            flow = change.role() == RoleName.LEADER ? new FlowOracle(process) : null;
            leader = flow != null && judgesEvidence ? LeaderOracles.of(process) : null;
            process.role = change.role();
            process.leaderId = change.leaderId();
        }
    }

    /** The replica has handled all that had arrived, and wants its next turn at this time. */
    public void onTurnEnded(long deadlineNanos) {
        if (isOver()) {
            return;
        }
        replies.handled();
        grants.requireNoUnheardTerm();
        process.cause = null;
        if (flow != null) {
            flow.onDeadline(deadlineNanos);
        } else {
            campaigns.onDeadline(deadlineNanos);
        }
    }

    private boolean isOver() {
        return disabled || process.ghost.reported();
    }
}
