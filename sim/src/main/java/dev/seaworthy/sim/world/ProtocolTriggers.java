package dev.seaworthy.sim.world;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.scenario.TriggerEvent;
import java.util.function.Consumer;

/** Recognizes the {@link TriggerEvent}s in the effects and messages of one replica. */
public final class ProtocolTriggers {
    private final Consumer<TriggerEvent> listener;
    private Member self;
    private boolean leading;
    private boolean recovering;
    private boolean hasReplied;
    private boolean joint;
    private long acknowledgedIndex;
    private long configurationIndex;
    private long committedConfigurationIndex;

    public ProtocolTriggers(Consumer<TriggerEvent> listener) {
        this.listener = listener;
    }

    /** The replica starts, or starts again. */
    public void onStarted(Member member, HardState found) {
        self = member;
        leading = false;
        joint = false;
        recovering = found.recovering();
        hasReplied = false;
        acknowledgedIndex = 0;
    }

    public boolean isLeading() {
        return leading;
    }

    /** Fires the triggers of faults that wait for such an effect. */
    public void onEffect(Effect effect) {
        if (effect instanceof Effect.SaveHardState saved) {
            boolean isVote = saved.state().votedFor() != null
                    && !saved.state().votedFor().equals(self);
            if (isVote) {
                listener.accept(TriggerEvent.VOTE_CAST);
            }
            if (recovering && !saved.state().recovering()) {
                recovering = false;
                listener.accept(TriggerEvent.RECOVERY_ENDED);
            }
        } else if (effect instanceof Effect.TruncateLog truncation) {
            acknowledgedIndex = Math.min(acknowledgedIndex, truncation.fromIndex() - 1);
            listener.accept(TriggerEvent.TRUNCATED);
        } else if (effect instanceof Effect.AppendLog) {
            listener.accept(leading ? TriggerEvent.LEADER_APPENDED : TriggerEvent.FOLLOWER_APPENDED);
        } else if (effect instanceof Effect.AppendOwn append) {
            appended(append);

        } else if (effect instanceof Effect.CompactLog) {
            listener.accept(TriggerEvent.COMPACTED);
        } else if (effect instanceof Effect.InstallSnapshot) {
            listener.accept(TriggerEvent.SNAPSHOT_INSTALLED);
        } else if (effect instanceof Effect.ChangeRole change) {
            changed(change);
        } else if (effect instanceof Effect.AdvanceCommit commit) {
            committed(commit.commitIndex());
        } else if (effect instanceof Effect.ActivateConfiguration active) {
            joint = active.configuration().isJoint();
            configurationIndex = active.index();
            if (!leading) {
                listener.accept(TriggerEvent.CONFIGURATION_ACTIVE);
            }
        }
    }

    private void appended(Effect.AppendOwn append) {
        listener.accept(TriggerEvent.LEADER_APPENDED);
        if (append.kind() == EntryKind.CONFIGURATION) {
            listener.accept(TriggerEvent.CONFIGURATION_APPENDED);
            if (append.configuration().isJoint()) {
                listener.accept(TriggerEvent.JOINT_ENTERED);
            } else if (joint) {
                listener.accept(TriggerEvent.JOINT_LEFT);
            }
        }
    }

    private void committed(long index) {
        if (leading) {
            listener.accept(TriggerEvent.LEADER_COMMITTED);
        }
        if (configurationIndex > committedConfigurationIndex && index >= configurationIndex) {
            committedConfigurationIndex = configurationIndex;
            listener.accept(TriggerEvent.CONFIGURATION_COMMITTED);
        }
    }

    /** Fires the triggers of faults that wait for such a message to be sent. */
    public void onSent(Message message) {
        if (recovering && !hasReplied && message instanceof Message.AppendEntriesReply) {
            hasReplied = true;
            listener.accept(TriggerEvent.LOSS_REPORTED);
        }
        if (message instanceof Message.RequestVoteReply reply && reply.granted()) {
            listener.accept(TriggerEvent.VOTE_SENT);
        } else if (message instanceof Message.AppendEntriesReply reply
                && reply.success()
                && reply.index() > acknowledgedIndex) {
            acknowledgedIndex = reply.index();
            listener.accept(TriggerEvent.APPEND_ACKED);
        } else if (message instanceof Message.InstallSnapshot) {
            listener.accept(TriggerEvent.CHUNK_SENT);
        } else if (message instanceof Message.TimeoutNow) {
            listener.accept(TriggerEvent.TIMEOUT_NOW_SENT);
        }
    }

    private void changed(Effect.ChangeRole change) {
        boolean led = leading;
        leading = change.role() == RoleName.LEADER;
        if (leading) {
            listener.accept(TriggerEvent.BECAME_LEADER);
        } else if (change.role() == RoleName.CANDIDATE) {
            listener.accept(TriggerEvent.BECAME_CANDIDATE);
        } else if (led && change.reason() != Reason.STARTED) {
            listener.accept(TriggerEvent.STEPPED_DOWN);
        }
    }
}
