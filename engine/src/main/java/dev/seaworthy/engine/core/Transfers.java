package dev.seaworthy.engine.core;

import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.util.ArrayList;
import java.util.List;

/**
 * Leadership transfer (thesis §3.10): the leader brings the target up to date, accepts no proposals in the meantime,
 * and then instructs the target to campaign immediately.
 *
 * <p>Once that message has been sent, the target can win an election at any time, whatever other voters have promised.
 * Leases are therefore void for the rest of the term.
 */
final class Transfers {
    /** How many times as long as a commit the leader's own sync must take. Less could be the load of leading. */
    private static final int SLOWER_FACTOR = 4;

    private final CoreState state;

    Transfers(CoreState state) {
        this.state = state;
    }

    /** Begins a transfer to the voter on this node, or to the best-placed one if it is {@link HardState#NOBODY}. */
    Admission begin(long nodeId) {
        if (!(state.role instanceof Leader leader)) {
            return new Admission(0, Reason.NOT_LEADER);
        }
        if (leader.transfer() != null) {
            return new Admission(0, Reason.TRANSFERRING);
        }
        Progress target = nodeId == HardState.NOBODY ? bestTarget(leader) : voterOn(leader, nodeId);
        if (target == null) {
            return new Admission(0, Reason.NO_TARGET);
        }
        // Proposals are refused meanwhile, so a target that is silent already gets no extra time.
        long allowanceNanos = isAlive(target) ? state.quorumAllowanceNanos() : 0;
        begin(leader, target, state.limits().electionTimeoutMaxNanos() + allowanceNanos);
        return new Admission(target.member().nodeId(), null);
    }

    /**
     * Hands over if this leader's disk is full, because it holds up the members that have space. It asks one voter at a
     * time, chosen at random; a voter without space ignores the request. If no voter has space, the leader stays: reads
     * and votes need none.
     */
    void leaveFullDisk(Leader leader) {
        if (state.entryRefusal() != Reason.DISK_FULL || leader.transfer() != null) {
            return;
        }
        List<Progress> others = new ArrayList<>();
        for (Progress peer : leader.peers()) {
            if (isAlive(peer) && mayLead(peer)) {
                others.add(peer);
            }
        }
        if (!others.isEmpty()) {
            state.probes.hit(ReplicaProbe.TRANSFER_FOR_FULL_DISK);
            begin(
                    leader,
                    others.get(state.drawBelow(others.size())),
                    state.limits().diskStallNanos());
        }
    }

    /**
     * Hands over if this leader's disk is slow while the other voters commit quickly: after it has lagged behind them
     * for {@code diskStallNanos} more than it has kept up, or for two heartbeats if its queue is full. Such a leader
     * takes no more writes than its disk does, and one with a database answers only when its own copy is durable.
     */
    void leaveSlowDisk(Leader leader) {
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
            if (begin(HardState.NOBODY).isAccepted()) {
                state.probes.hit(ReplicaProbe.TRANSFER_FOR_SLOW_DISK);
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
            abort(leader, Reason.DISK_FULL);
        }
    }

    /** Instructs the target of a transfer to campaign if its progress has brought it up to date. */
    void onProgress(Leader leader, Progress peer) {
        if (leader.transfer() != null && leader.transfer().target().equals(peer.member())) {
            askIfReady(leader, peer);
        }
    }

    void onTimer(Leader leader) {
        if (leader.transfer() != null && state.nowNanos >= leader.transfer().deadlineNanos()) {

            state.probes.hit(ReplicaProbe.TRANSFER_TIMED_OUT);
            abort(leader, Reason.TRANSFER_TIMED_OUT);
        }
    }

    private void abort(Leader leader, Reason reason) {
        state.effects.add(new Effect.EndTransfer(leader.transfer().target(), reason));
        leader.transfer(null);
    }

    /**
     * Instructs the best-placed voter to campaign if its log is complete, because this leader is about to step down.
     */
    void handOver(Leader leader) {
        Progress bestTarget = bestTarget(leader);
        if (bestTarget != null && hasWholeLog(bestTarget)) {
            askToCampaign(leader, bestTarget.member());
        }
    }

    private void begin(Leader leader, Progress target, long patienceNanos) {
        leader.transfer(new Transfer(target.member(), state.nowNanos + patienceNanos, false));
        askIfReady(leader, target);
    }

    private void askIfReady(Leader leader, Progress target) {
        Transfer transfer = leader.transfer();
        if (!transfer.asked() && hasWholeLog(target)) {
            leader.transfer(new Transfer(transfer.target(), transfer.deadlineNanos(), true));
            askToCampaign(leader, transfer.target());
        }
    }

    private boolean hasWholeLog(Progress member) {
        return member.matchIndex() == state.log.lastIndex();
    }

    private void askToCampaign(Leader leader, Member target) {
        leader.voidLease();
        state.send(new Message.TimeoutNow(state.self(), target, state.term(), state.log.last()));
    }

    private Progress voterOn(Leader leader, long nodeId) {
        for (Progress peer : leader.peers()) {
            if (peer.member().nodeId() == nodeId && mayLead(peer)) {
                return peer;
            }
        }
        return null;
    }

    /** The voter with the highest matchIndex among those heard from recently; null if there is none. */
    private Progress bestTarget(Leader leader) {
        Progress bestTarget = null;
        for (Progress peer : leader.peers()) {
            if (isAlive(peer) && mayLead(peer) && (bestTarget == null || peer.matchIndex() > bestTarget.matchIndex())) {
                bestTarget = peer;
            }
        }
        return bestTarget;
    }

    private boolean isAlive(Progress peer) {
        return state.nowNanos - peer.contactNanos() < state.limits().electionTimeoutMinNanos();
    }

    private boolean mayLead(Progress peer) {
        return state.configuration().voters().contains(peer.member())
                && !state.fullFollowers.contains(peer.member())
                && state.bothHave(peer.member(), Capabilities.TRANSFER);
    }
}
