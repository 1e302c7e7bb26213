package dev.seaworthy.sim.scenario;

/** A kind of change that an operator asks the cluster for. */
public enum ActionKind {
    /** Adds a machine that is not a member as a learner. */
    ADD_LEARNER,
    /** Makes a machine a voter. A machine that is not a member becomes a learner first. */
    PROMOTE,
    /** Turns a voter into a learner. */
    DEMOTE,
    /** Removes a member. */
    REMOVE,
    /** Replaces every member whose disk is lost by its machine's new disk. */
    REPLACE,
    /** Replaces several voters by other machines in one change. */
    SWAP,
    /** Transfers leadership. */
    TRANSFER,
    /** Restarts one member after the other with the newest release, each when all are ready. */
    ROLLING_RESTART,
    /** Replaces a voter that stays unready by a spare machine, through the servers. */
    REPLACE_UNREADY,
    /** After an alarm about space, deletes keys, compacts, and takes a snapshot on each member, through the servers. */
    FREE_SPACE,
    /** Sends a server a request that conflicts with the operation that has triggered the action. */
    INTERFERE,
    /** Sends the servers requests that exceed a limit, or break a rule about members. */
    EXCEED_LIMITS,
    /** Takes a backup through the servers. Then the cluster is lost, and restored from it. */
    RESTORE,
    /** A cluster with servers is lost except for the disk of one member, which becomes a new cluster. */
    RECOVER;

    /**
     * Whether it is a request to the leader's replica. These are carried out one after the other. The others name no
     * node, and those that use servers do nothing in a scenario without any.
     */
    public boolean isDirect() {
        return compareTo(TRANSFER) <= 0;
    }
}
