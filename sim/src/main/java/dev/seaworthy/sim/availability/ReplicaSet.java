package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.scenario.FailureSignature;

/** The replicas of one Raft group, by their nodes: a cluster of members, or a group on hosts. */
public interface ReplicaSet {
    Oracles oracles();

    /** Null unless the node runs a replica. */
    Replica replica(int node);

    /** Whether it has lost entries that it has not recovered yet. */
    boolean isRecovering(int node);

    /** Whether its running process is paused. */
    boolean isPaused(int node);

    /** Whether its state machine is on disk. */
    boolean hasDatabase(int node);

    /** Whether it must have noticed that its disk is full. */
    boolean suffersFromFullDisk(int node);

    /** The first entry on the disk of a running replica. */
    long firstIndex(int node);

    /** The last entry that it does not have to keep. */
    long compactableIndex(int node);

    /** For how long a chunk from this node may wait for those of other groups; 0 if it sends none. */
    default long rateLimitNanos(int node) {
        return 0;
    }

    /** How long its disk takes for the last load of a snapshot; 0 if that is negligible. */
    default long loadNanos(int node) {
        return 0;
    }

    /** The same for its last two saves of a snapshot. */
    default long twoSavesNanos(int node) {
        return 0;
    }

    /** Whether its servers have an application that has had no command yet. */
    default boolean awaitsFirstUse() {
        return false;
    }

    /** Reports a violation of this group. */
    void report(FailureSignature failure, Object... story);
}
