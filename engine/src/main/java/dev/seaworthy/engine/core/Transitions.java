package dev.seaworthy.engine.core;

import java.util.ArrayList;
import java.util.List;

/**
 * The only class that changes term, vote and role, with one method per legal transition.
 *
 * <pre>
 *   Follower      --ELECTION_TIMEOUT--> PreCandidate --PRE_VOTE_WON--> Candidate --ELECTION_WON--> Leader
 *   Follower      --TRANSFER----------> Candidate
 *   any but Leader--LEADER_FOUND------> Follower of that leader
 *   Follower      --ELECTION_TIMEOUT--> Follower of nobody, if it may not campaign
 *   any           --HIGHER_TERM-------> Follower of nobody, in the higher term
 *   Follower, Leader --SLOW_LEADER----> Follower of nobody, in the next term
 *   Candidate, PreCandidate --ELECTION_TIMEOUT--> PreCandidate
 *   Candidate, PreCandidate --ELECTION_LOST-----> Follower of nobody
 *   Leader        --QUORUM_LOST, DISK_STALLED, REMOVED--> Follower of nobody
 *   any but Follower --RECOVERING-----> Follower of nobody
 * </pre>
 */
final class Transitions {
    private final CoreState state;

    Transitions(CoreState state) {
        this.state = state;
    }

    void start() {
        // Thesis §6.4.1: a lease may rely on a promise that this replica made before it was restarted, so it is
        // renewed.
        if (state.options.leaseClock() != null && Capabilities.have(state.options.capabilities(), Capabilities.LEASE)) {
            withholdVotes();
        }
        resetElectionDeadline();
        becomeFollower(null, Reason.STARTED);
    }

    /** Figure 2, all servers: a replica that learns of a higher term becomes a follower, and can vote again. */
    void adoptTerm(long term) {
        saveHardState(state.hardState.inTerm(term));
        boolean wasLeader = state.role instanceof Leader;
        becomeFollower(null, Reason.HIGHER_TERM);
        if (wasLeader) {
            resetElectionDeadline();
        }
    }

    /**
     * Moves on to the next term, in which the messages that a slow leader has queued count for nothing. The promise to
     * that leader still holds. The leader itself lets the others campaign first.
     */
    void leaveSlowLeader() {
        saveHardState(state.hardState.inTerm(state.term() + 1));
        boolean wasLeader = state.role instanceof Leader;
        becomeFollower(null, Reason.SLOW_LEADER);
        if (wasLeader) {
            resetElectionDeadline();
            state.electionDeadlineNanos = Math.max(
                    state.electionDeadlineNanos, state.nowNanos + state.limits().electionTimeoutMaxNanos());
        }
    }

    /** Follows {@code leader} in the current term, or waits for a leader if null. */
    void becomeFollower(Member leader, Reason reason) {
        if (state.role instanceof Leader old) {
            old.reads().failAll(reason, state.effects);
            if (old.transfer() != null) {
                boolean handedOver = old.transfer().asked() && reason == Reason.HIGHER_TERM;
                state.effects.add(
                        new Effect.EndTransfer(old.transfer().target(), handedOver ? Reason.TRANSFERRED : reason));
            }
        }
        become(leader == null ? Follower.WITHOUT_LEADER : new Follower(leader), reason);
    }

    /** Whether the sender claims to lead this term although this replica knows another leader. */
    boolean isSecondLeader(Member sender) {
        return state.role instanceof Leader || state.role.leader() != null && !sender.equals(state.role.leader());
    }

    /** Records that the leader of this term has just been heard from. */
    void leaderContact(Member leader) {
        if (!(state.role instanceof Follower && leader.equals(state.role.leader()))) {
            becomeFollower(leader, Reason.LEADER_FOUND);
        }
        withholdVotes();
        state.backoff.onLeaderActive(state.nowNanos);
        resetElectionDeadline();
    }

    /** Thesis §4.2.3: helps no candidate for the shortest election timeout. Leases rely on it. */
    private void withholdVotes() {
        state.promisedUntilNanos = state.nowNanos + state.limits().electionTimeoutMinNanos();
    }

    /** Thesis §9.6: asks for support before it raises the term. */
    void becomePreCandidate(Reason reason) {
        assert !(state.role instanceof Leader) : "a leader has no reason to campaign";
        VoteTally tally = new VoteTally();
        tally.record(state.self(), true);
        become(new PreCandidate(tally), reason);
        resetElectionDeadline();
    }

    /** §5.2: raises the term and votes for itself; its own vote counts once it is durable. */
    void becomeCandidate(Reason reason) {
        assert state.role instanceof PreCandidate || reason == Reason.TRANSFER : "campaigns begin with a PreVote";
        long voteIo = saveHardState(state.hardState.inTerm(state.term() + 1).votingFor(state.self()));
        become(new Candidate(new VoteTally(), voteIo, reason == Reason.TRANSFER), reason);
        resetElectionDeadline();
    }

    /** §5.2, §5.3: assumes at first that the other logs are as long as its own. */
    void becomeLeader(Reason reason) {
        assert state.role instanceof Candidate : "only a candidate can be elected";
        assert state.self().equals(state.hardState.votedFor()) : "a candidate votes for itself";
        long nextIndex = state.log.lastIndex() + 1;
        List<Progress> peers = new ArrayList<>();
        for (Member member : state.configuration().members()) {
            if (!member.equals(state.self())) {
                peers.add(new Progress(member, nextIndex, state.nowNanos));
            }
        }
        Leader leader = new Leader(state.self(), nextIndex, peers, new Reads());
        leader.heartbeatDeadlineNanos = state.nowNanos;
        become(leader, reason);
    }

    /**
     * Begins an election timeout. While this term's election may be under way, it also allows for voters that are
     * syncing their votes. A leader, or an entry of this term, shows that the election is over.
     */
    void resetElectionDeadline() {
        boolean isDecided = state.role.leader() != null || state.log.lastTerm() == state.term();
        resetElectionDeadline(isDecided ? 0 : state.syncAllowanceNanos());
    }

    void resetElectionDeadline(long allowanceNanos) {
        long timeoutNanos = state.drawElectionTimeoutNanos() + allowanceNanos;
        state.electionDeadlineNanos = state.nowNanos + timeoutNanos;
        if (state.role.leader() == null) {
            state.backoff.onTimeoutBegun(state.nowNanos, timeoutNanos, state.durability.syncLatency.lastNanos());
        } else {
            state.backoff.onLeaderKnown();
        }
    }

    /** Casts this replica's vote in the current term. */
    void voteFor(Member candidate) {
        assert state.hardState.votedFor() == null : "one vote per term";
        saveHardState(state.hardState.votingFor(candidate));
    }

    /** Begins a recovery, because the disk has lost what this incarnation had made durable. */
    void beginRecovery(long lostIncarnation) {
        if (!(state.role instanceof Follower)) {
            becomeFollower(null, Reason.RECOVERING);
            resetElectionDeadline();
        }
        saveHardState(state.hardState.afterRollback(state.self(), lostIncarnation));
    }

    /** @param code null to let the replica start again */
    void recordHalt(HaltCode code) {
        saveHardState(state.hardState.withHalt(code));
    }

    /** Ends recovery: the replica again holds everything that its disk had lost. */
    void finishRecovery() {
        saveHardState(state.hardState.recovered());
    }

    private long saveHardState(HardState hardState) {
        if (hardState.term() > state.term()) {
            state.backoff.onNewTerm(state.nowNanos);
        }
        state.hardState = hardState;
        long ioSeq = state.durability.issueHardState(state.nowNanos);
        state.effects.add(new Effect.SaveHardState(hardState, ioSeq));
        return ioSeq;
    }

    private void become(Role role, Reason reason) {
        state.askedReads.failAll(reason, state.effects);
        state.role = role;
        state.blocksElection &= role.leader() == null;
        state.backoff.onRoleChanged();
        state.effects.add(new Effect.ChangeRole(role.roleName(), state.term(), role.leaderId(), reason));
    }
}
