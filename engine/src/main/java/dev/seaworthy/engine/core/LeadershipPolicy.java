package dev.seaworthy.engine.core;

import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a leader hands over, and to which voter. {@link Transfers} carries that out. Safety depends on none of
 * these decisions.
 *
 * <p>A transfer blocks proposals, so the better a leader serves, the more it demands of a successor:
 *
 * <ul>
 *   <li>An {@linkplain Fitness#UNFIT unfit} leader, and one that is removed or shuts down, takes the best voter that is
 *       not unfit.
 *   <li>An {@linkplain Fitness#IMPAIRED impaired} leader takes only a fit voter that has caught up, and is not in
 *       {@linkplain HandoverBackoff backoff}.
 *   <li>A fit leader demands the same, and hands over only for a priority, or for the balance between hosts.
 * </ul>
 *
 * <p>Followers of older releases report only a full disk. If they ignore a transfer, the next attempt goes to another
 * voter.
 */
final class LeadershipPolicy {
    /** How many times as long as a commit the leader's own sync must take. Less could be the load of leading. */
    private static final int SLOWER_FACTOR = 4;

    /** A disk counts as hung when it has been silent for this many times {@code diskStallNanos}. */
    private static final int HUNG_STALLS = 4;

    /** A disk that is known to be slow may take this many times as long as its last sync before it counts as hung. */
    private static final int HUNG_SYNCS = 4;

    /** For how many of the longest election timeouts a follower's report holds. */
    private static final int REPORT_TIMEOUTS = 2;

    private final CoreState state;
    private final Transitions transitions;
    private final Transfers transfers;

    LeadershipPolicy(CoreState state, Transitions transitions, Transfers transfers) {
        this.state = state;
        this.transitions = transitions;
        this.transfers = transfers;
    }

    /** Begins a transfer to the voter on this node, or to the best-placed one if it is {@link HardState#NOBODY}. */
    Admission onRequest(long nodeId) {
        if (!(state.role instanceof Leader leader)) {
            return new Admission(0, Reason.NOT_LEADER);
        }
        if (leader.transfer() != null) {
            return new Admission(0, Reason.TRANSFERRING);
        }
        Optional<Progress> target = nodeId == HardState.NOBODY
                ? successor(leader, Fitness.UNFIT)
                : leader.peers().stream()
                        .filter(it -> it.member().nodeId() == nodeId && mayLead(it, state.nowNanos))
                        .findFirst();
        target.ifPresent(it -> begin(leader, it));
        return target.map(it -> new Admission(it.member().nodeId(), null)).orElse(new Admission(0, Reason.NO_TARGET));
    }

    /** A voter has a better election priority than this replica. */
    void onPreferred(Member voter) {
        if (state.role instanceof Leader leader
                && leader.transfer() == null
                && accepts(leader.progressOf(voter), Fitness.FIT, state.nowNanos)) {
            state.probes.hit(ReplicaProbe.TRANSFER_FOR_PRIORITY);
            state.handovers.add(voter, HandoverBackoff.Cause.CHOSEN, state.nowNanos);
            begin(leader, leader.progressOf(voter));
        }
    }

    /** A quorum has found the leader slow. A transfer would have to cross its links, so the term ends instead. */
    void onSlowLeader() {
        if (state.role.leader() != null) {
            state.handovers.add(state.role.leader(), HandoverBackoff.Cause.SLOW, state.nowNanos);
        }
        transitions.leaveSlowLeader();
    }

    /**
     * A leader resumes when its successor syncs its vote too slowly, and the successor's log then falls behind. Only
     * that leader has a backoff for it, but the election that follows may choose another.
     */
    void onElectionLost(Candidate candidacy) {
        if (candidacy.isTransfer() && state.isSlow(state.durability.syncLatency.lastNanos())) {
            rememberSlowDisk();
        }
    }

    void onTimer(Leader leader) {
        if (leader.transfer() != null && state.nowNanos >= leader.transfer().deadlineNanos()) {
            state.probes.hit(ReplicaProbe.TRANSFER_TIMED_OUT);
            state.handovers.add(leader.transfer().target(), HandoverBackoff.Cause.FAILED, state.nowNanos);
            transfers.abort(leader, Reason.TRANSFER_TIMED_OUT);
        }
        if (state.isDiskStalled() && isDiskWorseThanOthers(leader)) {
            // It can still commit through the other members' disks, but may never recover itself.
            state.probes.hit(ReplicaProbe.LEADER_STEPS_DOWN_FOR_DISK);
            rememberSlowDisk();
            stepDown(leader, Reason.DISK_STALLED);
        } else {
            leaveUnlessFit(leader);
            leaveSlowDisk(leader);
        }
    }

    /** Hands over if the disk is full, or the state machine has a fault. Without a successor, the leader stays. */
    void leaveUnlessFit(Leader leader) {
        if (state.entryRefusal() == Reason.DISK_FULL) {
            leave(leader, Fitness.UNFIT, ReplicaProbe.TRANSFER_FOR_FULL_DISK);
        } else if (state.machineFitness != Fitness.FIT) {
            leave(leader, state.machineFitness, ReplicaProbe.TRANSFER_FOR_STATE_MACHINE);
        }
    }

    /** Steps down at once. The best-placed voter is instructed to campaign if its log is complete. */
    void stepDown(Leader leader, Reason reason) {
        successor(leader, Fitness.UNFIT).ifPresent(it -> transfers.handOver(leader, it));
        transitions.becomeFollower(null, reason);
        transitions.resetElectionDeadline();
    }

    void onReport(Member follower, Fitness fitness) {
        if (state.role instanceof Leader leader && leader.progressOf(follower) != null) {
            leader.progressOf(follower)
                    .onFitness(
                            fitness,
                            state.nowNanos + REPORT_TIMEOUTS * state.limits().electionTimeoutMaxNanos());
            if (fitness == Fitness.UNFIT
                    && leader.transfer() != null
                    && leader.transfer().target().equals(follower)) {
                transfers.abort(leader, Reason.TARGET_UNFIT);
            }
        }
    }

    /** Gives up a transfer that is futile now, because it refuses all proposals. */
    void onFullDisks(boolean usesHeadroom, List<Member> followers) {
        state.usesHeadroom = usesHeadroom;
        state.fullFollowers = List.copyOf(followers);
        boolean quorumNeedsThisDisk = usesHeadroom && state.disk == DiskCondition.FULL;
        if (state.role instanceof Leader leader
                && leader.transfer() != null
                && (quorumNeedsThisDisk || followers.contains(leader.transfer().target()))) {
            transfers.abort(leader, Reason.DISK_FULL);
        }
    }

    /**
     * Hands over if this leader's disk is slow while the other voters commit quickly: after it has lagged behind them
     * for {@code diskStallNanos} more than it has kept up, or for two heartbeats if its queue is full. Such a leader
     * takes no more writes than its disk does, and one with a database answers only when its own copy is durable.
     */
    private void leaveSlowDisk(Leader leader) {
        if (state.nowNanos < leader.heartbeatDeadlineNanos) {
            return;
        }
        long syncNanos =
                Math.max(state.durability.syncLatency.lastNanos(), state.durability.silenceNanos(state.nowNanos));
        long commitNanos = leader.commitLatency.lastNanos();
        boolean lags = state.durability.durableIndex() < state.commitIndex
                && state.isSlow(syncNanos)
                && !state.isSlow(commitNanos)
                && syncNanos > SLOWER_FACTOR * commitNanos;
        long stepNanos = state.limits().heartbeatNanos();
        leader.diskLagNanos = Math.max(0, leader.diskLagNanos + (lags ? stepNanos : -stepNanos));
        long patienceNanos =
                state.disk == DiskCondition.BUSY ? stepNanos : state.limits().diskStallNanos();
        if (lags && leader.diskLagNanos > patienceNanos) {
            leader.diskLagNanos = 0;
            leave(leader, Fitness.IMPAIRED, ReplicaProbe.TRANSFER_FOR_SLOW_DISK);
        }
    }

    /**
     * Whether a leader with a stalled disk should be replaced: another voter's disk has taken entries quickly that its
     * own lacks. If all disks are slow, no other leader would do better. A hung disk can also keep the others from
     * showing that theirs are fast, because old entries are read from it; hence the fixed bound.
     */
    private boolean isDiskWorseThanOthers(Leader leader) {
        long hungNanos =
                HUNG_STALLS * state.limits().diskStallNanos() + HUNG_SYNCS * state.durability.syncLatency.lastNanos();
        for (Progress peer : leader.peers()) {
            if (state.configuration().isVoter(peer.member())
                    && peer.matchIndex() > state.durability.durableIndex()
                    && !peer.wasSlowWithin(hungNanos, state.nowNanos, state.limits())) {
                return true;
            }
        }
        return state.durability.silenceNanos(state.nowNanos) > hungNanos;
    }

    private void leave(Leader leader, Fitness own, ReplicaProbe cause) {
        if (leader.transfer() == null) {
            successor(leader, own).ifPresent(it -> {
                state.probes.hit(cause);
                if (own == Fitness.IMPAIRED) {
                    state.handovers.add(it.member(), HandoverBackoff.Cause.CHOSEN, state.nowNanos);
                }
                if (cause == ReplicaProbe.TRANSFER_FOR_SLOW_DISK) {
                    rememberSlowDisk();
                }
                begin(leader, it);
            });
        }
    }

    /** As a follower, this replica would seem fit, and get the leadership back for its priority or for balance. */
    private void rememberSlowDisk() {
        state.handovers.add(state.self(), HandoverBackoff.Cause.CHOSEN, state.nowNanos);
    }

    private void begin(Leader leader, Progress target) {
        // Proposals are refused meanwhile, so a target that is silent already gets no extra time.
        long allowanceNanos = isAlive(target) ? state.quorumAllowanceNanos() : 0;
        transfers.begin(leader, target, state.limits().electionTimeoutMaxNanos() + allowanceNanos);
    }

    private Optional<Progress> successor(Leader leader, Fitness own) {
        long now = state.nowNanos;
        return leader.peers().stream()
                .filter(it -> isAlive(it) && accepts(it, own, now))
                .min(Comparator.comparing((Progress it) -> it.matchIndex() < state.commitIndex && !isCaughtUp(it))
                        .thenComparingLong(it -> state.handovers.sinceNanos(it.member(), now))
                        .thenComparing(it -> it.fitness(now))
                        .thenComparingLong(it -> -it.matchIndex()));
    }

    /** Whether a leader of this fitness would hand over to a peer, which may be null, provided that it is alive. */
    boolean accepts(Progress peer, Fitness own, long nowNanos) {
        return peer != null
                && mayLead(peer, nowNanos)
                && !peer.isRecovering()
                && state.handovers.allows(peer.member(), own, nowNanos)
                && (own == Fitness.UNFIT || peer.fitness(nowNanos) == Fitness.FIT && isCaughtUp(peer));
    }

    private boolean mayLead(Progress peer, long nowNanos) {
        return state.configuration().voters().contains(peer.member())
                && peer.fitness(nowNanos) != Fitness.UNFIT
                && !state.fullFollowers.contains(peer.member())
                && state.hasHeardFrom(peer.member());
    }

    private boolean isCaughtUp(Progress peer) {
        return peer.isCaughtUp(
                state.log.lastIndex(), state.nowNanos, state.limits().electionTimeoutMinNanos());
    }

    private boolean isAlive(Progress peer) {
        return state.nowNanos - peer.contactNanos() < state.limits().electionTimeoutMinNanos();
    }
}
