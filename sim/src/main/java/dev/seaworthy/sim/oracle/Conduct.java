package dev.seaworthy.sim.oracle;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RoleName;
import java.util.List;

/**
 * The entry point to the oracles that judge causes: whether one process had a reason for what it did, and did what it
 * had a reason for. {@link Oracles} sees a broken rule when it has done harm, which may take a rare coincidence; these
 * see it when it is broken.
 *
 * <p>Every event must have been reported to {@link Oracles} first. Times are those of the process's own clock, in
 * nanoseconds. Not thread safe.
 */
public final class Conduct {
    /** The names of the properties that are about causes, and about progress before the heal. */
    public static final List<String> PROPERTIES = List.of(
            GrantOracle.VOTE_GRANTED,
            CampaignOracle.CAMPAIGN,
            ReplyOracle.REPLY,
            FlowOracle.FLOW,
            ReadConfirmationOracle.READ_CONFIRMED,
            RollCallOracle.ROLL_CALL,
            CalmOracle.PROGRESS,
            SnapshotScheduleOracle.SNAPSHOT_SCHEDULE);

    private final ProcessGhost process;
    private final GrantOracle grants;
    private final CampaignOracle campaigns;
    private final ReplyOracle replies;

    /** Null unless the process leads. */
    private FlowOracle flow;
    /** Null unless the process leads and {@link #judgesEvidence}. */
    private LeaderOracles leader;

    private final boolean judgesEvidence;

    private boolean halted;

    /**
     * When the oldest write was submitted whose sync the next turn reports; {@link Long#MAX_VALUE} if there is none.
     */
    private long syncedSinceNanos = Long.MAX_VALUE;

    /** The oracles of one term as leader that check the evidence for its reads, commits and changes of voters. */
    private record LeaderOracles(
            ProcessGhost process, AnsweredRounds rounds, ReadConfirmationOracle reads, RollCallOracle rollCalls) {
        static LeaderOracles of(ProcessGhost process) {
            AnsweredRounds rounds = new AnsweredRounds(process);
            return new LeaderOracles(
                    process, rounds, new ReadConfirmationOracle(process, rounds), new RollCallOracle(process, rounds));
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
    public Conduct(Oracles oracles, CoreOptions options, long nowNanos) {
        this(oracles, options, nowNanos, true);
    }

    /**
     * The same, for the explorer, too.
     *
     * @param judgesEvidence whether to check a leader's reads, commits and changes of voters against what it has sent
     *     and received. The explorer does not report all sends, and reaches the harm of these mistakes anyway
     */
    public Conduct(Oracles oracles, CoreOptions options, long nowNanos, boolean judgesEvidence) {
        this.judgesEvidence = judgesEvidence;
        process = new ProcessGhost(oracles.ghost(), options);
        process.nowNanos = nowNanos;
        grants = new GrantOracle(process);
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
        halted |= effect instanceof Effect.Halt;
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
            grants.sends(send.message());
            campaigns.sends(send.message());
            replies.sends(send.message());
        } else if (effect instanceof Effect.Ignore ignore) {
            grants.ignores(ignore);
            replies.ignores();
        } else if (effect instanceof Effect.AdvanceCommit commit) {
            replies.commits(commit.commitIndex());
            if (process.termAt(commit.commitIndex()) == process.hardState.term()) {
                process.termsWithoutCommit = 0;
            }
        } else if (effect instanceof Effect.SaveHardState saved) {
            grants.saves(saved.state());
            campaigns.saves(saved.state());
            process.termsWithoutCommit += saved.state().term() > process.hardState.term() ? 1 : 0;
            campaigns.extendDeadline();
            process.hardState = saved.state();
        } else if (effect instanceof Effect.ChangeRole change) {
            campaigns.becomes(change.role());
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
        process.cause = null;
        if (flow != null) {
            flow.rests(deadlineNanos);
        } else {
            campaigns.rests(deadlineNanos);
        }
    }

    private boolean isOver() {
        return halted || process.ghost.reported();
    }
}
