package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.sim.event.Sentence;

/** The checks that do not apply to every case. Each counts the cases that it judges, and those that it excuses. */
public enum Check {
    /** A call to a healthy majority succeeds in time. A case is one call at one process. */
    CALL_SUCCEEDS,
    /** A healthy majority has a working leader in time. A case is one periodic check. */
    LEADER_ELECTED,
    /** Members that lag catch up. A case is one periodic check. */
    REPLICATION_PROGRESSES,
    /** The probes of a member say whether it serves. A case is one periodic check of one process. */
    HEALTH_IS_TRUE,
    /** A replica that differs from the others is reported in time. A case is one deadline after a fault. */
    DIVERGENCE_IS_REPORTED,
    /** The log of a member stays bounded. A case is one periodic check of one process. */
    DISK_IS_BOUNDED,
    /** An unknown outcome has a fault or a timeout that explains it. */
    UNKNOWN_IS_EXPLAINED,
    /** A user who has the permission is not rejected. A case is one such rejection. */
    ACCESS_DENIED_RIGHTLY,
    /** A lease lasts for its time to live. A case is one expiry. */
    LEASE_LASTS,
    /** A lease ends in time. A case is one periodic check of one lease. */
    LEASE_EXPIRES,
    /** A waiter is woken when its turn has come. A case is one periodic check of one waiter. */
    LOCK_HANDED_OVER,
    /** A timer fires in time. A case is one periodic check of one timer. */
    TIMER_FIRES,
    /** A full store takes no more data. A case is one write that was not rejected, and leaves it full. */
    QUOTA_ENFORCED,
    /** A rolling restart leaves a quorum. A case is one group at one restart. */
    RESTART_KEEPS_QUORUM,
    /** A group moves in time. A case is one periodic check of one move. */
    MOVE_ENDS,
    /** No further move would improve the placement. A case is one rebalancing that has ended. */
    HOSTS_ARE_BALANCED,
    /** The remedies for full disks work. A case is one call of the operator. */
    SPACE_CAN_BE_FREED,
    /** A healthy member begins to serve in time. A case is one periodic check of one member. */
    MEMBER_CATCHES_UP,
    /** A request gets its outcome. A case is one periodic check of one member that owes one. */
    OUTCOME_IS_REPORTED,
    /** A member is named and promoted in time. A case is one periodic check of one that is not yet. */
    MEMBER_IS_RECORDED,
    /** The version of the state machine rises in time. A case is one periodic check while it could. */
    VERSION_RISES,
    /** A better priority gets the leadership. A case is one periodic check while it lacks it. */
    PRIORITY_IS_FOLLOWED,
    /** Calls take about as long as the healthy majority needs. A case is one read or write of keys. */
    LATENCY_IS_LOW,
    /** The cause of a rejection, such as a limit, has held. A case is one rejection. */
    REJECTION_IS_TRUE,
    /** A call that succeeds had the privileges that it needs. A case is one such call while there are users. */
    ACCESS_GRANTED_RIGHTLY;

    /** Begins the name of a count of judged cases by their form and by the lasting faults. */
    public static final String CELL = "where ";

    /** Separates the name of a check from an excuse. */
    public static final String SEPARATOR = ": ";

    /** Its name in results. */
    public String words() {
        return Sentence.spaced(this);
    }
}
