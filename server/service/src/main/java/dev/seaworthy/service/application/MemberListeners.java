package dev.seaworthy.service.application;

import dev.seaworthy.engine.machine.ClusterListener;
import dev.seaworthy.engine.machine.LeadershipListener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Passes a member's events to users' listeners. A new listener first gets the present state. Thread-safe. */
public final class MemberListeners implements ClusterListener, AutoCloseable {
    private final ListenerThread thread;
    private final LeadershipNotifier leadership;

    // Only that thread uses what follows.
    private final List<ClusterListener> listeners = new ArrayList<>();
    private Consumer<ClusterListener> lastLeader = listener -> {};
    private Consumer<ClusterListener> lastMembers = listener -> {};

    /** Creates an instance without listeners. */
    public MemberListeners(long nodeId) {
        thread = new ListenerThread(nodeId);
        leadership = new LeadershipNotifier(thread);
    }

    /** The listener for the member's replica, which does not block. */
    public LeadershipListener leadership() {
        return leadership.of(0);
    }

    public void addLeadershipListener(LeadershipListener listener) {
        leadership.add(groupId -> listener);
    }

    public void addClusterListener(ClusterListener listener) {
        thread.post(() -> {
            listeners.add(listener);
            thread.call(() -> lastMembers.accept(listener));
            thread.call(() -> lastLeader.accept(listener));
        });
    }

    @Override
    public void onLeaderChanged(long leaderId, long term) {
        thread.post(() -> {
            lastLeader = listener -> listener.onLeaderChanged(leaderId, term);
            notifyListeners(lastLeader);
        });
    }

    @Override
    public void onMembersChanged(List<Long> voters, List<Long> learners) {
        thread.post(() -> {
            lastMembers = listener -> listener.onMembersChanged(voters, learners);
            notifyListeners(lastMembers);
        });
    }

    private void notifyListeners(Consumer<ClusterListener> event) {
        listeners.forEach(listener -> thread.call(() -> event.accept(listener)));
    }

    /** See {@link ListenerThread#close}. */
    @Override
    public void close() {
        thread.close();
    }
}
