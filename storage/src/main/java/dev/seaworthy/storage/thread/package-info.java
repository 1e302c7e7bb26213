/**
 * Schedules the work on a disk: implements the engine's ports {@link dev.seaworthy.engine.host.LogStore} and
 * {@link dev.seaworthy.engine.host.SnapshotStore}.
 *
 * <p>{@link dev.seaworthy.storage.thread.ReplicaStorage} is the class to use. Its decisions are those of
 * {@link dev.seaworthy.storage.thread.LogScheduler} and {@link dev.seaworthy.storage.thread.ReplicaSnapshots}, which
 * hosts of many groups and the simulator run, too. They leave the disk to
 * {@link dev.seaworthy.storage.thread.StorageWorkers}: a member has one thread for each kind of job.
 *
 * <p><b>The condition of the disk</b> is determined by {@link dev.seaworthy.storage.thread.DiskWatch} and reported to
 * the replica when it changes. SLOW and STALLED are for monitoring: the core steps down by a limit of its own. BUSY and
 * FULL mean that the replica accepts no entries, neither from clients nor from its leader. Heartbeats, votes and reads
 * continue, and a leader whose disk is full asks others to take over.
 *
 * <p><b>There are two thresholds for space.</b> Durability is cumulative: a vote queued behind a batch that cannot be
 * written could not be reported as durable either. So no batch may get stuck while there is still space for votes:
 *
 * <ul>
 *   <li>Below the first threshold, {@link dev.seaworthy.storage.thread.StorageLimits#fullBytes}, the disk is FULL and
 *       no new entries are accepted. The remaining space is for everything that is already waiting, for votes, for the
 *       first entry of a term, and for the new start of a compacted log.
 *   <li>Below the second threshold, the store's own, the store throws {@link dev.seaworthy.storage.DiskFullException}
 *       before it writes anything. The batch stays at the head of the queue and is retried; until it succeeds, the
 *       replica promises nothing new. The first threshold is counted from the second one and is far enough above it
 *       that everything waiting fits in between. Only while LevelDB compacts may a batch be refused nevertheless.
 * </ul>
 *
 * <p>A lack of file descriptors ({@link dev.seaworthy.storage.ShortageException}) counts as a full disk.
 *
 * <p>Above {@link dev.seaworthy.storage.thread.StorageLimits#spaceAgainBytes} normal operation resumes by itself.
 * Snapshots, which are what frees space, may use half of the space below the first threshold.
 *
 * <p>Invariants: what is reported as durable is durable, and is reported in order of submission. Reads are answered in
 * order of request and reflect all writes submitted before them. After a failure nothing is written and nothing is
 * reported.
 *
 * <p>The package neither opens files nor judges their contents, and it never calls the replica. The replica's own
 * thread does that, with the inputs from the {@link dev.seaworthy.storage.thread.ReplicaInbox}.
 */
package dev.seaworthy.storage.thread;
