package dev.seaworthy.engine.core.probe;

/** The rare situations of a replica that it reports to its observer. */
public enum ReplicaProbe {
    /** A snapshot of the leader was installed while the replica saved an older one. */
    OWN_SNAPSHOT_SUPERSEDED,
    /** The leader sends a snapshot whose entries the replica has. */
    OFFERED_SNAPSHOT_ALREADY_HELD,
    /** Another snapshot is offered while a complete one is synced. */
    SNAPSHOT_OFFERED_DURING_SYNC,
    /** A complete snapshot is unsound or no longer needed. */
    RECEIVED_SNAPSHOT_DROPPED,
    /** Entries make a partly received snapshot unnecessary. */
    PARTIAL_SNAPSHOT_SUPERSEDED,
    /** Another snapshot replaces a partly received one. */
    PARTIAL_SNAPSHOT_REPLACED,
    /** A compaction keeps fewer trailing entries because of their size. */
    TRAILING_ENTRIES_TOO_LARGE,
    /** A replica votes for another while it asks for pre-votes. */
    PRE_CANDIDATE_VOTES,
    /** The target of a transfer is recovering, stalled, or no voter. */
    TRANSFER_TARGET_CANNOT_CAMPAIGN,
    /** The log of the target of a transfer is not the one that the leader names. */
    TRANSFER_TARGET_LOG_DIFFERS,
    /** A leader steps down because its disk is stalled. */
    LEADER_STEPS_DOWN_FOR_DISK,
    /** A replica outside the configuration asks for a read index. */
    READ_INDEX_FROM_NON_MEMBER,
    /** The leader confirms a read that has timed out. */
    READ_CONFIRMED_AFTER_TIMEOUT,
    /** A leader begins a transfer because its disk is full. */
    TRANSFER_FOR_FULL_DISK,
    /** A leader begins a transfer because its disk is slower than those of a quorum. */
    TRANSFER_FOR_SLOW_DISK,
    /** A leader hands over to a voter with a better election priority. */
    TRANSFER_FOR_PRIORITY,
    /** The target of a transfer has not taken over in time. */
    TRANSFER_TIMED_OUT,
    /** A leader commits a configuration in which it is no voter. */
    LEADER_REMOVES_ITSELF,
    /** A change is requested before the leader has committed an entry of its term. */
    CHANGE_BEFORE_FIRST_COMMIT,
    /** A replica has recovered the entries that its disk lost. */
    LOST_ENTRIES_RECOVERED,
    /** A follower removes entries that conflict with the log of the leader. */
    LOG_TRUNCATED,
    /** A reply arrives that a member sent before its disk lost entries. */
    REPLY_FROM_BEFORE_LOSS,
    /** A proposal is rejected because too many bytes wait for a quorum. */
    UNCOMMITTED_BYTES_EXCEEDED,
    /** A proposal is rejected because of its size. */
    ENTRY_TOO_LARGE,
    /** Entries are to be sent again while they are still read from the disk. */
    APPEND_ALREADY_WAITS_FOR_DISK,
    /** A snapshot is dropped while an equal one is saved. */
    SNAPSHOT_DROPPED_WHILE_SAVED,
    /** Another snapshot is installed before the state machine has loaded the previous one. */
    SNAPSHOT_INSTALLED_DURING_LOAD,
    /** A leader begins a transfer because its state machine hangs, loads a snapshot, or yields no checkpoint. */
    TRANSFER_FOR_STATE_MACHINE,
    /** A replica campaigns before its doubled timeout has passed, because a quorum is fast and idle. */
    ELECTION_BACKOFF_SKIPPED,
    /** A leader looks for a successor because its state machine is still loading a snapshot. */
    TRANSFER_FOR_SNAPSHOT_LOAD,
    /** A leader accepts only what leads to free space, because it has no quorum without full disks. */
    WRITES_RESTRICTED,
    /** A follower ends the term, because the leader is much slower than a quorum without it. */
    SLOW_LEADER_REPLACED,
    /** A replica learns from another that its disk has gone back in time. */
    ROLLBACK_DETECTED,
    /** A replica has applied nothing for too long, although it knows of committed entries. */
    APPLY_STALLED
}
