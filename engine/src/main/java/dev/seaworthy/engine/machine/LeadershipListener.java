package dev.seaworthy.engine.machine;

/**
 * Learns when a member gains and loses the leadership. The calls alternate, and their terms grow.
 *
 * <p>Another member may lead before this one learns of its loss. Pass the term to external systems as a fencing token:
 * no two leaders have the same one.
 */
public interface LeadershipListener {
    /** The member leads in this term, and its state machine has applied all commands of earlier leaders. */
    void onLeadershipGained(long term);

    /** The member no longer leads in this term, or is stopping. */
    void onLeadershipLost(long term);
}
