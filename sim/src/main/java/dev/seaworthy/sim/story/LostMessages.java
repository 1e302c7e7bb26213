package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.MessageEvent.Fate;
import dev.seaworthy.sim.event.MessageEvent.Routed;
import dev.seaworthy.sim.event.MessageEvent.Sent;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.Sentence;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the messages that were lost before a cluster stopped making progress: on each link, the last one that carried
 * entries, a snapshot or a reply to these. Heartbeats and votes are sent again anyway. For a single run that broke
 * {@code Liveness}.
 */
final class LostMessages {
    /** Above routine steps and turning points, because a message that is never resent is often why progress stops. */
    private static final int WEIGHT = Clause.TURN + 20;

    private static final int LISTED_MAX = 4;

    private LostMessages() {}

    /** The clauses, in the order of events; empty for other kinds of failures. */
    static List<Clause> of(List<TracedRun.Timed> events, Violation violation) {
        List<Clause> clauses = new ArrayList<>();
        if (!violation.property().equals("Liveness")) {
            return clauses;
        }
        for (int i = 1; i < events.size(); i++) {
            if (events.get(i).event() instanceof Routed routed
                    && (routed.fate() == Fate.LOST || routed.fate() == Fate.CUT)
                    && events.get(i - 1).event() instanceof Sent sent
                    && isNeeded(sent.message())) {
                clauses.removeIf(earlier -> earlier.event() instanceof Sent before
                        && before.node() == sent.node()
                        && before.message().to().equals(sent.message().to()));
                Sentence did = Sentence.of(
                        "sent ",
                        Sentence.node(routed.to()),
                        " ",
                        content(sent.message()),
                        routed.fate() == Fate.LOST ? ", which was lost" : ", which was cut off");
                clauses.add(new Clause(events.get(i).atNanos(), sent, did, i - 1, WEIGHT));
            }
        }
        return clauses.subList(Math.max(0, clauses.size() - LISTED_MAX), clauses.size());
    }

    private static boolean isNeeded(Packet message) {
        return switch (message.type()) {
            case APPEND_ENTRIES -> !message.isHeartbeat();
            case APPEND_ENTRIES_REPLY, INSTALL_SNAPSHOT, INSTALL_SNAPSHOT_REPLY -> true;
            default -> false;
        };
    }

    private static Sentence content(Packet message) {
        Sentence.Name entry = Sentence.entry(message.index());
        return switch (message.type()) {
            case APPEND_ENTRIES ->
                message.entries() == 1
                        ? Sentence.of(entry)
                        : Sentence.of(
                                "entries ",
                                Sentence.number(message.index()),
                                " to " + (message.index() + message.entries() - 1));
            case INSTALL_SNAPSHOT -> Sentence.of("a chunk of the snapshot of ", entry);
            case INSTALL_SNAPSHOT_REPLY -> Sentence.of("a reply about the snapshot of ", entry);
            default -> Sentence.of("the reply “" + message.rest().split(",", 2)[0] + "”");
        };
    }
}
