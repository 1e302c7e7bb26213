package dev.seaworthy.engine.durable;

/** The rare situations of a durable state machine that are reported to the replica's observer. */
public enum DurableProbe {
    /** The replica applies a command that the database already has. */
    COMMAND_SKIPPED,
    /** A committed command waits until it is durable in this member's log. */
    COMMAND_WAITS_FOR_LOG,
    /** The leader postpones the compaction of its log for a member that catches up. */
    COMPACTION_POSTPONED,
    /** The leader no longer keeps its log for a member that makes no progress. */
    RECEIVER_STALLED,
    /** A query fails because it has waited too long for its turn. */
    QUERY_EXPIRED,
    /** The database already has all commands of a received snapshot. */
    CHECKPOINT_NOT_NEEDED,
    /** A fetch ends because the term has changed, or the log has overtaken it. */
    FETCH_ABANDONED,
    /** The leader has replaced the checkpoint that is being fetched. */
    CHECKPOINT_REPLACED,
    /** A block was already there from an interrupted fetch. */
    BLOCK_RESUMED,
    /** A block is copied from the member's own database. */
    BLOCK_COPIED,
    /** A block is requested again. */
    BLOCK_REQUEST_REPEATED,
    /** An installation waits for queries or a checkpoint to end. */
    INSTALL_WAITS_FOR_READERS,
    /** The database is damaged, and the replica stops using it. */
    DATABASE_ABANDONED
}
