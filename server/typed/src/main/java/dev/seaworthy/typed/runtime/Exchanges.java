package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.runtime.OutboxFormat.Head;
import dev.seaworthy.typed.runtime.OutboxFormat.Part;
import dev.seaworthy.typed.runtime.OutboxFormat.Sender;
import dev.seaworthy.typed.store.State;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How far the calls between groups have come, by the states of those groups. They agree if for each pair of groups,
 * acknowledged &lt;= received &lt;= sent. It takes memory for each pair that has exchanged a call. Not thread safe.
 */
public final class Exchanges {
    private static final Head NOTHING_SENT = new Head(0, 0);

    private record Link(String outbox, long from, long to) {
        static final Comparator<Link> ORDER =
                Comparator.comparing(Link::outbox).thenComparingLong(Link::from).thenComparingLong(Link::to);
    }

    private final Set<Long> groups = new TreeSet<>();
    private final Map<Link, Head> sent = new TreeMap<>(Link.ORDER);
    private final Map<Link, Long> received = new TreeMap<>(Link.ORDER);

    /** Reads the state of one group. */
    public void add(long groupId, State state) {
        groups.add(groupId);
        OpenTransaction tx = new OpenTransaction(null, state, null, CallControl.NONE);
        for (String outbox :
                Schema.parse(SchemaGuard.storedIn(state).orElse("1")).namesOf("outbox")) {
            new TableScan<>(tx.sourceOf(OutboxFormat.partOf(outbox, Head.class)))
                    .prefix(Part.HEADS)
                    .entries()
                    .forEach(
                            it -> sent.put(new Link(outbox, groupId, it.getKey().group()), it.getValue()));
            new TableScan<>(tx.sourceOf(OutboxFormat.partOf(outbox, Sender.class)))
                    .prefix(Part.SENDERS)
                    .entries()
                    .forEach(it -> received.put(
                            new Link(outbox, it.getKey().group(), groupId),
                            it.getValue().id()));
        }
    }

    /** The id of the last message that a group has received from another; 0 if there is none. */
    long lastReceived(String outbox, long from, long to) {
        return received.getOrDefault(new Link(outbox, from, to), 0L);
    }

    /** The other groups that the added ones have called, or have been called by. */
    public List<Long> partners() {
        return links().flatMap(it -> Stream.of(it.from(), it.to()))
                .filter(it -> it > 0 && !groups.contains(it))
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<Link> links() {
        return Stream.concat(sent.keySet().stream(), received.keySet().stream()).distinct();
    }

    /** A sentence for each pair of the added groups that disagree. */
    public List<String> gaps() {
        return links().filter(it -> groups.contains(it.from()) && groups.contains(it.to()))
                .sorted(Link.ORDER)
                .flatMap(link -> Stream.ofNullable(gapOf(link)))
                .toList();
    }

    private String gapOf(Link link) {
        Head head = sent.getOrDefault(link, NOTHING_SENT);
        long last = received.getOrDefault(link, 0L);
        String outbox = "the outbox " + link.outbox() + " of group " + link.from();
        if (last < head.acknowledged()) {
            return "group " + link.to() + " lacks calls that " + outbox + " has delivered";
        }
        return last > head.sent()
                ? "group " + link.to() + " has executed calls that " + outbox + " has not sent"
                : null;
    }
}
