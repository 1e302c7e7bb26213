package dev.seaworthy.sim.application;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;

/** The usual mistakes in a user's state machine. A constant's name is the code of its violation. */
public enum Mistake {
    NONDETERMINISTIC(
            "StateMachineSafety",
            "apply or onTimer is not deterministic",
            "derive results, state, timers and events only from the replicated state, the command and its context, not"
                    + " from a clock, randomness or the order of a hash table"),
    UNGATED_VERSION(
            "StateMachineSafety",
            "new behavior of apply or onTimer does not wait for the cluster's version",
            "raise version(), and behave as before until context.clusterVersion() or tx.version() has reached it"),
    BATCH_NOT_VISIBLE(
            "StateMachineSafety",
            "apply does not see the earlier writes of its batch",
            "read through the open transaction in apply and onTimer"),
    QUERY_CHANGED_STATE(
            "ReadOnlyQuery",
            "a query changes the state",
            "change it only in apply and onTimer, because queries are not replicated"),
    UNCOMMITTED_READ(
            "AtomicCommit",
            "query or the dump sees a batch before its commit",
            "answer queries and dumps from a second connection or a snapshot"),
    DATA_BEFORE_RECORD(
            "AtomicCommit",
            "apply or commit stores the data before its record, so a restart applies commands twice",
            "turn autocommit off, and store the record in the batch's transaction"),
    RECORD_BEFORE_DATA(
            "AtomicCommit",
            "commit stores the record before its data, so a restart skips commands",
            "turn autocommit off, and store the record in the batch's transaction"),
    PARTIAL_COMMIT(
            "AtomicCommit",
            "commit is not atomic: only part of a batch has survived a crash",
            "store all changes of a batch and its record in one transaction"),
    CLOSE_COMMITS(
            "AtomicCommit", "close() commits a batch that has failed", "roll the open transaction back in close()"),
    SYNC_INCOMPLETE(
            "DurableState",
            "sync() does not make all commits durable",
            "store each record in its batch's transaction, and flush all buffers to the disk before sync() returns"),
    STATE_NOT_STORED(
            "DurableState",
            "commit does not store part of the state, or open does not load it",
            "store every field that apply changes, and load it in open"),
    OUTSIDE_DIRECTORY(
            "DurableState",
            "open uses state outside the directory",
            "keep all files in the directory that open gets, and nothing in static fields"),
    OPEN_KEEPS_OLD_STATE(
            "DurableState",
            "open keeps state of an earlier instance",
            "release all connections and caches in close(), and read only the directory's files in open"),
    RECORD_SLOTS_CONFUSED(
            "DurableState",
            "commit or readRecord confuses slots",
            "keep a record for each slot from 0 to 65,535, and return null for one that was never used"),
    RECORD_NOT_REPLACED(
            "DurableState", "commit keeps the earlier record of a slot", "replace the record instead of adding it"),
    RECORD_CHANGED(
            "DurableState",
            "commit or readRecord changes a record",
            "store all its bytes as they are, also if they are many megabytes"),
    CHECKPOINT_LATE(
            "Checkpoint",
            "a checkpoint includes later batches",
            "pin the data and the records in checkpoint() itself, and let the writer copy only what was pinned"),
    CHECKPOINT_INCOMPLETE(
            "Checkpoint",
            "a checkpoint is incomplete",
            "copy all data and records, including those in buffers or a write-ahead log"),
    CHECKPOINT_CHANGED(
            "Checkpoint",
            "the files of a checkpoint change after it is complete",
            "link only immutable files, and copy the others");

    private final String property;
    private final String cause;
    private final String fix;

    Mistake(String property, String cause, String fix) {
        this.property = property;
        this.cause = cause;
        this.fix = fix;
    }

    /** Reports the mistake with its fix, and with the parts of a {@link Sentence} that says how it showed. */
    public void report(ViolationSink sink, Object... evidence) {
        sink.report(property, name(), cause, ": ", Sentence.of(evidence), ". Fix: ", fix);
    }
}
