package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.LogStore;

/** The log of one process, in virtual time. */
public interface NodeLog extends LogStore {
    /** The last index that was reported durable to the process, or that it has found at its start. */
    long acknowledgedIndex();

    /** The process has started, or the free space may have changed. */
    default void checkFreeSpace() {}

    /** How many writes its queue holds, including those that are being synced. */
    default int pendingWrites() {
        return 0;
    }

    /** For how long its oldest pending write has waited, in virtual time as the storage measures it. */
    default long waitedNanos() {
        return 0;
    }

    /** The condition for health checks; null if the replica knows it. */
    default DiskCondition health() {
        return null;
    }
}
