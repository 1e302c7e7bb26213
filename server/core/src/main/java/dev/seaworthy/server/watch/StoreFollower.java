package dev.seaworthy.server.watch;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.kv.watch.WatcherRegistry;

/** The watchers of all streams. Follows the store only while there are any, so that other members pay nothing. */
final class StoreFollower {
    private final StoreFeed feed;
    private final WatcherRegistry.Buffer buffer;
    private final Runnable onLoaded;
    /** Null while there is no watcher, so that no old state stays in memory. */
    private WatcherRegistry watchers;

    /** @param onLoaded called when events can be read again after {@link #isUnloaded} */
    StoreFollower(StoreFeed feed, WatcherRegistry.Buffer buffer, Runnable onLoaded) {
        this.onLoaded = onLoaded;
        this.feed = feed;
        this.buffer = buffer;
    }

    /** Passes all changes so far to the watchers. */
    void catchUp() {
        if (watchers != null) {
            boolean wasUnloaded = isUnloaded();
            feed.poll().forEach(watchers::advance);
            if (wasUnloaded && !isUnloaded()) {
                onLoaded.run();
            }
        }
    }

    /** Adds a watcher at the store's current state; see {@link WatcherRegistry#add(Watch, Identity, Runnable)}. */
    Watcher add(Watch watch, Identity user, Runnable onReady) {
        if (watchers == null) {
            watchers = new WatcherRegistry(feed.latest(), buffer);
        }
        catchUp();
        return watchers.add(watch, user, onReady);
    }

    void remove(Watcher watcher) {
        watchers.remove(watcher);
        if (watchers.size() == 0) {
            watchers = null;
            feed.unsubscribe();
        }
    }

    /** Whether events cannot be read, because the member is loading a snapshot. */
    boolean isUnloaded() {
        return watchers != null && !watchers.store().hasPairs();
    }

    /** The watchers; there must be at least one. */
    WatcherRegistry watchers() {
        return watchers;
    }

    int size() {
        return watchers == null ? 0 : watchers.size();
    }

    /** The revision up to which the watchers know the events. */
    long revision() {
        return (watchers == null ? feed.latest() : watchers.store()).revision();
    }
}
