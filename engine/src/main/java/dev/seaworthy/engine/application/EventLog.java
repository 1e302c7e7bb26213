package dev.seaworthy.engine.application;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.session.SortedTree;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** The newest events of an application. They are numbered across all topics. Immutable. */
public final class EventLog {
    /** @param payload must not be changed */
    public record Event(long sequence, String topic, byte[] payload) {
        /** This record, its string and arrays, and its node in the tree. Part of the format. */
        private static final int OVERHEAD_BYTES = 128;

        /** About how many bytes of memory the event takes. */
        public long footprint() {
            return OVERHEAD_BYTES + (long) Character.BYTES * topic.length() + payload.length;
        }
    }

    /**
     * All events of a topic in a range of sequence numbers.
     *
     * @param next the sequence number from which to continue
     */
    public record Page(List<Event> events, long next) {}

    static final EventLog EMPTY = new EventLog(
            SortedTree.empty(Long::compare),
            SortedTree.empty(Comparator.comparing(Event::topic).thenComparingLong(Event::sequence)),
            1,
            0);

    private final SortedTree<Long, Event> events;
    private final SortedTree<Event, Event> byTopic;
    private final long next;
    private final long bytes;

    private EventLog(SortedTree<Long, Event> events, SortedTree<Event, Event> byTopic, long next, long bytes) {
        this.events = events;
        this.byTopic = byTopic;
        this.next = next;
        this.bytes = bytes;
    }

    /** The sequence number of the oldest retained event; {@link #next} if there is none. */
    public long first() {
        return next - events.size();
    }

    /** The sequence number that the next event will get. */
    public long next() {
        return next;
    }

    /** The sum of the events' {@linkplain Event#footprint footprints}. */
    public long bytes() {
        return bytes;
    }

    /**
     * Reads the events of a topic. Takes no time for those of other topics.
     *
     * @param from not before {@link #first}; may be after {@link #next}
     * @param bytesMax ends the page after the event that reaches this footprint
     */
    public Page read(String topic, long from, long bytesMax) {
        List<Event> found = new ArrayList<>();
        long foundBytes = 0;
        for (Iterator<SortedTree.Entry<Event, Event>> it = byTopic.from(new Event(from, topic, null)); it.hasNext(); ) {
            Event event = it.next().value();
            if (!event.topic().equals(topic)) {
                break;
            }
            if (foundBytes >= bytesMax) {
                return new Page(found, event.sequence());
            }
            found.add(event);
            foundBytes += event.footprint();
        }
        return new Page(found, Math.max(from, next));
    }

    /** The event with this sequence number; null if it is not retained. */
    public Event get(long sequence) {
        return events.get(sequence);
    }

    EventLog with(String topic, byte[] payload) {
        Event event = new Event(next, topic, payload);
        return new EventLog(events.with(next, event), byTopic.with(event, event), next + 1, bytes + event.footprint());
    }

    EventLog trimmedTo(ApplicationLimits limits) {
        EventLog kept = this;
        while (kept.events.size() > limits.eventsMax()
                || kept.events.size() > 1 && kept.bytes > limits.eventBytesMax()) {
            kept = kept.withoutOldest();
        }
        return kept;
    }

    /** The lowest sequence number from which on the events take at most so many bytes. */
    long firstWithin(long bytesMax) {
        long sequence = first();
        for (long left = bytes; left > bytesMax; sequence++) {
            left -= get(sequence).footprint();
        }
        return sequence;
    }

    EventLog discardingBefore(long sequence) {
        EventLog kept = this;
        while (kept.first() < Math.min(sequence, next)) {
            kept = kept.withoutOldest();
        }
        return kept;
    }

    static EventLog startingAt(long sequence) {
        return new EventLog(EMPTY.events, EMPTY.byTopic, sequence, 0);
    }

    private EventLog withoutOldest() {
        Event oldest = events.first().value();
        return new EventLog(
                events.without(oldest.sequence()), byTopic.without(oldest), next, bytes - oldest.footprint());
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(first());
        out.writeInt(events.size());
        for (SortedTree.Entry<Long, Event> entry : events) {
            Encodable.writeString(out, entry.value().topic());
            Encodable.writeBytes(out, entry.value().payload());
        }
    }

    static EventLog read(DataInputStream in) throws IOException {
        EventLog log = startingAt(in.readLong());
        for (int count = in.readInt(); count > 0; count--) {
            log = log.with(Encodable.readString(in), Encodable.readBytes(in));
        }
        return log;
    }
}
