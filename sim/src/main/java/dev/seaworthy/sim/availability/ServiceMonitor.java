package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.List;

/** Derives from the effects of a group's replicas how far each has come, and which outages they cause. */
public final class ServiceMonitor {
    private static final List<Enum<?>> BEGIN_BACKOFF = List.of(
            ReplicaProbe.TRANSFER_FOR_PRIORITY,
            ReplicaProbe.TRANSFER_FOR_SLOW_DISK,
            ReplicaProbe.TRANSFER_FOR_STATE_MACHINE,
            ReplicaProbe.TRANSFER_TIMED_OUT,
            ReplicaProbe.SLOW_LEADER_REPLACED);

    private final World world;
    private final ServiceModel service;

    // By node.
    private final long[] appliedIndexes;
    private final long[] chunks;
    private final int[] leaders;
    /** When its transfer for a priority has begun; 0 if it has none. */
    private final long[] priorityTransferNanos;

    private long chunkNanos = Long.MIN_VALUE;
    private long electedNanos;
    private boolean transferring;
    private boolean hasHandedOver;

    ServiceMonitor(World world, ServiceModel service) {
        this.world = world;
        this.service = service;
        appliedIndexes = new long[world.scenario().nodes() + 1];
        chunks = new long[appliedIndexes.length];
        priorityTransferNanos = new long[appliedIndexes.length];
        leaders = new int[appliedIndexes.length];
    }

    void onApplied(int node, long index) {
        appliedIndexes[node] = index;
    }

    /** A node gets a part of a snapshot or of a checkpoint. */
    public void onChunk(int node) {
        chunks[node]++;
        chunkNanos = world.now();
        service.onSnapshotNeeded(node);
    }

    void onEffect(int node, Effect effect) {
        if (effect instanceof Effect.ChangeRole change) {
            onRoleChanged(node, change);
        } else if (effect instanceof Effect.ReadFailed failed && failed.reason() == Reason.HIGHER_TERM) {
            // Reads fail before the role changes.
            onTermLeft(node);
        } else if (effect instanceof Effect.ReceiveChunk || effect instanceof Effect.InstallSnapshot) {
            onChunk(node);
        } else if (effect instanceof Effect.AppendOwn append && append.configuration() != null) {
            // Other oracles check that the operator has asked for it.
            service.disturb(Disturbances.ALL);
        } else if (effect instanceof Effect.EndTransfer end) {
            onTransfer(node);
            transferring &= node != service.leader();
            if (priorityTransferNanos[node] != 0) {
                service.budget.onTransferForPriority(node, end.target(), priorityTransferNanos[node]);
                priorityTransferNanos[node] = 0;
            }
            if (end.reason() == Reason.TRANSFER_TIMED_OUT && service.isStrict()) {
                service.budget.onFutileTransfer(node, (int) end.target().nodeId());
            }
        }
    }

    private void onRoleChanged(int node, Effect.ChangeRole change) {
        if (change.role() == RoleName.LEADER) {
            electedNanos = world.now();
            transferring = false;
            priorityTransferNanos[node] = 0;
            service.onElected();
        } else if (change.reason() == Reason.DISK_STALLED && node == service.leader()) {
            service.budget.onSteppedDownForItsDisk(node, electedNanos);
        }
        if (change.role() == RoleName.LEADER || node == service.leader()) {
            service.interrupt(Disturbances.ALL, "an election");
        } else if (change.role() == RoleName.CANDIDATE || change.reason() == Reason.HIGHER_TERM) {
            onTermLeft(node);
        } else if (change.reason() == Reason.ELECTION_TIMEOUT) {
            service.onLeaderMissed(node);
        }
        leaders[node] = (int) change.leaderId();
    }

    private void onTermLeft(int node) {
        if (node == service.leader() || service.follows(node)) {
            service.interrupt(Disturbances.ALL, "an election");
        }
    }

    /** A node rejects a request because of a transfer, or asks another to campaign. */
    void onTransfer(int node) {
        if (node == service.leader()) {
            transferring = true;
            service.interrupt(Disturbances.ALL, "a transfer");
        }
    }

    void onProbe(int node, Enum<?> probe) {
        if (probe == ReplicaProbe.TRANSFER_FOR_PRIORITY) {
            priorityTransferNanos[node] = world.now();
        }
        hasHandedOver |= BEGIN_BACKOFF.contains(probe);
        if (probe == ReplicaProbe.SLOW_LEADER_REPLACED) {
            service.budget.onSlowLeaderReplaced(node, leaders[node], electedNanos);
            service.interrupt(Disturbances.ALL, "the replacement of a slow leader");
        }
    }

    /** The last entry that the state machine of a running replica has got. */
    public long appliedIndex(int node) {
        return appliedIndexes[node];
    }

    /** The last entry that a replica has appended. */
    public long lastIndex(int node) {
        return service.replicas.oracles().ghost().logs().last(node);
    }

    /** The newest configuration that a replica has appended. */
    public Configuration configuration(int node) {
        return service.replicas.oracles().ghost().electorate(node).configuration();
    }

    /** The leader that a running replica has last declared; 0 for none. */
    public int leaderOf(int node) {
        return leaders[node];
    }

    long chunks(int node) {
        return chunks[node];
    }

    /** When any replica last got a part of a snapshot or of a checkpoint. */
    public long chunkNanos() {
        return chunkNanos;
    }

    long electedNanos() {
        return electedNanos;
    }

    boolean isTransferring() {
        return transferring;
    }

    /** Whether a successor may be in backoff. */
    public boolean hasHandedOver() {
        return hasHandedOver;
    }
}
