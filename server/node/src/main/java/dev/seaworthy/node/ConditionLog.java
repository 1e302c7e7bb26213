package dev.seaworthy.node;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.host.ReplicaObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the stalls, divergences, damaged snapshots and rollbacks of one replica.
 *
 * @param name begins every message, such as "node 3"
 */
record ConditionLog(String name) implements ReplicaObserver {
    private static final Logger LOG = LoggerFactory.getLogger(ConditionLog.class);

    @Override
    public void onStalled(boolean stalled) {
        if (stalled) {
            LOG.warn(
                    "{} is stalled: {}. Unless it is receiving a snapshot, check its disk, its state machine, and its"
                            + " connections to the leader in both directions",
                    name,
                    Health.STALLED);
        } else {
            LOG.info("{} applies entries again", name);
        }
    }

    @Override
    public void onDivergence(Divergence divergence) {
        LOG.atLevel(divergence.isOfState() ? Level.ERROR : Level.WARN)
                .log("{}: replicas have diverged: {}: {}", name, divergence.describe(), divergence.remedy());
    }

    @Override
    public void onSnapshotDamaged(SnapshotMeta snapshot) {
        LOG.error(
                "{}: its snapshot of entry {} is damaged. It writes another one from memory. Check the disk",
                name,
                snapshot.last().index());
    }

    @Override
    public void onRollback(String evidence) {
        LOG.warn(
                "{}: its disk was rolled back: {}. It does not vote until its leader has sent what is missing."
                        + " Never start a replica from an older copy of its data",
                name,
                evidence);
    }
}
