package dev.seaworthy.engine.core;

/**
 * Leadership transfer (thesis §3.10): the leader brings the target up to date, accepts no proposals in the meantime,
 * and then instructs the target to campaign immediately. {@link LeadershipPolicy} chooses the time and the target.
 *
 * <p>Once that message has been sent, the target can win an election at any time, whatever other voters have promised.
 * Leases are therefore void for the rest of the term.
 */
final class Transfers {

    private final CoreState state;

    Transfers(CoreState state) {
        this.state = state;
    }

    /** Instructs the target of a transfer to campaign if its progress has brought it up to date. */
    void onProgress(Leader leader, Progress peer) {
        if (leader.transfer() != null && leader.transfer().target().equals(peer.member())) {
            askIfReady(leader, peer);
        }
    }

    void abort(Leader leader, Reason reason) {
        state.effects.add(new Effect.EndTransfer(leader.transfer().target(), reason));
        leader.transfer(null);
    }

    /** Instructs a voter to campaign if its log is complete, because this leader is about to step down. */
    void handOver(Leader leader, Progress target) {
        if (hasWholeLog(target)) {
            askToCampaign(leader, target.member());
        }
    }

    void begin(Leader leader, Progress target, long patienceNanos) {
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
}
