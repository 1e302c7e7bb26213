package dev.seaworthy.sim.narration;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.sim.event.DecisionReason;
import dev.seaworthy.sim.oracle.ghost.LastEntry;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import java.util.ArrayList;
import java.util.List;

/**
 * Records why a replica grants or refuses a request: the values it compared, captured when it answers. Judges nothing:
 * if the engine refuses without a reason, the record says so. Fed only if the run is traced. Not thread safe.
 */
final class DecisionReasons {
    /** The grounds for one answer. */
    private record ReplyReason(Message reply, DecisionReason why) {}

    /** The grounds for answers that have not been sent yet; some wait for the disk. */
    private final List<ReplyReason> given = new ArrayList<>();

    private Message question;

    /** A message is about to be handled. */
    void onMessage(Message message) {
        question = message;
    }

    /** The core has emitted an effect. */
    void decided(Effect effect, RaftCore core) {
        if (effect instanceof Effect.Send send && question != null) {
            Message reply = send.message();
            if (reply instanceof Message.RequestVoteReply vote) {
                vote(vote, vote.granted(), core);
            } else if (reply instanceof Message.PreVoteReply vote) {
                vote(vote, vote.granted(), core);
            } else if (reply instanceof Message.AppendEntriesReply append && !append.success()) {
                append(append, core);
            }
        }
    }

    /** Why the replica answers like this; null if the message is no answer. */
    DecisionReason of(Message reply) {
        for (ReplyReason one : given) {
            if (one.reply().equals(reply)) {
                return one.why();
            }
        }
        return null;
    }

    /** The same for an answer that is sent now. Its grounds are then forgotten. */
    DecisionReason takeReason(Message reply) {
        DecisionReason why = of(reply);
        given.remove(new ReplyReason(reply, why));
        return why;
    }

    private void vote(Message reply, boolean isGranted, RaftCore core) {
        EntryId theirs = LastEntry.of(question);
        if (theirs == null || !question.from().equals(reply.to())) {
            return;
        }
        EntryId own = core.lastEntry();
        Member votedFor = core.hardState().votedFor();
        String asker = MemberName.of(question.from());
        String logs = asker + "'s log ends " + LastEntry.describe(theirs) + ", its own " + LastEntry.describe(own);
        boolean isBehind = LastEntry.isBehind(theirs, own);
        boolean isVote = reply instanceof Message.RequestVoteReply;
        DecisionReason why;
        if (isGranted) {
            why = DecisionReason.of("GRANTED", logs);
        } else if (question.term() < core.term()) {
            why = olderTerm(core);
        } else if (isVote && votedFor != null) {
            String other = "voted for " + MemberName.of(votedFor);
            why = new DecisionReason("VOTE_GIVEN", "it already " + other + " in term " + core.term(), other);
        } else if (core.hardState().recovering()) {
            why = DecisionReason.of("RECOVERING", "it has not yet recovered the entries that its disk lost");
        } else if (isBehind) {
            why = new DecisionReason("LOG_BEHIND", "the log is behind, " + logs, compared(theirs, " is behind ", own));
        } else {
            why = new DecisionReason(
                    "NO_REASON", "no reason is known, " + logs, compared(theirs, " is not behind ", own));
        }
        given.add(new ReplyReason(reply, why));
    }

    private void append(Message.AppendEntriesReply reply, RaftCore core) {
        if (!(question instanceof Message.AppendEntries append)
                || !append.from().equals(reply.to())) {
            return;
        }
        EntryId prev = append.prev();
        EntryId own = core.lastEntry();
        DecisionReason why;
        if (append.term() < core.term()) {
            why = olderTerm(core);
        } else if (prev.index() > own.index()) {
            why = DecisionReason.of("LOG_SHORTER", "its log ends " + LastEntry.describe(own));
        } else if (prev.index() < core.baseEntry().index()) {
            String base = LastEntry.describe(core.baseEntry());
            why = DecisionReason.of("IN_SNAPSHOT", "its log begins after " + base + ", the end of its snapshot");
        } else if (core.termAt(prev.index()) == prev.term()) {
            why = DecisionReason.of("NO_REASON", "no reason is known, it does have " + LastEntry.describe(prev));
        } else {
            String terms = " is of term " + core.termAt(prev.index()) + ", not of term " + prev.term();
            why = DecisionReason.of("PREV_DIFFERS", "its own entry " + prev.index() + terms);
        }
        given.add(new ReplyReason(reply, why));
    }

    private DecisionReason olderTerm(RaftCore core) {
        long messageTerm = question.term();
        String words = "term " + messageTerm + " is older than its term " + core.term();
        return new DecisionReason("TERM_OLDER", words, "t" + messageTerm + " < t" + core.term());
    }

    private static String compared(EntryId one, String how, EntryId other) {
        return LastEntry.describe(one) + how + LastEntry.describe(other);
    }
}
