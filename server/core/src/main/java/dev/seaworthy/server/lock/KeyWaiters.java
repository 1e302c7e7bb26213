package dev.seaworthy.server.lock;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.kv.watch.WatcherRegistry;
import dev.seaworthy.server.state.ServerContext;
import java.util.LinkedHashSet;
import java.util.Set;

/** Wakes those that wait for the next event on some keys. Costs nothing while there are none. */
public final class KeyWaiters {
    private final ServerContext server;
    private final Set<Waiter> awakened = new LinkedHashSet<>();

    /** Null while there are no waiters, so that no old state is kept in memory. */
    private WatcherRegistry watchers;

    /** One wait. */
    final class Waiter {
        private final Runnable next;
        private Watcher watcher;

        private Waiter(Runnable next) {
            this.next = next;
        }

        /** Ends the wait, unless it has ended. */
        void cancel() {
            if (watcher == null) {
                return;
            }
            awakened.remove(this);
            watchers.remove(watcher);
            watcher = null;
            if (watchers.size() == 0) {
                watchers = null;
            }
        }
    }

    /** Creates an instance without waiters. */
    public KeyWaiters(ServerContext server) {
        this.server = server;
    }

    /** How many wait. */
    public int count() {
        return watchers == null ? 0 : watchers.size();
    }

    /**
     * Runs {@code next} once after an event that is later than the current state. Also runs it if events were missed or
     * the user may no longer see them, so {@code next} has to look for itself.
     */
    Waiter await(KeyRange keys, boolean onlyDeletes, Identity user, Runnable next) {
        StoreView state = server.view();
        if (watchers == null) {
            watchers = new WatcherRegistry(state);
        }
        watchers.advance(state);
        Waiter waiter = new Waiter(next);
        Watch watch = new Watch(keys, state.revision() + 1, !onlyDeletes, true);
        waiter.watcher = watchers.add(watch, user, () -> awakened.add(waiter));
        return waiter;
    }

    /** Called after the replica has run. */
    public void afterRun() {
        if (watchers != null) {
            watchers.advance(server.view());
        }
        while (!awakened.isEmpty()) {
            Waiter waiter = awakened.iterator().next();
            waiter.cancel();
            waiter.next.run();
        }
    }
}
