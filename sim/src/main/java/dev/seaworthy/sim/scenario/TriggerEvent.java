package dev.seaworthy.sim.scenario;

/** A moment of the protocol at which a fault can hurt most. The node concerned is the one that acts. */
public enum TriggerEvent {
    /** A replica submits the write of a vote granted to another node to its disk. */
    VOTE_CAST,
    /** A replica sends a granted vote. */
    VOTE_SENT,
    /** A replica becomes a candidate. */
    BECAME_CANDIDATE,
    /** A replica wins an election. */
    BECAME_LEADER,
    /** A leader submits new entries to its disk. */
    LEADER_APPENDED,
    /** A follower submits new entries to its disk. */
    FOLLOWER_APPENDED,
    /** A follower sends an acknowledgement of new entries. */
    APPEND_ACKED,
    /** A leader's commitIndex advances. */
    LEADER_COMMITTED,
    /** A replica removes entries that conflict with its leader's. */
    TRUNCATED,
    /** A leader accepts a read. */
    READ_STARTED,
    /** A leader answers a read at once under a valid lease. */
    LEASE_READ,
    /** A leader steps down. */
    STEPPED_DOWN,
    /** A leader appends a configuration. */
    CONFIGURATION_APPENDED,
    /** A follower adopts a configuration from its leader. */
    CONFIGURATION_ACTIVE,
    /** A replica learns that the newest configuration in its log is committed. */
    CONFIGURATION_COMMITTED,
    /** A leader appends a joint configuration. */
    JOINT_ENTERED,
    /** A leader appends the configuration that ends a joint one. */
    JOINT_LEFT,
    /** A leader is asked to transfer leadership. */
    TRANSFER_STARTED,
    /** A leader sends TimeoutNow. */
    TIMEOUT_NOW_SENT,
    /** A replica captures its state for a snapshot. */
    SNAPSHOT_CAPTURED,
    /** A replica's own snapshot is durable. */
    SNAPSHOT_SAVED,
    /** A replica compacts its log. */
    COMPACTED,
    /** A leader sends a chunk of a snapshot. */
    CHUNK_SENT,
    /** A replica replaces its log with a snapshot. */
    SNAPSHOT_INSTALLED,
    /** A replica starts with a log that has lost acknowledged entries. */
    RECOVERY_BEGAN,
    /** A replica has recovered all entries that it may have lost. */
    RECOVERY_ENDED,
    /** A replica's disk starts to sync a batch. */
    SYNC_STARTED,
    /** A batch is durable, and the replica has processed the completion. */
    SYNC_DONE,
    /** A leader obtains a lease after a time without one. */
    LEASE_RENEWED,
    /** A follower's server sends its leader a frame with writes, or with questions about their outcomes. */
    WRITE_FORWARDED,
    /** A replica has written a chunk of its leader's snapshot to a file. */
    CHUNK_STORED,
    /** A snapshot file, its own or a received one, is complete, but neither its bytes nor its name are durable yet. */
    SNAPSHOT_WRITTEN,
    /** A replica has deleted a snapshot file, which is not durable yet. */
    SNAPSHOT_DELETED,
    /** The database of a durable state machine begins a batch, a sync, a checkpoint or an installation. */
    DATABASE_WRITING,
    /** A replica has received the manifest or a block of a checkpoint. */
    CHECKPOINT_FETCHING,
    /** A replica is replacing its database by a checkpoint. A crash now interrupts that at any step. */
    CHECKPOINT_INSTALLING,
    /** A login arrives at a server while authentication is enabled. */
    LOGIN_BEGUN,
    /** A request for a lock arrives at a server. */
    LOCK_REQUESTED,
    /** A request for a backup arrives at a server. */
    BACKUP_BEGUN,
    /** A change of the members arrives at a server. */
    MEMBER_CHANGE_BEGUN,
    /** A replica that has lost data sends its first reply since its start. */
    LOSS_REPORTED;

    /** Whether hosts of many groups have this moment. Their replicas share the disk, and forward nothing. */
    boolean occursOnHosts() {
        return switch (this) {
            case READ_STARTED, LEASE_READ, LEASE_RENEWED, TRANSFER_STARTED, WRITE_FORWARDED -> false;
            case SNAPSHOT_CAPTURED, SNAPSHOT_SAVED, SNAPSHOT_WRITTEN, SNAPSHOT_DELETED, CHUNK_STORED -> false;
            case SYNC_STARTED, SYNC_DONE, RECOVERY_BEGAN -> false;
            case LOGIN_BEGUN, LOCK_REQUESTED, BACKUP_BEGUN, MEMBER_CHANGE_BEGUN -> false;
            default -> true;
        };
    }
}
