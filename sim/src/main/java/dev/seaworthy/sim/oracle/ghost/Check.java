package dev.seaworthy.sim.oracle.ghost;

import java.util.Locale;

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
    /** The remedies for full disks work. A case is one call of the operator. */
    SPACE_CAN_BE_FREED;

    /** Separates the name of a check from an excuse. */
    public static final String SEPARATOR = ": ";

    /** Its name in results. */
    public String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
