package dev.seaworthy.engine.host;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Fitness;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.LeadershipEvents;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a host of many groups needs of each replica, beyond its inputs. Not thread safe, and not part of the supported
 * API.
 */
@ApiStatus.Internal
public final class ReplicaControl {
    private final Replica replica;
    private final RaftCore core;

    /** Controls this replica. */
    public ReplicaControl(Replica replica) {
        this.replica = replica;
        core = replica.core();
    }

    /** Like {@link Replica#start}, but leaves the first run to the caller. */
    public void start(long now) {
        replica.begin(now);
    }

    /** Queues a task for the next run. It is dropped if the replica has halted. */
    public void execute(Runnable task) {
        replica.execute(task);
    }

    /** Like a linearizable read that does not call the state machine. The answer is empty. */
    public void readBarrier(ReadOutcome.Listener listener) {
        replica.read(PendingReads.BARRIER, listener);
    }

    /** Like {@link Replica#nextDeadlineNanos}, without the heartbeats and timeouts of the core. */
    public long deadlineWhileIdleNanos() {
        return replica.deadlineWith(Long.MAX_VALUE);
    }

    /** Whether a membership change waits for its roll call, and so for the core's timers. */
    public boolean awaitsRollCall() {
        return !replica.parts().changes().isEmpty();
    }

    /** The divergences of the replica's {@linkplain Replica#condition condition}, in constant time. */
    public List<Divergence> divergences() {
        return replica.conditions().divergences();
    }

    /** The replica's condition with other {@linkplain ReplicaCondition#unresponsive unresponsive} members. */
    public ReplicaCondition conditionWith(List<Member> unresponsive) {
        ReplicaCondition own = replica.condition();
        return new ReplicaCondition(
                own.stalled(),
                unresponsive,
                own.divergences(),
                own.splitBrain(),
                own.cloned(),
                own.damaged(),
                own.snapshotWasDamaged());
    }

    /** See {@link ExternalState#hasFailedVerification}. */
    public boolean hasDamagedDatabase() {
        return replica.parts().applier().external().hasFailedVerification();
    }

    /** Whether the snapshot is damaged, or {@linkplain ReplicaCondition#snapshotWasDamaged has lately been}. */
    public boolean hasDamagedSnapshot() {
        return replica.parts().applier().isSnapshotDamaged()
                || replica.conditions().wasSnapshotDamaged();
    }

    /** The size of the newest snapshot and of the entries that were applied after it. */
    public long stateBytes() {
        return replica.parts().applier().stateBytes();
    }

    /** See {@link LeadershipEvents#accepts}. */
    public boolean acceptsSuccessor(Member member, Fitness own, long now) {
        return replica.leadership().accepts(member, own, now);
    }

    /** Whether this replica cannot lead, because its database is abandoned, or an entry has long waited for it. */
    public boolean hasHungDatabase() {
        return replica.hasHungDatabase();
    }

    /** Whether the state machine must not be used, because it has yet to load a snapshot or a checkpoint. */
    public boolean isLoading() {
        return replica.parts().applier().isLoading();
    }

    /** Runs {@code use} as soon as the state machine may be used, or else {@code failed} when the replica halts. */
    public void whenLoaded(Runnable use, Runnable failed) {
        if (isLoading()) {
            replica.readAt(
                    PendingReads.BARRIER, 0, outcome -> (outcome instanceof ReadOutcome.Answered ? use : failed).run());
        } else {
            use.run();
        }
    }

    /**
     * Evicts entries from memory. Entries that are not yet committed and durable always stay.
     *
     * @param bytesMax how many payload bytes may stay
     * @param keepsApplied whether applied entries may stay, for followers that lack them
     * @return whether any entry stays
     */
    public boolean trimLogCache(long bytesMax, boolean keepsApplied) {
        LogCache log = replica.parts().log();
        if (!keepsApplied) {
            log.compactTo(Math.min(replica.appliedIndex(), core.durableIndex()));
        }
        log.evict(Math.min(core.commitIndex(), core.durableIndex()), bytesMax);
        return log.firstIndex() <= log.lastIndex();
    }

    /** The first entry whose payload is in memory. */
    public long firstCachedIndex() {
        return replica.firstCachedIndex();
    }

    /** Halts the replica before it handles any further input, and ends all its requests. */
    public void halt(long now, HaltCode code, String evidence) {
        core.onFailure(now, code, evidence);
        replica.run(now);
    }

    /** Why the replica has halted; null if it has not. */
    public Effect.Halt haltCause() {
        return replica.haltCause();
    }

    /** Whether the replica has halted, and the write that makes its next start halt too is still pending. */
    public boolean isRecordingHalt() {
        return replica.inputs().isRecordingHalt();
    }

    /** Begins a recovery in this incarnation in the next run, unless the replica has reached that incarnation. */
    public void recoverIn(long incarnation) {
        execute(() -> {
            if (core.hardState().incarnation() < incarnation) {
                replica.rollbacks().recoverAfter(incarnation - 1);
            }
        });
    }

    /** Reports that two processes run as this other member. */
    public void onClone(Member member) {
        execute(() -> replica.conditions().onClone(member));
    }

    /** For how long the replica must now have applied nothing to count as stalled. */
    public long stallTimeoutNanos() {
        return replica.conditions().timeoutNanos();
    }
}
