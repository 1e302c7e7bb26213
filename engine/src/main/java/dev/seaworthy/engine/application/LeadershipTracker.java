package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.machine.LeadershipListener;
import java.util.function.Supplier;

/** Calls a {@link LeadershipListener} on the replica's thread. */
public final class LeadershipTracker implements ReplicaExtension {
    private final LeadershipListener listener;
    private final Supplier<HostedApplication> application;
    private ExtensionHost host;
    private long outboxIndex;

    /** The term that the listener knows this member to lead; 0 if none. */
    private long ledTerm;

    /**
     * @param listener must neither block nor throw; may be an {@link OutboxListener}
     * @param application gives null if there is none
     */
    public LeadershipTracker(LeadershipListener listener, Supplier<HostedApplication> application) {
        this.application = application;
        this.listener = listener;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void afterRun() {
        changeTo(host.isReadyLeader() ? host.core().term() : 0);
        if (ledTerm != 0 && listener instanceof OutboxListener relay && application.get() != null) {
            Evaluator evaluator = application.get().evaluator();
            long index = evaluator == null ? 0 : evaluator.outboxIndex();
            if (index != outboxIndex) {
                outboxIndex = index;
                relay.onOutboxChanged();
            }
        }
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
