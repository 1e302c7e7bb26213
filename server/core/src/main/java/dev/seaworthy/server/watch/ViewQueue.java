package dev.seaworthy.server.watch;

import dev.seaworthy.kv.mvcc.StoreView;
import java.util.ArrayList;
import java.util.List;

/**
 * Coalesces the store's states between the replica and the watch core. Not thread-safe.
 *
 * <p>A state contains the history of earlier ones, so most can be skipped. Two kinds cannot: the last state before a
 * compaction or a snapshot load, whose events would be lost, and the last state before a change of users or roles,
 * whose permissions apply to the events up to it.
 */
public final class ViewQueue implements StoreFeed {
    private List<StoreView> retained = new ArrayList<>();
    private StoreView latest;
    private boolean subscribed;
    /** Whether the core has been notified and has not polled since. */
    private boolean notified;

    /** @param store the state before the first {@link #offer} */
    public ViewQueue(StoreView store) {
        latest = store;
    }

    /**
     * Records a change of the store.
     *
     * @return whether the caller must arrange a call of {@link WatchCore#onStoreChanged}
     */
    public boolean offer(StoreView before, StoreView now) {
        latest = now;
        if (!subscribed) {
            return false;
        }
        boolean retain = before.eventsSince() != now.eventsSince()
                || before.auth() != now.auth()
                || before.hasPairs() != now.hasPairs();
        if (retain) {
            retained.add(before);
        }
        boolean notify = !notified && (retain || before.revision() != now.revision());
        notified |= notify;
        return notify;
    }

    @Override
    public StoreView latest() {
        return latest;
    }

    @Override
    public List<StoreView> poll() {
        subscribed = true;
        notified = false;
        List<StoreView> views = retained;
        retained = new ArrayList<>();
        views.add(latest);
        return views;
    }

    @Override
    public void unsubscribe() {
        subscribed = false;
        retained.clear();
    }
}
