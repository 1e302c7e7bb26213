package dev.seaworthy.sim.oracle.conformance;

import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.LastEntry;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;

/**
 * Checks that a vote or pre-vote answers a request of its term from a candidate whose log is not behind (§5.4.1), and
 * that a replica turns candidates away exactly while it knows a leader to be alive (thesis §4.2.3).
 */
final class VoteGrantOracle {
    static final String VOTE_GRANTED = "VoteGranted";

    private final ProcessGhostState process;
    private long promisedUntilNanos = Long.MIN_VALUE;

    /** The term that the replica has just entered without a message of it; 0 if there is none. */
    private long unheardTerm;

    VoteGrantOracle(ProcessGhostState process) {
        this.process = process;
        // Thesis §6.4.1: a lease may rest on what the previous process promised.
        if (process.options.leaseClock() != null && knows(Capabilities.LEASE)) {
            promise();
        }
    }

    void received() {
        if (process.isMessageFromLeader()) {
            promise();
        }
    }

    void onSave(HardState state) {
        Member vote = state.votedFor();
        if (process.options.self().equals(vote)) {
            return;
        }
        if (state.term() > process.hardState.term()) {
            onNewTerm(state.term());
        }
        if (vote != null && !vote.equals(process.hardState.votedFor())) {
            onGrant("its vote", vote, state.term(), process.cause instanceof Message.RequestVote);
        }
    }

    void onSend(Message message) {
        if (message instanceof Message.PreVoteReply reply && reply.granted()) {
            onGrant("a pre-vote", reply.to(), reply.term(), process.cause instanceof Message.PreVote);
        }
    }

    void onIgnore(Effect.Ignore ignore) {
        if (ignore.reason() == Reason.LEADER_ALIVE && !mustTurnAway(ignore.message())) {
            process.report(
                    VOTE_GRANTED,
                    "TURNED_AWAY",
                    " turned ",
                    MemberName.in(ignore.message().from()),
                    " away although it owes that to no leader");
        }
    }

    /** A replica may end the term of a slow leader by itself. Another oracle checks that the leader had a fault. */
    void onRoleChange(Effect.ChangeRole change) {
        if (change.reason() == Reason.SLOW_LEADER) {
            unheardTerm = 0;
        }
        requireNoUnheardTerm();
    }

    void requireNoUnheardTerm() {
        if (unheardTerm != 0) {
            process.report(VOTE_GRANTED, "TERM_UNHEARD_OF", " went to ", term(unheardTerm), " without a message of it");
        }
    }

    private void onNewTerm(long newTerm) {
        Message cause = process.cause;
        if (cause == null || cause.term() != newTerm) {
            unheardTerm = newTerm;
            if (newTerm > process.hardState.term() + 1 || process.leaderId == 0) {
                requireNoUnheardTerm();
            }
        } else if (mustTurnAway(cause)) {
            process.report(
                    VOTE_GRANTED,
                    "LEADER_DESERTED",
                    " followed the candidate ",
                    MemberName.in(cause.from()),
                    " to ",
                    term(newTerm),
                    " while a leader may rely on it");
        }
    }

    private void onGrant(String what, Member candidate, long inTerm, boolean asked) {
        Message request = process.cause;
        Sentence gave = Sentence.of(" gave ", MemberName.in(candidate), " ", what, " in ", term(inTerm));
        if (!asked || request.term() != inTerm || !request.from().equals(candidate)) {
            process.report(VOTE_GRANTED, "UNASKED", gave, " without a request of that term");
        } else if (LastEntry.isBehind(LastEntry.of(request), process.lastEntry())) {
            process.report(
                    VOTE_GRANTED,
                    "LOG_BEHIND",
                    gave,
                    " although the candidate's log ends at ",
                    LastEntry.describe(LastEntry.of(request)),
                    " and its own at ",
                    LastEntry.describe(process.lastEntry()));
        } else if (mustTurnAway(request)) {
            process.report(VOTE_GRANTED, "PROMISE_BROKEN", gave, " while a leader may rely on it");
        }
    }

    private boolean mustTurnAway(Message message) {
        boolean ordered = message instanceof Message.RequestVote request && request.transfer();
        return LastEntry.of(message) != null
                && !ordered
                && (process.role == RoleName.LEADER || process.nowNanos < promisedUntilNanos);
    }

    private void promise() {
        promiseFrom(process.nowNanos);
    }

    /** The leader was known to be alive at this time. */
    void promiseFrom(long nanos) {
        promisedUntilNanos = Math.max(promisedUntilNanos, nanos + process.limits.electionTimeoutMinNanos());
    }

    private boolean knows(int capability) {
        return Capabilities.have(process.options.capabilities(), capability);
    }
}
