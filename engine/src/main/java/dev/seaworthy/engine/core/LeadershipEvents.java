package dev.seaworthy.engine.core;

import org.jetbrains.annotations.ApiStatus;

/**
 * The events of a core that concern the choice of its leader. The rules of {@link RaftCore}'s events apply. Not
 * thread-safe, and not part of the supported API.
 */
@ApiStatus.Internal
public final class LeadershipEvents {
    private final RaftCore core;
    private final CoreState state;

    public LeadershipEvents(RaftCore core) {
        this.core = core;
        state = core.state;
    }

    /** The state machine has this fitness. A leader acts on a change at once, and then with each heartbeat. */
    public void onMachineFitness(long nowNanos, Fitness fitness) {
        if (fitness != state.machineFitness) {
            handle(nowNanos, () -> {
                state.machineFitness = fitness;
                if (state.role instanceof Leader leader) {
                    core.policy.leaveUnlessFit(leader);
                }
            });
        }
    }

    /** A follower has reported its {@link #fitness} in the current term. */
    public void onReport(long nowNanos, Member follower, Fitness fitness) {
        handle(nowNanos, () -> core.policy.onReport(follower, fitness));
    }

    /** A voter with a better election priority has long been able to lead. */
    public void onPreferred(long nowNanos, Member voter) {
        handle(nowNanos, () -> core.policy.onPreferred(voter));
    }

    /** A quorum has just answered quickly, and neither knows a leader nor waits for a disk. */
    public void onQuorumIdle(long nowNanos) {
        handle(nowNanos, core.elections::onQuorumIdle);
    }

    private void handle(long nowNanos, Runnable event) {
        if (!core.refusesEvents(nowNanos)) {
            event.run();
            core.finish();
        }
    }

    /** How well this replica could lead. A full disk is left out, because it has a notice of its own. */
    public Fitness fitness(long nowNanos) {
        if (state.isDiskStalled()) {
            return Fitness.UNFIT;
        }
        boolean wasSlowLeader = !state.handovers.allows(state.self(), Fitness.FIT, nowNanos);
        return wasSlowLeader && state.machineFitness == Fitness.FIT ? Fitness.IMPAIRED : state.machineFitness;
    }

    /** Whether this replica leads and, if it had this fitness, would hand over to a member that is alive. */
    public boolean accepts(Member successor, Fitness own, long nowNanos) {
        return state.role instanceof Leader leader && core.policy.accepts(leader.progressOf(successor), own, nowNanos);
    }

    /** From when on {@link #onQuorumIdle} begins a campaign; {@link Long#MAX_VALUE} if the timeout is not doubled. */
    public long usualDeadlineNanos() {
        return state.role.leader() == null ? state.backoff.usualDeadlineNanos() : Long.MAX_VALUE;
    }

    /** How long each of this leader's last two measured commits has taken at least; 0 if it does not lead. */
    public long lastingCommitLatencyNanos() {
        return state.role instanceof Leader leader ? leader.commitLatency.lastingNanos() : 0;
    }
}
