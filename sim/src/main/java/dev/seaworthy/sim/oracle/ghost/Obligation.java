package dev.seaworthy.sim.oracle.ghost;

/**
 * What a healthy majority must do in time, on members and on hosts. Each comment gives the trigger and the completion.
 * {@code docs/contributors/guarantee-checks.md} has the same table.
 */
public enum Obligation {
    /** A majority is healthy, until it has a working leader. */
    LEADER(TimeBound.ELECTION, Check.LEADER_ELECTED, "Availability", "NO_WORKING_LEADER"),
    /** A healthy member has such a leader, until it has caught up and must serve. */
    SERVICE(TimeBound.BACKGROUND, Check.MEMBER_CATCHES_UP, "Availability", "NOT_SERVING"),
    /** A healthy member lacks entries, until it gets the next entry or chunk. */
    REPLICATION(TimeBound.DETECTION, Check.REPLICATION_PROGRESSES, "Progress", "FOLLOWER_STUCK"),
    /** The healthy members have an entry, until their leader applies it. */
    COMMIT(TimeBound.DETECTION, Check.REPLICATION_PROGRESSES, "Progress", "LEADER_STUCK"),
    /** A member has applied its whole log, until it answers its oldest request. */
    OUTCOME(TimeBound.CALL, Check.OUTCOME_IS_REPORTED, "Progress", "OUTCOME_OWED"),
    /** A member has entries that it need not keep, until it deletes them. */
    COMPACTION(TimeBound.BACKGROUND, Check.DISK_IS_BOUNDED, "Disk", "GROWS_WITHOUT_BOUND"),
    /** The turn of a waiter has come, until it is answered. */
    LOCK(TimeBound.REACTION, Check.LOCK_HANDED_OVER, "LockQueue", "NOT_WOKEN"),
    /** A timer is due, until it fires. */
    TIMER(TimeBound.REACTION, Check.TIMER_FIRES, "Timers", "OVERDUE"),
    /** A member has no name in the list of members, until it records one. */
    ANNOUNCEMENT(TimeBound.DETECTION, Check.MEMBER_IS_RECORDED, "MemberRequests", "NOT_ANNOUNCED"),
    /** A learner is to vote, until it does. */
    PROMOTION(TimeBound.DETECTION, Check.MEMBER_IS_RECORDED, "MemberRequests", "NOT_PROMOTED"),
    /** All members support a higher version of the state machine, until the cluster has it. */
    UPGRADE(TimeBound.BACKGROUND, Check.VERSION_RISES, "Versions", "NO_UPGRADE"),
    /** A voter has a better priority than the leader, until the first transfer. */
    PRIORITY(TimeBound.ELECTION, Check.PRIORITY_IS_FOLLOWED, "Priority", "NOT_RETURNED"),
    /** A group moves to healthy hosts, until its next change of members or chunk. */
    MOVE(TimeBound.BACKGROUND, Check.MOVE_ENDS, "Availability", "MOVE_STUCK");

    /** The property that calls succeed. */
    public static final String AVAILABILITY = "Availability";

    public final TimeBound bound;
    public final Check check;
    public final String property;
    public final String code;

    Obligation(TimeBound bound, Check check, String property, String code) {
        this.bound = bound;
        this.check = check;
        this.property = property;
        this.code = code;
    }
}
