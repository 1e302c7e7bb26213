package dev.seaworthy.kv.watch;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.mvcc.StoreView;
import java.util.List;

/**
 * All watchers of a member. Follows the store from one view to the next; see {@link #advance}. A change costs time only
 * for the watchers that it concerns. Not thread safe.
 */
public final class WatcherRegistry {
    private final WatchIndex<Watcher> index = new WatchIndex<>();
    private final Buffer buffer;
    private StoreView store;

    /** How many events, and of what total size, a watcher buffers. Beyond that it reads from the store's history. */
    public record Buffer(int eventsMax, long bytesMax) {
        /** 1,024 events or 1 MiB. */
        public static final Buffer DEFAULT = new Buffer(1024, 1 << 20);
    }

    /** @param store the state from which on events are noted */
    public WatcherRegistry(StoreView store) {
        this(store, Buffer.DEFAULT);
    }

    /** @param store the state from which on events are noted */
    public WatcherRegistry(StoreView store, Buffer buffer) {
        this.store = store;
        this.buffer = buffer;
    }

    /** The state up to which all events have been noted. */
    public StoreView store() {
        return store;
    }

    /** Number of watchers. */
    public int size() {
        return index.size();
    }

    /** Adds a watcher whose user is unknown. */
    public Watcher add(Watch watch, Runnable awakened) {
        return add(watch, null, awakened);
    }

    /**
     * Adds a watcher. It may have events to take at once, if it starts in the past.
     *
     * @param by the authenticated user, or null if anonymous
     * @param awakened called by {@link #advance} when the watcher had nothing to take, and now has
     */
    public Watcher add(Watch watch, Identity by, Runnable awakened) {
        long next = watch.from() == 0 ? store.revision() + 1 : watch.from();
        boolean denied = !store.mayRead(by, watch.keys());
        Watcher watcher = new Watcher(watch, by, awakened, next, next <= store.revision(), denied);
        index.add(watch.keys(), watcher);
        return watcher;
    }

    /** Removes a watcher, which may have been removed before. */
    public void remove(Watcher watcher) {
        index.remove(watcher.watch().keys(), watcher);
    }

    /**
     * Notes the events up to a later state. For watchers that keep pace to see every event that they may see, the last
     * state before each compaction and before each change of users and roles must be among those passed here; all
     * others may be left out.
     */
    public void advance(StoreView now) {
        if (now.revision() < store.revision()
                || now.eventsSince() < store.eventsSince()
                || now.auth().revision() < store.auth().revision()) {
            return; // an earlier state
        }
        long from = store.revision() + 1;
        boolean samePermissions = now.auth() == store.auth();
        store = now;
        if (!samePermissions) {
            index.forEach(watcher -> {
                if (!now.mayRead(watcher.by(), watcher.watch().keys())) {
                    watcher.deny();
                }
            });
        }
        if (now.revision() < from) {
            return;
        }
        if (now.eventsSince() > from || !now.hasPairs()) {
            // Some events are gone. Watchers that need them will detect that when they read the history.
            index.forEach(watcher -> watcher.fallBehind(from));
            return;
        }
        now.visitEvents(
                from,
                event -> index.visit(event.key(), watcher -> watcher.onEvent(event, buffer)),
                large -> index.forEach(watcher -> watcher.onRevision(large, buffer)));
    }

    /**
     * Returns the compaction that has removed events before the watcher could take them, as the first revision that can
     * still be watched; 0 if there is none. Such a watcher gets nothing more and should be removed.
     */
    public long compacted(Watcher watcher) {
        return watcher.firstNeededRevision() < store.eventsSince() ? store.eventsSince() : 0;
    }

    /**
     * Whether the watcher's user may not read the keys, or could not at some time since it was added. Such a watcher
     * gets nothing more and should be removed.
     */
    public boolean isDenied(Watcher watcher) {
        return watcher.isDenied();
    }

    /**
     * Takes a watcher's next events, in order of revisions. Never splits the events of one revision.
     *
     * @param bytesMax how much the events may occupy in memory, beyond which only the last revision may go
     * @return the events; may be empty although {@link Watcher#hasMore there are more}
     */
    public List<Event> pollEvents(Watcher watcher, long bytesMax) {
        return watcher.pollEvents(store, store.revision(), bytesMax);
    }
}
