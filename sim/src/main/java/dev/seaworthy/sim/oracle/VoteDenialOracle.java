package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.LastEntry;
import dev.seaworthy.sim.oracle.ghost.MemberName;

/**
 * Checks that a vote is denied only for a valid reason (§5.2, §5.4.1, thesis §4.2.3): the replica has already voted,
 * the candidate's log is behind, a leader is alive, or the replica is recovering. A replica's view of its own role in
 * the configuration is not a valid reason: it may have been promoted without knowing, and then its vote is needed.
 */
final class VoteDenialOracle {
    static final String VOTE_DENIED = "VoteDenied";

    private final GhostState ghost;
    private final Message[] asked;

    VoteDenialOracle(GhostState ghost) {
        this.ghost = ghost;
        asked = new Message[ghost.nodes() + 1];
    }

    /** A message arrived at the node. */
    void received(int node, Message message) {
        if (LastEntry.of(message) != null) {
            asked[node] = message;
        }
    }

    /** The node answers a message; the answer may still have to wait for the disk. */
    void onReply(int node, Message reply) {
        Message question = asked[node];
        boolean vote = reply instanceof Message.RequestVoteReply answer && !answer.granted();
        boolean preVote = reply instanceof Message.PreVoteReply answer && !answer.granted();
        if (!vote && !preVote
                || question == null
                || question.term() != reply.term()
                || !question.from().equals(reply.to())
                || vote != question instanceof Message.RequestVote) {
            return;
        }
        asked[node] = null;
        HardState state = ghost.hardState(node);
        boolean isFree = preVote || state.votedFor() == null;
        if (isFree && !state.recovering() && !LastEntry.isBehind(LastEntry.of(question), ghost.lastEntry(node))) {
            ghost.report(
                    VOTE_DENIED,
                    "DENIED",
                    node(node),
                    " denied ",
                    MemberName.in(reply.to()),
                    " ",
                    (vote ? "its vote" : "a pre-vote"),
                    " in ",
                    term(reply.term()),
                    ", although it had not voted for another candidate and the candidate's log (last entry ",
                    LastEntry.describe(LastEntry.of(question)),
                    ") is at least as up-to-date as its own (last entry ",
                    LastEntry.describe(ghost.lastEntry(node)),
                    ")");
        }
    }

    /** The node drops a message. */
    void ignored(int node, Effect.Ignore effect) {
        if (LastEntry.of(effect.message()) == null) {
            return;
        }
        boolean lawful = effect.reason() == Reason.LEADER_ALIVE
                || effect.reason() == Reason.NOT_ADDRESSED
                || effect.reason() == Reason.HALTED;
        if (!lawful) {
            ghost.report(VOTE_DENIED, "DROPPED", node(node), " dropped a ", describe(effect, " of "));
        }
    }

    /** An ignored message, its sender after the preposition, and the reason. */
    static Sentence describe(Effect.Ignore effect, String preposition) {
        Message message = effect.message();
        String type = message.getClass().getSimpleName();
        String reason = effect.reason().sentence();
        return Sentence.of(
                type, preposition, MemberName.in(message.from()), " in ", term(message.term()), ": ", reason);
    }
}
