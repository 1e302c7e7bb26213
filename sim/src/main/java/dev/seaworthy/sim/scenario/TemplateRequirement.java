package dev.seaworthy.sim.scenario;

/** A setting that a {@link Template} needs in the rest of its scenario, so that the bug it targets can show. */
enum TemplateRequirement {
    /** Messages carry one or a few entries each. */
    SMALL_MESSAGES,
    /** Snapshots are taken often. */
    FREQUENT_SNAPSHOTS,
    /** Few entries are kept before a snapshot, so that lagging followers are sent the snapshot. */
    SHORT_LOGS,
    /** Snapshots are sent in many chunks. */
    SMALL_CHUNKS,
    /** Leases serve reads. */
    LEASES,
    /** Clocks drift far apart. */
    DRIFTING_CLOCKS,
    /** Some machines are not members at first. */
    SPARES,
    /** An even number of voters, so that two halves can form. */
    EVEN_VOTERS,
    /** Three voters, so that two are a majority. */
    THREE_VOTERS,
    /** Sessions expire soon or are evicted to free capacity. */
    SHORT_SESSIONS,
    /** Most operations are reads. */
    MANY_READS,
    /** The log has no queue, so that several batches can be unsynced at once. */
    UNQUEUED_LOG,
    /** Entries for lagging followers come from the disk, and take long. */
    SLOW_READS
}
