package dev.seaworthy.service.application;

import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.machine.LeadershipListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;

/** Passes the leaderships of a member, or of a host's replicas, to users' listeners. Thread-safe. */
public final class LeadershipNotifier {
    /** A term that this process leads, and its listeners. Each is null until its factory has returned. */
    private record Leadership(long term, List<AtomicReference<LeadershipListener>> listeners) {}

    private final ListenerThread thread;

    // This object's lock guards what follows.
    private final List<LongFunction<? extends LeadershipListener>> factories = new ArrayList<>();
    private final Map<Long, Leadership> byGroup = new TreeMap<>();

    /** Creates a notifier without listeners. */
    public LeadershipNotifier(ListenerThread thread) {
        this.thread = thread;
    }

    /** Adds what gives the listener for each leadership, by its group. That includes those that began earlier. */
    public synchronized void add(LongFunction<? extends LeadershipListener> factory) {
        factories.add(factory);
        byGroup.keySet().forEach(groupId -> notifyGain(groupId, factory));
    }

    public synchronized boolean hasListeners() {
        return !factories.isEmpty();
    }

    private void notifyGain(long groupId, LongFunction<? extends LeadershipListener> factory) {
        Leadership leadership = byGroup.get(groupId);
        AtomicReference<LeadershipListener> listener = new AtomicReference<>();
        leadership.listeners().add(listener);
        thread.post(groupId, () -> {
            listener.set(Objects.requireNonNull(factory.apply(groupId), "the leadership listener"));
            listener.get().onLeadershipGained(leadership.term());
        });
    }

    private synchronized void onGained(long groupId, long term) {
        byGroup.put(groupId, new Leadership(term, new ArrayList<>()));
        factories.forEach(factory -> notifyGain(groupId, factory));
    }

    private synchronized void onLost(long groupId, long term) {
        for (AtomicReference<LeadershipListener> listener :
                byGroup.remove(groupId).listeners()) {
            thread.post(groupId, () -> Optional.ofNullable(listener.get()).ifPresent(it -> it.onLeadershipLost(term)));
        }
    }

    /** A relay that does not exist yet reads the outboxes when it starts. */
    private synchronized void notifyRelays(long groupId) {
        for (AtomicReference<LeadershipListener> listener : byGroup.get(groupId).listeners()) {
            if (listener.get() instanceof OutboxListener relay) {
                relay.onOutboxChanged();
            }
        }
    }

    /** Returns the listener for the replica of a group, which does not block. A member may name any group. */
    public OutboxListener of(long groupId) {
        return new OutboxListener() {
            @Override
            public void onOutboxChanged() {
                notifyRelays(groupId);
            }

            @Override
            public void onLeadershipGained(long term) {
                onGained(groupId, term);
            }

            @Override
            public void onLeadershipLost(long term) {
                onLost(groupId, term);
            }
        };
    }
}
