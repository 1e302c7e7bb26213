package dev.seaworthy.sim.oracle.conformance;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.oracle.ghost.LastEntry;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;

/**
 * Checks that every request of a candidate or leader is answered, or dropped with a reason, and that a follower
 * acknowledges, refuses and commits by what the leader's message proves about its log (figure 2, AppendEntries).
 */
final class ReplyOracle {
    static final String REPLY = "Reply";

    private final ProcessGhostState process;

    /** The request that has no answer yet; null if there is none. */
    private Message open;

    /** Whether the open AppendEntries is current, and the log had the entry before its first when it arrived. */
    private boolean fits;

    ReplyOracle(ProcessGhostState process) {
        this.process = process;
    }

    void received(Message message) {
        if (message instanceof Message.AppendEntries append) {
            EntryId prev = append.prev();
            fits = process.isMessageFromLeader()
                    && (prev.index() < process.baseIndex() || process.termAt(prev.index()) == prev.term());
            open = message;
        } else if (message instanceof Message.InstallSnapshot || LastEntry.of(message) != null) {
            open = message;
        }
    }

    void onSend(Message message) {
        if (message instanceof Message.AppendEntriesReply reply) {
            if (open instanceof Message.AppendEntries append) {
                check(append, reply);
            } else {
                report("UNASKED", " answers entries that ", MemberName.in(reply.to()), " has not sent");
            }
        }
        if (open != null && message.to().equals(open.from())) {
            open = null;
        }
    }

    void onIgnore() {
        open = null;
    }

    void onCommit(long commitIndex) {
        if (open instanceof Message.AppendEntries append
                && (!fits || commitIndex > Math.min(append.leaderCommit(), lastOf(append)))) {
            report(
                    "COMMIT_UNPROVEN",
                    " commits ",
                    index(commitIndex),
                    " on a message that does not prove it committed");
        }
    }

    /** The replica is done with the last message. */
    void handled() {
        if (open != null) {
            report(
                    "NO_REPLY",
                    " does not answer the ",
                    open.getClass().getSimpleName(),
                    " of ",
                    MemberName.in(open.from()),
                    " in ",
                    term(open.term()));
        }
    }

    private void check(Message.AppendEntries append, Message.AppendEntriesReply reply) {
        boolean current = append.term() == reply.term();
        if (reply.success() != fits) {
            report(
                    fits ? "FITTING_REFUSED" : "MISFIT_TAKEN",
                    fits ? " refuses" : " takes",
                    " a message of ",
                    term(append.term()),
                    " that follows ",
                    index(append.prev().index()),
                    fits ? " and fits" : " and does not fit",
                    " its log and its term");
        } else if (reply.readSequence() != (current ? append.readSequence() : 0)) {
            report(
                    "WRONG_ROUND",
                    " confirms the read ",
                    reply.readSequence(),
                    " of ",
                    term(reply.term()),
                    ", which it was not asked about");
        } else if (fits
                && (append.entries().count() == 0 ? reply.index() > lastOf(append) : reply.index() != lastOf(append))) {
            report(
                    "WRONG_INDEX",
                    " acknowledges ",
                    index(reply.index()),
                    " for a message that ends at ",
                    index(lastOf(append)));
        } else if (!fits && current && !reply.hint().equals(lastPossibleMatch(append.prev()))) {
            report(
                    "WRONG_HINT",
                    " sends its leader back to ",
                    LastEntry.describe(reply.hint()),
                    " instead of ",
                    LastEntry.describe(lastPossibleMatch(append.prev())));
        }
    }

    /** The last entry that a log with {@code prev} in it can have too. */
    private EntryId lastPossibleMatch(EntryId prev) {
        for (long at = Math.min(prev.index(), process.lastIndex()); at >= process.baseIndex(); at--) {
            if (process.termAt(at) <= prev.term()) {
                return new EntryId(process.termAt(at), at);
            }
        }
        return EntryId.ZERO;
    }

    private static long lastOf(Message.AppendEntries append) {
        return append.prev().index() + append.entries().count();
    }

    private void report(String code, Object... story) {
        process.report(REPLY, code, story);
    }
}
