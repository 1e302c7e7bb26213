package dev.seaworthy.server.watch;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyValue;
import java.util.List;

/** Splits a batch of events for clients that limit the size of a message. */
final class EventFragmenter {
    /** An upper bound on what a pair needs in a message beside its key and value: four numbers, tags and lengths. */
    private static final int PAIR_OVERHEAD_BYTES = 72;

    private EventFragmenter() {}

    /** Returns the end of the part from {@code start} on, which is smaller than {@code bytesMax} or has one event. */
    static int endOfPart(List<Event> events, int start, boolean previous, long bytesMax) {
        long bytes = 0;
        for (int i = start; i < events.size(); i++) {
            bytes += size(events.get(i), previous);
            if (i > start && bytes >= bytesMax) {
                return i;
            }
        }
        return events.size();
    }

    /** Returns an upper bound on the size of the events in a message. Stops counting beyond {@code bytesMax}. */
    static long size(List<Event> events, boolean previous, long bytesMax) {
        long bytes = 0;
        for (int i = 0; i < events.size() && bytes <= bytesMax; i++) {
            bytes += size(events.get(i), previous);
        }
        return bytes;
    }

    /** Returns how many events before this index have the same revision as the one at it. */
    static int offsetInRevision(List<Event> events, int index) {
        long revision = events.get(index).revision();
        int first = 0;
        while (events.get(first).revision() != revision) {
            first++;
        }
        return index - first;
    }

    private static long size(Event event, boolean previous) {
        long bytes = size(event.key(), event.after());
        return previous && event.before() != null ? bytes + size(event.key(), event.before()) : bytes;
    }

    private static long size(byte[] key, KeyValue pair) {
        return PAIR_OVERHEAD_BYTES + (long) key.length + (pair == null ? 0 : pair.value().length);
    }
}
