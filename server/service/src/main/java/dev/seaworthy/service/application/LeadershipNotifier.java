package dev.seaworthy.service.application;

import dev.seaworthy.engine.machine.LeadershipListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Passes the leaderships of a member, or of a host's replicas, to users' listeners. Thread-safe. */
public final class LeadershipNotifier {
    /** A term that this process leads, and the listeners that know of it. */
    private record Leadership(long term, List<LeadershipListener> listeners) {}

    private final ListenerThread thread;
    private volatile boolean hasListeners;

    // Only that thread uses what follows.
    private final List<LongFunction<? extends LeadershipListener>> factories = new ArrayList<>();
    private final Map<Long, Leadership> byGroup = new TreeMap<>();

    /** Creates a notifier without listeners. */
    public LeadershipNotifier(ListenerThread thread) {
        this.thread = thread;
    }

    /** Adds what gives the listener for each leadership, by its group. That includes those that began earlier. */
    public void add(LongFunction<? extends LeadershipListener> factory) {
        hasListeners = true;
        thread.post(() -> {
            factories.add(factory);
            byGroup.keySet().forEach(groupId -> notifyGain(groupId, factory));
        });
    }

    public boolean hasListeners() {
        return hasListeners;
    }

    private void notifyGain(long groupId, LongFunction<? extends LeadershipListener> factory) {
        Leadership leadership = byGroup.get(groupId);
        thread.call(() -> {
            LeadershipListener listener = Objects.requireNonNull(factory.apply(groupId), "the leadership listener");
            leadership.listeners().add(listener);
            listener.onLeadershipGained(leadership.term());
        });
    }

    /** Returns the listener for the replica of a group, which does not block. A member may name any group. */
    public LeadershipListener of(long groupId) {
        return new LeadershipListener() {
            @Override
            public void onLeadershipGained(long term) {
                thread.post(() -> {
                    byGroup.put(groupId, new Leadership(term, new ArrayList<>()));
                    factories.forEach(factory -> notifyGain(groupId, factory));
                });
            }

            @Override
            public void onLeadershipLost(long term) {
                thread.post(() -> byGroup.remove(groupId)
                        .listeners()
                        .forEach(listener -> thread.call(() -> listener.onLeadershipLost(term))));
            }
        };
    }
}
