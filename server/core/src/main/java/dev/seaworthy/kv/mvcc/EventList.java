package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.EventBatch;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * An immutable list that builds each event when it is read. One revision can have millions of events, and a copy of
 * their pairs for each watcher would exhaust the heap. Thread-safe.
 */
public final class EventList extends AbstractList<Event> implements EventBatch.LazyEvents, RandomAccess {
    private final List<Change> changes;
    private final long compacted;

    /** Takes ownership of the changes, which are from a store with this compacted revision. */
    EventList(List<Change> changes, long compacted) {
        this.changes = changes;
        this.compacted = compacted;
    }

    @Override
    public Event get(int index) {
        return changes.get(index).event(compacted);
    }

    @Override
    public int size() {
        return changes.size();
    }

    @Override
    public EventList filter(boolean puts, boolean deletes) {
        return new EventList(
                changes.stream()
                        .filter(it -> it.after() == null ? deletes : puts)
                        .toList(),
                compacted);
    }
}
