package dev.seaworthy.kv.watch;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.EventBatch;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.mvcc.LargeRevision;
import dev.seaworthy.kv.mvcc.StoreView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** One watch and how far it has been served. Belongs to its {@link WatcherRegistry}. */
public final class Watcher {
    private final Watch watch;
    private final Identity by;
    private final Runnable awakened;
    private final ArrayDeque<Event> pending = new ArrayDeque<>(1);
    private long pendingBytes;
    /** All events before this revision have been taken or are pending. */
    private long next;
    /** Whether the next events are read from the history. */
    private boolean behind;
    /** Whether the user may not see these keys. */
    private boolean denied;

    /**
     * @param behind whether events from {@code next} on may have happened already
     * @param denied whether the user may not see these keys
     */
    Watcher(Watch watch, Identity by, Runnable awakened, long next, boolean behind, boolean denied) {
        this.watch = watch;
        this.by = by;
        this.awakened = awakened;
        this.next = next;
        this.behind = behind && !denied;
        this.denied = denied;
    }

    /** What is watched. */
    public Watch watch() {
        return watch;
    }

    Identity by() {
        return by;
    }

    /** Whether there may be events to take, or a pending notification that there will be none. */
    public boolean hasMore() {
        return denied || behind || !pending.isEmpty();
    }

    /** Gives the watcher nothing more. */
    void deny() {
        boolean waited = !hasMore();
        denied = true;
        behind = false;
        pending.clear();
        if (waited) {
            awakened.run();
        }
    }

    boolean isDenied() {
        return denied;
    }

    /** Notes an event in the watched keys. */
    void onEvent(Event event, WatcherRegistry.Buffer buffer) {
        if (denied || behind || event.revision() < next || !watch.matches(event)) {
            return;
        }
        boolean first = pending.isEmpty();
        pending.add(event);
        pendingBytes += event.footprint();
        if (pendingBytes > buffer.bytesMax() || pending.size() > buffer.eventsMax()) {
            fallBehind(pending.peek().revision());
        }
        if (first) {
            awakened.run();
        }
    }

    /** Notes the events of a large revision, without visiting more than fit in the buffer. */
    void onRevision(LargeRevision large, WatcherRegistry.Buffer buffer) {
        if (denied || behind || large.revision() < next) {
            return;
        }
        List<Event> events = large.events(watch.keys());
        if (events.size() > buffer.eventsMax()) {
            fallBehind(large.revision());
        } else {
            events.forEach(event -> onEvent(event, buffer));
        }
    }

    /** Whether the next events are read from the store's history instead of the buffer. */
    public boolean isBehind() {
        return behind;
    }

    /** Puts back all events that have just been taken, from the history or else from the buffer. */
    public void putBack(List<Event> events, boolean fromHistory) {
        if (fromHistory) {
            behind = true;
            next = events.get(0).revision();
            return;
        }
        for (int i = events.size() - 1; i >= 0; i--) {
            pending.addFirst(events.get(i));
            pendingBytes += events.get(i).footprint();
        }
    }

    /** Reads from the history from now on, from this revision or a later one that it has come to. */
    void fallBehind(long from) {
        if (denied || behind) {
            return;
        }
        boolean waited = pending.isEmpty();
        behind = true;
        next = Math.max(next, waited ? from : pending.peek().revision());
        pending.clear();
        pendingBytes = 0;
        if (waited) {
            awakened.run();
        }
    }

    /** The first revision whose events the history has to provide; {@link Long#MAX_VALUE} if none. */
    long firstNeededRevision() {
        return behind ? next : Long.MAX_VALUE;
    }

    /** Takes the next events, at least one revision of them. */
    List<Event> pollEvents(StoreView store, long scanned, long bytesMax) {
        if (behind) {
            EventBatch batch = store.events(watch.keys(), next, bytesMax);
            next = batch.next();
            behind = next <= scanned;
            return watch.puts() && watch.deletes() ? batch.events() : batch.filter(watch.puts(), watch.deletes());
        }
        List<Event> taken = new ArrayList<>(pending.size());
        long bytes = 0;
        while (!pending.isEmpty()
                && (bytes < bytesMax
                        || pending.peek().revision()
                                == taken.get(taken.size() - 1).revision())) {
            Event event = pending.poll();
            bytes += event.footprint();
            taken.add(event);
        }
        pendingBytes -= bytes;
        return taken;
    }
}
