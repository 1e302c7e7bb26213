package dev.seaworthy.kv;

import java.util.List;

/**
 * Events in order of revisions, and of keys within a revision. The events of one revision are never split.
 *
 * @param events the events; may be empty although later ones exist
 * @param next the revision from which the following events are to be read
 */
public record EventBatch(List<Event> events, long next) {
    /** An immutable list that builds each event when it is read. */
    public interface LazyEvents extends List<Event> {
        List<Event> filter(boolean puts, boolean deletes);
    }

    public EventBatch {
        events = events instanceof LazyEvents ? events : List.copyOf(events);
    }

    /** Returns the events of the chosen kinds, in order. */
    public List<Event> filter(boolean puts, boolean deletes) {
        return events instanceof LazyEvents lazy
                ? lazy.filter(puts, deletes)
                : events.stream().filter(it -> it.isDelete() ? deletes : puts).toList();
    }
}
