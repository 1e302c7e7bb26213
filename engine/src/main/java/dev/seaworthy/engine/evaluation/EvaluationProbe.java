package dev.seaworthy.engine.evaluation;

/** The rare situations of evaluated calls that are reported to the replica's observer. */
public enum EvaluationProbe {
    /** A cluster that has commands in its log switches to outcomes. */
    SWITCHED_AFTER_COMMANDS,
    /** A proposal is refused because too many wait. */
    QUEUE_FULL,
    /** A repeated command is logged without an outcome. */
    DUPLICATE_NOT_EVALUATED,
    /** A job builds on outcomes that are not applied yet. */
    PENDING_OUTCOMES_ASSUMED,
    /** A due timer is skipped because a pending outcome has changed it. */
    TIMER_CHANGED,
    /** An outcome needs several entries. */
    OUTCOME_IN_PARTS,
    /** An outcome waits until the log has room for it. */
    APPEND_POSTPONED,
    /** The process has no memory for further outcomes. */
    MEMORY_EXHAUSTED,
    /** An entry was void, so its call is evaluated again. */
    VOID_ENTRY,
    /** A job is cancelled, because its leader was deposed or an outcome before it had no effect. */
    JOB_CANCELLED,
    /** A call has run for too long. */
    CALL_TIMED_OUT,
    /** A call is not evaluated, because its caller has given up. */
    ABANDONED_CALL_DROPPED
}
