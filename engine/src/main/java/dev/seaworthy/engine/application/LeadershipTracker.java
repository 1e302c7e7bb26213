package dev.seaworthy.engine.application;

import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.machine.LeadershipListener;

/** Calls a {@link LeadershipListener} on the replica's thread. */
public final class LeadershipTracker implements ReplicaExtension {
    private final LeadershipListener listener;
    private ExtensionHost host;

    /** The term that the listener knows this member to lead; 0 if none. */
    private long ledTerm;

    /** @param listener must neither block nor throw */
    public LeadershipTracker(LeadershipListener listener) {
        this.listener = listener;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void afterRun() {
        changeTo(host.isReadyLeader() ? host.core().term() : 0);
    }

    @Override
    public void stop() {
        changeTo(0);
    }

    private void changeTo(long term) {
        if (term != ledTerm && ledTerm != 0) {
            listener.onLeadershipLost(ledTerm);
        }
        if (term != ledTerm && term != 0) {
            listener.onLeadershipGained(term);
        }
        ledTerm = term;
    }
}
