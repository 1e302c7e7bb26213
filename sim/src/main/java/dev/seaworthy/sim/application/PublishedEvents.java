package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.application.EventLog.Event;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** All events of one group. Checks that subscribers get exactly those. Not thread safe. */
public final class PublishedEvents {
    /** The property's name. */
    public static final String EVENTS = "Events";

    private final ViolationSink sink;
    private final TreeMap<Long, Event> published = new TreeMap<>();
    private long next = 1;

    public PublishedEvents(ViolationSink sink) {
        this.sink = sink;
    }

    public void add(String topic, byte[] payload) {
        published.put(next, new Event(next, topic, payload));
        next++;
    }

    /** A restore continues at this sequence number, unless that was issued. No subscriber may cross the gap. */
    public void restartAt(long sequence) {
        next = Math.max(sequence, next);
    }

    /** The events from a sequence number on. */
    public List<Event> since(long from) {
        return List.copyOf(published.tailMap(from).values());
    }

    /** The sequence number of the next event. */
    public long next() {
        return next;
    }

    /**
     * A subscriber has got a page of events, and goes on at its end.
     *
     * @param position the sequence number that it has asked for; 0 for the events from now on
     * @param least the number of the next event when it asked, before which such a subscription must not begin
     */
    public void onPage(int client, String topic, long position, long least, EventLog.Page page) {
        long to = page.next();
        if (position == 0 && (to < least || to > next())) {
            report("WRONG_START", client, "begins at event " + to + ", although the next one was " + least);
        }
        delivered(client, topic, position == 0 ? to : position, to, page.events());
    }

    private void delivered(int client, String topic, long from, long to, List<Event> events) {
        if (to < from || to > next || published.subMap(from, to).size() != to - from) {
            report("WRONG_POSITION", client, "moves from event " + from + " to " + to + " of " + (next - 1));
            return;
        }
        List<Event> expected = published.subMap(from, to).values().stream()
                .filter(it -> it.topic().equals(topic))
                .toList();
        if (!sequences(expected).equals(sequences(events))) {
            report("WRONG_EVENTS", client, "gets the events " + sequences(events) + ", not " + sequences(expected));
        } else if (!Arrays.deepEquals(payloads(expected), payloads(events))) {
            report("WRONG_PAYLOAD", client, "gets other payloads than those of " + sequences(events));
        }
    }

    private static List<Long> sequences(List<Event> events) {
        return events.stream().map(Event::sequence).toList();
    }

    private static Object[] payloads(List<Event> events) {
        return events.stream().map(Event::payload).toArray();
    }

    /** Reports a violation by a subscription. */
    public void report(String code, int client, String what) {
        sink.report(EVENTS, code, "the subscription of c" + client + " " + what);
    }
}
