package dev.seaworthy.engine.core;

import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.util.List;

/** Decides which entries are committed (§5.3, §5.4.2) and which reads are linearizable (thesis §6.4). */
final class Commitment {
    private final CoreState state;

    Commitment(CoreState state) {
        this.state = state;
    }

    /** Advances commitIndex as far as a quorum's durable logs allow. Returns whether it has grown. */
    boolean advance(Leader leader) {
        if (state.commitIndex == state.log.lastIndex()) {
            return false;
        }
        long replicated = Quorum.reached(state.configuration(), member -> matchIndex(leader, member));
        // §5.4.2: counting replicas commits only entries of the leader's own term; earlier ones are committed with
        // them.
        if (replicated <= state.commitIndex || state.log.termAt(replicated) != state.term()) {
            return false;
        }
        state.commitIndex = replicated;
        state.effects.add(new Effect.AdvanceCommit(replicated));
        if (state.limits().commitDelayNanos() > 0 && leader.commitDeadlineNanos == Long.MAX_VALUE) {
            leader.commitDeadlineNanos = state.nowNanos + state.limits().commitDelayNanos();
        }
        state.backoff.onCommitInTerm();
        leader.commitLatency.onCompleted(replicated, state.nowNanos);
        leader.reads().onCommittedInTerm(replicated);
        confirmReads(leader);
        return true;
    }

    /**
     * Advances commitIndex to {@code index}: the leader has committed the entries up to it, and the logs are known to
     * match that far.
     */
    void followTo(long index) {
        if (index > state.commitIndex) {
            state.commitIndex = index;
            state.effects.add(new Effect.AdvanceCommit(index));
            if (state.log.termAt(index) == state.term()) {
                state.backoff.onCommitInTerm();
            }
        }
    }

    Admission read() {
        if (state.role instanceof Leader leader) {
            long sequence = leader.reads()
                    .accept(state.commitIndex, leader.hasCommittedInTerm(state.commitIndex), deadlineNanos());
            confirmReads(leader);
            return new Admission(sequence, null);
        }
        Member leader = state.role.leader();
        if (leader == null) {
            return new Admission(0, Reason.NO_LEADER);
        }
        return new Admission(state.askedReads.accept(deadlineNanos() + state.backoff.forwardingNanos()), null);
    }

    /** When a read that is accepted now times out. */
    private long deadlineNanos() {
        return state.backoff.readDeadlineNanos(state.nowNanos);
    }

    /**
     * Accepts a read that a follower or learner forwards for its clients. A node that has been removed gets no reply,
     * because it no longer receives the entries that its read would have to wait for.
     */
    void onReadIndex(Message.ReadIndex message) {
        if (state.role instanceof Leader leader) {
            if (leader.progressOf(message.from()) == null) {
                state.probes.hit(ReplicaProbe.READ_INDEX_FROM_NON_MEMBER);
                state.ignore(message, Reason.UNKNOWN_SENDER);
                return;
            }
            leader.reads()
                    .accept(
                            state.commitIndex,
                            leader.hasCommittedInTerm(state.commitIndex),
                            message.from(),
                            message.boot(),
                            message.sequence(),
                            deadlineNanos());
            confirmReads(leader);
        } else {
            state.ignore(message, Reason.UNEXPECTED_IN_ROLE);
        }
    }

    void onReadIndexReply(Message.ReadIndexReply message) {
        if (!message.from().equals(state.role.leader()) || message.boot() != state.askedReads.boot()) {
            state.ignore(message, Reason.UNEXPECTED_IN_ROLE);
        } else if (message.sequence() > state.askedReads.lastSequence()) {
            state.ignore(message, Reason.IMPOSSIBLE_INDEX);
        } else {
            if (state.askedReads.hasTimedOut(message.sequence())) {
                state.probes.hit(ReplicaProbe.READ_CONFIRMED_AFTER_TIMEOUT);
                state.backoff.onLateRead(
                        state.askedReads.timedOutNanos() - state.backoff.forwardingNanos(), state.nowNanos);
            }
            state.askedReads.onReply(message.sequence(), message.readIndex(), state.effects);
        }
    }

    /** Sends the leader one request for all reads that have arrived since the last one. */
    void flushAskedReads() {
        if (state.askedReads.isAskDue() && state.role.leader() != null) {
            state.askedReads.asked(state.nowNanos + state.limits().heartbeatNanos());
            state.send(new Message.ReadIndex(
                    state.self(),
                    state.role.leader(),
                    state.term(),
                    state.askedReads.boot(),
                    state.askedReads.lastSequence()));
        }
    }

    /** Completes the reads that a lease covers or that a quorum has confirmed since they were accepted. */
    void confirmReads(Leader leader) {
        Reads reads = leader.reads();
        if (reads.isEmpty()) {
            return;
        }
        long confirmed = holdsLease(leader)
                ? reads.lastSequence()
                : Quorum.reached(state.configuration(), member -> {
                    if (member.equals(state.self())) {
                        return reads.lastSequence();
                    }
                    Progress peer = leader.progressOf(member);
                    return peer == null ? 0 : peer.readSequence();
                });
        reads.onConfirmed(confirmed, state);
    }

    /**
     * Whether this leader holds a lease (thesis §6.4.1). A quorum that has answered a round elects no other leader for
     * the minimum election timeout. The lease begins when the leader sent that round, not when the answers arrived, and
     * is shortened by the clock drift bound.
     *
     * <p>Only the configuration in force counts. A candidate that could win without these voters would know only a
     * configuration at least two changes older. Its log would then lack the committed change in between, so it cannot
     * win.
     */
    boolean holdsLease(Leader leader) {
        ClockBound clock = state.options.leaseClock();
        if (clock == null || leader.isLeaseVoid() || !allKeepPromises()) {
            return false;
        }
        long since = Quorum.reached(state.configuration(), member -> {
            if (member.equals(state.self())) {
                return state.nowNanos;
            }
            Progress peer = leader.progressOf(member);
            return peer == null ? Long.MIN_VALUE : peer.roundLeftNanos();
        });
        return state.nowNanos < since + clock.shortened(state.limits().electionTimeoutMinNanos());
    }

    /** Whether every voter keeps its promise across a restart; voters of older releases may forget it. */
    private boolean allKeepPromises() {
        return keepPromises(state.configuration().voters())
                && keepPromises(state.configuration().outgoing());
    }

    private boolean keepPromises(List<Member> voters) {
        for (int i = 0; i < voters.size(); i++) {
            Member voter = voters.get(i);
            if (!voter.equals(state.self()) && !state.bothHave(voter, Capabilities.LEASE)) {
                return false;
            }
        }
        return true;
    }

    private long matchIndex(Leader leader, Member member) {
        if (member.equals(state.self())) {
            // The leader counts like any other replica: by what is durable, not by what it has appended.
            return state.durability.durableIndex();
        }
        Progress peer = leader.progressOf(member);
        return peer == null ? 0 : peer.matchIndex();
    }
}
