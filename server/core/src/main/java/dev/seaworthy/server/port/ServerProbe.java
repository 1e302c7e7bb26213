package dev.seaworthy.server.port;

/** The rare situations of a server that are reported to {@link ServerObserver#onProbe}. */
public enum ServerProbe {
    /** A write is rejected by the leader after its call was aborted. */
    ABORTED_WRITE_REJECTED,
    /** A write is aborted while it waits for capacity in the forwarding window. */
    WRITE_ABORTED_BEFORE_FORWARDING,
    /** A forwarded write arrives after its leader has stepped down. */
    FORWARDED_TO_FORMER_LEADER,
    /** The leader is asked about a forwarded write that it has not received. */
    FORWARDED_WRITE_LOST,
    /** A forwarded write may be in the log, and its former leader does not answer. */
    FORMER_LEADER_SILENT,
    /** A call for a lock is aborted while its lease is granted. */
    LOCK_ABORTED_BEFORE_JOINING,
    /** A call for a lock is aborted while its entry is written. */
    LOCK_ABORTED_WHILE_JOINING,
    /** A waiter may no longer read its queue. */
    LOCK_WAITER_LOSES_PERMISSION,
    /** The entry of a waiter has been deleted, or its lease has ended. */
    LOCK_ENTRY_GONE,
    /** The deletion of an abandoned entry has failed, and is retried. */
    LOCK_ENTRY_DELETION_RETRIED,
    /** A snapshot cannot be loaded yet, because a backup or another snapshot refers to the old state. */
    SNAPSHOT_LOAD_WAITS_FOR_MEMORY,
    /** A call needs the pairs while they are unloaded. */
    CALL_WAITS_FOR_PAIRS,
    /** The command that expires leases has failed. */
    LEASE_EXPIRY_FAILED,
    /** The leader compacts the history outside the retention. */
    COMPACTION_BY_RETENTION,
    /** The leader compacts history inside the retention, because the store would fill up. */
    COMPACTION_FOR_QUOTA,
    /** An automatic compaction has failed, and is retried. */
    AUTO_COMPACTION_FAILED,
    /** A step has left a large command incomplete. */
    COMMAND_NEEDS_ANOTHER_STEP,
    /** Leases are not ended yet, because a large command has delayed their renewals. */
    LEASE_EXPIRY_POSTPONED,
    /** A write that keeps values waits, because others under way may fill the store. */
    WRITE_AWAITS_QUOTA
}
