package dev.seaworthy.node;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;

/** Receives a node's events, one at a time, on the executor for callbacks. */
public interface NodeListener {
    /** Ignores all events. */
    NodeListener NONE = new NodeListener() {};

    /** The node's role or term has changed. */
    default void onRole(RoleName role, long term, Reason reason) {}

    /**
     * The leader, as far as this node knows, has changed.
     *
     * @param leaderId the new leader, or 0 if none is known
     */
    default void onLeader(long leaderId, long term) {}

    /** A new configuration is in force; it is not necessarily committed. */
    default void onConfiguration(Configuration configuration, long index) {}

    /** The state machine was captured for a snapshot whose last entry is {@code last}. */
    default void onSnapshotCaptured(EntryId last) {}

    /** The state machine was replaced by a snapshot from the leader whose last entry is {@code last}. */
    default void onSnapshotInstalled(EntryId last) {}

    /** The condition of the log's disk has changed. It is assumed to be {@link DiskCondition#OK} at first. */
    default void onDisk(DiskCondition condition) {}

    /**
     * The node has become {@linkplain dev.seaworthy.engine.condition.ReplicaCondition#stalled stalled}, or applies
     * entries again.
     */
    default void onStalled(boolean stalled) {}

    /** The node has learned that a member, possibly this one, differs from others. */
    default void onDivergence(Divergence divergence) {}

    /** The replica has halted; the node then stops by itself. */
    default void onHalt(NodeHalt halt) {}
}
