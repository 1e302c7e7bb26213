package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.StateMachineMonitor;
import org.jetbrains.annotations.ApiStatus;

/** Observes a host, for logs, listeners and oracles. Called on the host's thread. Not part of the supported API. */
@ApiStatus.Internal
public interface HostObserver {
    /** A replica is about to be opened. Returns the observer of its own events. */
    default ReplicaObserver onOpening(HostStorage.Stored stored) {
        return ReplicaObserver.NONE;
    }

    /** Follows {@link #onOpening} if the replica's data is usable. Returns the observer of its turns. */
    default TurnObserver observeTurns(ReplicaId id) {
        return TurnObserver.NONE;
    }

    /** Returns a new monitor of the calls that a replica makes to its state machine. */
    default StateMachineMonitor monitorCalls(ReplicaId id) {
        return StateMachineMonitor.NONE;
    }

    /** A replica has been opened, and is about to start. It may be inspected, but not called. */
    default void onOpened(ReplicaId id, Replica replica, ReplicaOptions options) {}

    /** The leader that a replica knows has changed; 0 if it knows none. */
    default void onLeaderChanged(ReplicaId id, long leaderId, long term) {}

    /** A replica has halted or could not be opened. The other groups continue. */
    default void onHalted(ReplicaId id, HaltCode code, String evidence) {}

    /** The disk has gone back in time, and all replicas begin a recovery. */
    default void onRolledBack() {}

    /** A replica has been durably removed. */
    default void onRemoved(ReplicaId id) {}

    /** The hosts of the cluster, which are the members of the catalog's group, are known or have changed. */
    default void onHosts(Configuration hosts) {}

    /** A plan has emptied a host that it replaces, and this one is about to propose its removal. */
    default void onRemovingHost(Member leaving, MembershipChange change) {}

    /** Another host has been heard from, or has been silent for the minimum election timeout. */
    default void onPeerChanged(long nodeId, boolean up) {}

    /** The {@linkplain HostHealth#disk condition of the disk} has changed. */
    default void onDiskChanged(DiskCondition disk) {}

    /** The host has hit a rare situation. */
    default void onProbe(HostProbe probe) {}
}
