package dev.seaworthy.engine.machine;

import java.util.List;

/**
 * Learns of the leader and the members as one member sees them. The first calls give the present state. A member that
 * lags, or is sent a snapshot, may skip intermediate ones.
 */
public interface ClusterListener {
    /** @param leaderId the leader's node id; 0 if the member knows none in this term, or is stopping */
    default void onLeaderChanged(long leaderId, long term) {}

    /**
     * The member has applied a change of the members. The lists have node ids in ascending order, and are immutable.
     */
    default void onMembersChanged(List<Long> voters, List<Long> learners) {}
}
