package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.ReadOutcome;

/**
 * Applies the proof of a rollback, which one replica gets from its leader, to all replicas on the disk.
 *
 * <p>The storage records the loss with one write, and chooses an incarnation. Every replica that is below it begins a
 * recovery in it: at once if it runs, and otherwise when it is opened, in this process or a later one.
 *
 * <p>The disk has also forgotten replicas, which the catalog will have it create again. Their ids are unknown, so every
 * new replica recovers too, until a linearizable read of the catalog has given a bound on those ids.
 */
final class DiskRollback {
    private final HostContext host;
    /** The incarnation of the last rollback that was recorded; 0 if this process knows none. */
    private long incarnation;
    /** The highest incarnation that a replica has taken because of a proof. */
    private long provedIncarnation;

    private boolean recording;
    private boolean needsBound;
    private boolean reading;

    DiskRollback(HostContext host) {
        this.host = host;
        incarnation = host.ports.storage().unboundedLoss();
        needsBound = incarnation != 0;
    }

    /** A running replica has begun a recovery in this incarnation. */
    void onProof(long proved) {
        provedIncarnation = Math.max(provedIncarnation, proved);
        if (!recording && provedIncarnation > incarnation) {
            recording = true;
            host.ports.storage().recordRollback(provedIncarnation, this::onRecorded);
        }
    }

    private void onRecorded(long next) {
        recording = false;
        incarnation = next;
        needsBound = true;
        host.ports.observer().onRolledBack();
        host.groups.all().forEach(group -> group.recoverIn(next));
        host.peers.wakeLeaders();
        onProof(provedIncarnation);
    }

    /** Takes or repeats the read that bounds the ids of the forgotten replicas. */
    void tick(Group catalogGroup, GroupCatalog catalog) {
        RaftCore core = catalogGroup.core();
        // The id of the catalog's replica is no version, so the bound would not cover it.
        if (needsBound && !reading && core.hardState().incarnation() >= incarnation && core.isHardStateDurable()) {
            reading = true;
            long loss = incarnation;
            catalogGroup.control().readBarrier(outcome -> {
                reading = false;
                if (outcome instanceof ReadOutcome.Answered && loss == incarnation) {
                    needsBound = false;
                    host.ports.storage().boundLoss(loss, catalog.version());
                }
            });
        }
    }
}
