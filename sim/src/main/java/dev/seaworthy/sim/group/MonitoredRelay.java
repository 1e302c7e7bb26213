package dev.seaworthy.sim.group;

import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.machine.LeadershipListener;

/** Informs both the oracles and the relay of a replica. */
record MonitoredRelay(LeadershipListener monitor, OutboxListener relay) implements OutboxListener {
    @Override
    public void onLeadershipGained(long term) {
        monitor.onLeadershipGained(term);
        relay.onLeadershipGained(term);
    }

    @Override
    public void onLeadershipLost(long term) {
        monitor.onLeadershipLost(term);
        relay.onLeadershipLost(term);
    }

    @Override
    public void onOutboxChanged() {
        relay.onOutboxChanged();
    }
}
