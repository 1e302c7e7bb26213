package dev.seaworthy.server.watch;

import dev.seaworthy.kv.mvcc.StoreView;
import java.util.List;

/** Provides the store's states to a watch core: a {@link ViewQueue}, in production behind a lock. */
public interface StoreFeed {
    /** Returns the current state. */
    StoreView latest();

    /**
     * Removes and returns the states that watches have to see, in order; the last one is the current state. Subscribes
     * the core to further changes.
     */
    List<StoreView> poll();

    /** Stops collecting states and notifying the core, until the next {@link #poll}. */
    void unsubscribe();
}
