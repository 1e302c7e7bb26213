package dev.seaworthy.node;

/**
 * Receives the events of a {@link RaftHost}, in order, on its executor for callbacks. The state may have changed again
 * by then. Group 0 is the catalog.
 */
public interface HostListener {
    /** Ignores all events. */
    HostListener NONE = new HostListener() {};

    /**
     * This host's replica of a group has learned of another leader.
     *
     * @param leaderId the leader's node id; 0 if the replica knows none, or has stopped
     */
    default void onLeaderChanged(long groupId, long leaderId, long term) {}

    /** This host's replica of a group has halted, or could not be opened. The other groups continue. */
    default void onGroupHalted(long groupId, NodeHalt halt) {}

    /** This host's replica of a group has been durably removed, because the group was moved or deleted. */
    default void onGroupRemoved(long groupId) {}

    /** The whole host has halted, because its disk has failed or it was removed with replicas. It stops by itself. */
    default void onHalt(NodeHalt halt) {}
}
