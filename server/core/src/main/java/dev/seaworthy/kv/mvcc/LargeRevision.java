package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.ComputedList;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyRange;
import java.util.List;
import java.util.TreeMap;

/** A revision with so many events that watchers look up their keys in it. Not thread-safe. */
public final class LargeRevision {
    private final Versions versions;
    private final int start;
    private final int end;

    /** Watchers of the same key share its event. */
    private final TreeMap<Change, Event> built = new TreeMap<>(Change.ORDER);

    public LargeRevision(Versions versions, int start, int end) {
        this.versions = versions;
        this.start = start;
        this.end = end;
    }

    /** The number of the revision. */
    public long revision() {
        return versions.changes().get(start).revision();
    }

    /** Returns the events of some keys, in logarithmic time. Each is built when it is first read. */
    public List<Event> events(KeyRange keys) {
        List<Change> changes = versions.changes().slice(start, end, keys);
        return new ComputedList<>(
                changes.size(), i -> built.computeIfAbsent(changes.get(i), it -> it.event(versions.compacted())));
    }
}
