package dev.seaworthy.sim.report;

import dev.seaworthy.sim.event.Packet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The kinds of messages that the diagram distinguishes. The page's scripts and its legend are given this list. */
@SuppressWarnings("ImmutableEnumChecker") // The list cannot be modified.
public enum MessageKind {
    VOTE("votes and pre-votes", 7, 3),
    ENTRIES("entries"),
    REPLY("reply to entries"),
    HEARTBEAT("heartbeat", 2, 3),
    SNAPSHOT("snapshot", 9, 3, 2, 3),
    READ("read", 4, 3),
    RELAY("relayed call or its answer", 12, 3),
    EXTENSION("checkpoint, version or status", 5, 2, 1, 2),
    CLIENT("client", 1, 2);

    private final String legend;
    private final List<Integer> dashes;

    MessageKind(String legend, Integer... dashes) {
        this.legend = legend;
        this.dashes = List.of(dashes);
    }

    static MessageKind of(Packet message) {
        return switch (message.type()) {
            case PRE_VOTE, PRE_VOTE_REPLY, REQUEST_VOTE, REQUEST_VOTE_REPLY, TIMEOUT_NOW -> VOTE;
            case APPEND_ENTRIES -> message.isHeartbeat() ? HEARTBEAT : ENTRIES;
            case APPEND_ENTRIES_REPLY -> REPLY;
            case INSTALL_SNAPSHOT, INSTALL_SNAPSHOT_REPLY -> SNAPSHOT;
            case READ_INDEX, READ_INDEX_REPLY -> READ;
            case FORWARDING -> RELAY;
            case EXTENSION -> EXTENSION;
        };
    }

    /** The name in the scripts, and of the colour in the style sheet. */
    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The lengths of the line's dashes and gaps, in pixels; empty for a solid line. */
    List<Integer> dashes() {
        return dashes;
    }

    /** The entry of the legend, as HTML. */
    String legendEntry() {
        String pattern = dashes.stream().map(String::valueOf).collect(Collectors.joining(" "));
        return "<div><dt><svg class=\"line\"><path d=\"M0 4h30\" stroke=\"var(--" + code() + ")\" stroke-dasharray=\""
                + (dashes.isEmpty() ? "none" : pattern) + "\"/></svg></dt><dd>" + legend + "</dd></div>\n";
    }
}
