package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.machine.LeadershipListener;

/** A listener that also learns when the outboxes of the replica that it leads have changed. */
public interface OutboxListener extends LeadershipListener {
    /** Called on the replica's thread, at any time, and must neither block nor throw. */
    void onOutboxChanged();
}
