package dev.seaworthy.engine.core;

import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.util.function.Consumer;

/**
 * Elections: PreVote (thesis §9.6), RequestVote (§5.2, §5.4.1), leader stickiness (thesis §4.2.3), and the step-down of
 * a leader that has lost its quorum (thesis §6.2). These rules depend on each other: PreVote keeps a partitioned node
 * from raising its term, stickiness keeps it from deposing a leader when it returns, and the step-down keeps stickiness
 * from protecting a leader that is of no use.
 */
final class Elections {

    private final CoreState state;
    private final Transitions transitions;
    private final Replication replication;
    private final LeadershipPolicy policy;

    Elections(CoreState state, Transitions transitions, Replication replication, LeadershipPolicy policy) {
        this.state = state;
        this.transitions = transitions;
        this.replication = replication;
        this.policy = policy;
    }

    /**
     * Thesis §4.2.3: a replica that has recently heard from a leader does not help to replace it. This promise depends
     * only on time, not on the current role or term, because leases rely on it (thesis §6.4.1).
     */
    boolean leaderIsAlive() {
        return state.role instanceof Leader || state.nowNanos < state.promisedUntilNanos;
    }

    /**
     * Whether leader stickiness applies to the message: to all vote requests, unless the leader itself wants the
     * election.
     */
    boolean asksForVote(Message message) {
        return message instanceof Message.PreVote
                || message instanceof Message.RequestVote request && !request.transfer();
    }

    void onTimer() {
        if (state.role instanceof Leader leader) {
            state.backoff.onLeaderActive(state.nowNanos);
            policy.onTimer(leader);
            if (state.role instanceof Leader) {
                stepDownWithoutQuorum(leader);
            }
        } else if (state.nowNanos >= state.electionDeadlineNanos) {
            campaign();
        }
        if (state.nowNanos >= state.backoff.retransmitNanos()) {
            retransmit();
        }
    }

    /** A quorum answers quickly, and neither has a leader nor waits for a disk. */
    void onQuorumIdle() {
        if (state.role.leader() == null && state.nowNanos >= state.backoff.usualDeadlineNanos()) {
            state.probes.hit(ReplicaProbe.ELECTION_BACKOFF_SKIPPED);
            campaign();
        }
    }

    void onPreVote(Message.PreVote message) {
        boolean granted = mayVoteFor(message.last());
        state.blocksElection |= !granted && isPromotedOnlyIn(message.last());
        state.send(new Message.PreVoteReply(state.self(), message.from(), state.term(), granted));
    }

    void onPreVoteReply(Message.PreVoteReply message) {
        if (!(state.role instanceof PreCandidate candidacy)) {
            state.ignore(message, Reason.UNEXPECTED_IN_ROLE);
            return;
        }
        candidacy.tally().record(message.from(), message.granted());
        decidePreVote(candidacy);
    }

    void onRequestVote(Message.RequestVote message) {
        Member votedFor = state.hardState.votedFor();
        boolean granted = message.from().equals(votedFor);
        // §5.2: one vote per term, first come, first served.
        if (votedFor == null && mayVoteFor(message.last())) {
            transitions.voteFor(message.from());
            if (state.role instanceof PreCandidate) {
                state.probes.hit(ReplicaProbe.PRE_CANDIDATE_VOTES);
                transitions.becomeFollower(null, Reason.ELECTION_LOST);
            }
            transitions.resetElectionDeadline();
            granted = true;
        }
        state.send(new Message.RequestVoteReply(state.self(), message.from(), state.term(), granted));
    }

    void onRequestVoteReply(Message.RequestVoteReply message) {
        if (!(state.role instanceof Candidate candidacy)) {
            state.ignore(message, Reason.UNEXPECTED_IN_ROLE);
            return;
        }
        candidacy.tally().record(message.from(), message.granted());
        decideVote(candidacy);
    }

    /** Thesis §3.10: the leader has brought this replica up to date and asks it to take over. */
    void onTimeoutNow(Message.TimeoutNow message) {
        if (!(state.role instanceof Follower) || !message.from().equals(state.role.leader())) {
            state.ignore(message, Reason.UNEXPECTED_IN_ROLE);
        } else if (!mayCampaign()) {
            state.probes.hit(ReplicaProbe.TRANSFER_TARGET_CANNOT_CAMPAIGN);
            state.ignore(message, whyNoCampaign());
        } else if (state.disk.refusal() != null) {
            // This replica could not accept entries either. A leader whose disk is full will ask another voter.
            state.ignore(message, state.disk.refusal());
        } else if (!state.log.last().equals(message.last())) {
            // The logs were equal when the leader sent this. Either the leader has appended entries since, or the
            // message belongs to an earlier transfer.
            state.probes.hit(ReplicaProbe.TRANSFER_TARGET_LOG_DIFFERS);
            state.ignore(message, Reason.LOG_DIFFERS);
        } else {
            startElection(Reason.TRANSFER);
        }
    }

    /**
     * Figure 2, candidates: a candidate counts its own vote, but only once it is durable.
     *
     * @param awaitedVote what {@link #awaitsSlowVoteSync} returned before this sync
     */
    void onPersisted(boolean awaitedVote) {
        if (awaitedVote) {
            transitions.resetElectionDeadline();
        }
        if (state.role instanceof Candidate candidacy && state.durability.isPersisted(candidacy.voteIo())) {
            candidacy.tally().record(state.self(), true);
            decideVote(candidacy);
        }
    }

    /**
     * Whether an election is held up by the sync of this replica's own term or vote. Its messages wait for that sync,
     * so the election timeout starts only after it.
     */
    boolean awaitsSlowVoteSync() {
        return state.role.leader() == null && state.isSlow(state.durability.hardStateWaitNanos(state.nowNanos));
    }

    /** Refuses a vote request of an earlier term, so that its sender learns of the newer one. */
    void refuseStale(Message.PreVote message) {
        state.send(new Message.PreVoteReply(state.self(), message.from(), state.term(), false));
    }

    /** Refuses a vote request of an earlier term, so that its sender learns of the newer one. */
    void refuseStale(Message.RequestVote message) {
        state.send(new Message.RequestVoteReply(state.self(), message.from(), state.term(), false));
    }

    private boolean mayCampaign() {
        return (isVoterOrStillNeeded() || state.blocksElection)
                && !state.hardState.recovering()
                && !state.isDiskStalled();
    }

    /**
     * Whether this replica votes in the configuration in force or, until that is committed, in the one before. Thesis
     * §4.2.2: a removed voter may still be needed as leader, because it may be the only one whose log holds the
     * configuration that removes it. The configuration before that one is always committed.
     */
    private boolean isVoterOrStillNeeded() {
        ConfigurationHistory configurations = state.configurations;
        return configurations.active().isVoter(state.self())
                || !state.isConfigurationCommitted()
                        && !configurations.active().voters().isEmpty()
                        && configurations.at(configurations.activeIndex() - 1).isVoter(state.self());
    }

    /**
     * Whether a candidate whose log ends here asks this learner because of a promotion that a later leader has
     * overwritten. That candidate needs a vote that it cannot get, and may refuse its own to the other voters. So this
     * learner campaigns, without a vote of its own. If it wins, it leads until its first commit, as a removed voter
     * does.
     */
    private boolean isPromotedOnlyIn(EntryId candidateLast) {
        return state.configuration().learners().contains(state.self())
                && candidateLast.index() > state.log.base().index()
                && !isUpToDate(candidateLast)
                && !state.log.contains(candidateLast);
    }

    private Reason whyNoCampaign() {
        if (state.hardState.recovering()) {
            return Reason.RECOVERING;
        }
        return state.isDiskStalled() ? Reason.DISK_STALLED : Reason.NOT_A_VOTER;
    }

    private void campaign() {
        if (!mayCampaign() || awaitsSlowVoteSync()) {
            if (state.role.leader() != null) {
                // This replica cannot elect a new leader, but reads that wait for the lost one must not wait forever.
                transitions.becomeFollower(null, Reason.ELECTION_TIMEOUT);
            }
            transitions.resetElectionDeadline();
            return;
        }
        transitions.becomePreCandidate(Reason.ELECTION_TIMEOUT);
        state.backoff.onVotesRequested(state.nowNanos);
        EntryId last = state.log.last();
        forEachOtherVoter(voter -> state.send(new Message.PreVote(state.self(), voter, state.term(), last)));
        decidePreVote((PreCandidate) state.role);
    }

    private void startElection(Reason reason) {
        transitions.becomeCandidate(reason);
        EntryId last = state.log.last();
        boolean transfer = reason == Reason.TRANSFER;
        forEachOtherVoter(
                voter -> state.send(new Message.RequestVote(state.self(), voter, state.term(), last, transfer)));
        // A leader's order overrides stickiness, so it must not be prolonged.
        if (!transfer) {
            state.backoff.onVotesRequested(state.nowNanos);
        }
    }

    /** §5.1: asks the voters again that have not answered, unless the first request may still wait for the disk. */
    private void retransmit() {
        state.backoff.onVotesRequested(state.nowNanos);
        if (!mayCampaign() || awaitsSlowVoteSync()) {
            return;
        }
        EntryId last = state.log.last();
        forEachOtherVoter(voter -> {
            if (state.role instanceof PreCandidate candidacy
                    && !candidacy.tally().hasAnswered(voter)) {
                state.send(new Message.PreVote(state.self(), voter, state.term(), last));
            } else if (state.role instanceof Candidate candidacy
                    && !candidacy.tally().hasAnswered(voter)) {
                state.send(new Message.RequestVote(state.self(), voter, state.term(), last, false));
            }
        });
    }

    private void decidePreVote(PreCandidate candidacy) {
        switch (Quorum.vote(state.configuration(), candidacy.tally())) {
            case WON -> startElection(Reason.PRE_VOTE_WON);
            case LOST -> transitions.becomeFollower(null, Reason.ELECTION_LOST);
            case PENDING -> {}
        }
    }

    private void decideVote(Candidate candidacy) {
        switch (Quorum.vote(state.configuration(), candidacy.tally())) {
            case WON -> {
                transitions.becomeLeader(Reason.ELECTION_WON);
                replication.openTerm();
            }
            case LOST -> {
                policy.onElectionLost(candidacy);
                transitions.becomeFollower(null, Reason.ELECTION_LOST);
            }
            case PENDING -> {}
        }
    }

    private void stepDownWithoutQuorum(Leader leader) {
        // Thesis §6.2: a leader without a quorum only keeps clients from finding a better one.
        long quorumContact = Quorum.reached(state.configuration(), member -> {
            if (member.equals(state.self())) {
                return state.nowNanos;
            }
            Progress peer = leader.progressOf(member);
            return peer == null ? Long.MIN_VALUE : peer.contactNanos();
        });
        long timeoutNanos = state.limits().electionTimeoutMaxNanos() * state.backoff.electionFactor();
        boolean hasOrderedElection =
                leader.transfer() != null && leader.transfer().asked();
        if (hasOrderedElection) {
            // The target is silent while it syncs its vote.
            timeoutNanos += state.quorumAllowanceNanos();
        }
        if (quorumContact <= state.nowNanos - timeoutNanos) {
            transitions.becomeFollower(null, Reason.QUORUM_LOST);
            // Without an election, no voter is syncing a vote, and the others may be unable to win against this log.
            transitions.resetElectionDeadline(hasOrderedElection ? state.syncAllowanceNanos() : 0);
        }
    }

    /**
     * §5.4.1, for PreVote as well. A recovering replica cannot judge, because its log may lack entries that it has
     * acknowledged. A learner does, because it may have been promoted without knowing it yet.
     */
    private boolean mayVoteFor(EntryId candidateLast) {
        return !state.hardState.recovering() && isUpToDate(candidateLast);
    }

    private boolean isUpToDate(EntryId candidateLast) {
        return candidateLast.compareTo(state.log.last()) >= 0;
    }

    private void forEachOtherVoter(Consumer<Member> action) {
        for (Member member : state.configuration().members()) {
            if (!member.equals(state.self()) && state.configuration().isVoter(member)) {
                action.accept(member);
            }
        }
    }
}
