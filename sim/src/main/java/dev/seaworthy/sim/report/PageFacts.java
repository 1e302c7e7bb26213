package dev.seaworthy.sim.report;

import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.DecisionReason;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.QuorumCount;
import dev.seaworthy.sim.event.RunEvent;
import java.util.List;

/** What the page's scripts need to know about an event, besides its words. Stateless. */
final class PageFacts {
    private PageFacts() {}

    /** The name of the fact and its details, numbers and texts, in an order specific to the name; empty for none. */
    static List<Object> of(RunEvent event) {
        if (event instanceof MessageEvent.Sent sent) {
            return sent(sent.message());
        }
        if (event instanceof MessageEvent.Held held) {
            return isAck(held.message()) ? List.of("ack", held.message().index(), held.io()) : List.of();
        }
        if (event instanceof ProtocolEvent.HardStateSaved saved) {
            return saved.vote() == null
                    ? List.of()
                    : List.of("votes", saved.term(), saved.vote().ref().number());
        }
        if (event instanceof ProtocolEvent.Committed commit) {
            return describeMissingQuorum("commits to " + commit.index(), commit.count());
        }
        if (event instanceof ProtocolEvent.ReadConfirmed read) {
            return List.of("reads", read.index(), describeMissingQuorum("confirms read " + read.read(), read.count()));
        }
        if (event instanceof ProtocolEvent.SnapshotInstalled) {
            return List.of("installs");
        }
        if (event instanceof ClientEvent.RequestReceived request) {
            return request.isRead() ? List.of("read") : List.of();
        }
        if (event instanceof ClientEvent.AnswerSent answer) {
            return answer.isAnswered() ? List.of() : List.of("excuse");
        }
        return event instanceof FaultEvent fault ? fault(fault) : List.of();
    }

    private static List<Object> sent(Packet message) {
        if (isAck(message)) {
            return List.of("ack", message.index());
        }
        if (message.type() == MessageType.REQUEST_VOTE_REPLY && message.agrees()) {
            return List.of("grants", message.term(), message.to().ref().number());
        }
        return message.type() == MessageType.REQUEST_VOTE ? List.of("campaigns", message.term()) : List.of();
    }

    private static boolean isAck(Packet message) {
        return message.type() == MessageType.APPEND_ENTRIES_REPLY && message.agrees();
    }

    /** Says that a leader decided something with too few voters behind it; empty if they are enough. */
    private static List<Object> describeMissingQuorum(String decision, QuorumCount count) {
        return count == null || count.isQuorum()
                ? List.of()
                : List.of("few", decision + " although " + count.present());
    }

    private static List<Object> fault(FaultEvent event) {
        if (event instanceof FaultEvent.Ended ended) {
            return List.of("ends", (long) ended.fault().id());
        }
        if (!(event instanceof FaultEvent.Begun begun)) {
            return List.of("heals");
        }
        FaultEvent.Struck fault = begun.fault();
        String victim = fault.victim();
        String words = "f" + fault.id() + " " + ReportData.words(fault.kind(), fault.shape())
                + (victim.isEmpty() ? "" : " of " + victim);
        return List.of("begins", (long) fault.id(), words, victim);
    }

    /** The content of a message in a word or two. */
    static String label(RunEvent sent) {
        if (sent instanceof ClientEvent.RequestSent request) {
            return "operation " + (request.operation() < 0 ? "(open session)" : request.operation());
        }
        if (sent instanceof ClientEvent.AnswerSent answer) {
            return answer.answer();
        }
        if (!(sent instanceof MessageEvent.Sent message)) {
            return "";
        }
        Packet m = message.message();
        String term = " t" + m.term();
        return switch (m.type()) {
            case REQUEST_VOTE -> "request vote" + term;
            case REQUEST_VOTE_REPLY -> (m.agrees() ? "vote granted" : "vote denied") + term + because(message.why());
            case PRE_VOTE -> "pre-vote" + term;
            case PRE_VOTE_REPLY ->
                (m.agrees() ? "pre-vote granted" : "pre-vote denied") + term + because(message.why());
            case APPEND_ENTRIES -> entries(m) + term;
            case APPEND_ENTRIES_REPLY -> reply(m) + term + because(message.why());
            case INSTALL_SNAPSHOT -> "snapshot of " + m.index() + term;
            case INSTALL_SNAPSHOT_REPLY -> (m.agrees() ? "has snapshot " : "has part of snapshot ") + m.index();
            case TIMEOUT_NOW -> "campaign now" + term;
            case READ_INDEX -> "ask for read index";
            case READ_INDEX_REPLY -> "read index " + m.index();
            case FORWARDING -> "relay";
            case EXTENSION -> m.rest();
        };
    }

    private static String entries(Packet m) {
        return m.isHeartbeat()
                ? "heartbeat"
                : m.entries() == 1
                        ? "entry " + m.index()
                        : "entries " + m.index() + ".." + (m.index() + m.entries() - 1);
    }

    private static String reply(Packet m) {
        return m.agrees() ? "ack up to " + m.index() : m.index() == 0 ? "refused" : "lacks " + m.index();
    }

    private static String because(DecisionReason why) {
        return why == null || why.brief().isEmpty() ? "" : ": " + why.brief();
    }
}
