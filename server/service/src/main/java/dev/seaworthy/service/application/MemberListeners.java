package dev.seaworthy.service.application;

import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.machine.ClusterListener;
import dev.seaworthy.engine.machine.LeadershipListener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Passes a member's events to users' listeners. A new listener first gets the present state. Thread-safe. */
public final class MemberListeners implements ClusterListener, AutoCloseable {
    private final ListenerThread thread;
    private final LeadershipNotifier leadership;

    // This object's lock guards what follows.
    private final List<ClusterListener> listeners = new ArrayList<>();
    private Consumer<ClusterListener> lastLeader = listener -> {};
    private Consumer<ClusterListener> lastMembers = listener -> {};

    /** Creates an instance without listeners. */
    public MemberListeners(long nodeId) {
        thread = new ListenerThread(nodeId, /* groupsAreIndependent= */ false);
        leadership = new LeadershipNotifier(thread);
    }

    /** The listener for the member's replica, which does not block. */
    public OutboxListener leadership() {
        return leadership.of(0);
    }

    public void addLeadershipListener(LeadershipListener listener) {
        leadership.add(groupId -> listener);
    }

    public synchronized void addClusterListener(ClusterListener listener) {
        listeners.add(listener);
        post(lastMembers, listener);
        post(lastLeader, listener);
    }

    @Override
    public synchronized void onLeaderChanged(long leaderId, long term) {
        lastLeader = listener -> listener.onLeaderChanged(leaderId, term);
        listeners.forEach(listener -> post(lastLeader, listener));
    }

    @Override
    public synchronized void onMembersChanged(List<Long> voters, List<Long> learners) {
        lastMembers = listener -> listener.onMembersChanged(voters, learners);
        listeners.forEach(listener -> post(lastMembers, listener));
    }

    private void post(Consumer<ClusterListener> event, ClusterListener listener) {
        thread.post(0, () -> event.accept(listener));
    }

    /** See {@link ListenerThread#close}. */
    @Override
    public void close() {
        thread.close();
    }
}
