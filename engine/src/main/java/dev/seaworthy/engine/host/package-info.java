/**
 * The host of the core: the loop, whose code is the same in production and simulation, and the ports that connect it to
 * its environment.
 *
 * <p>{@link dev.seaworthy.engine.host.Replica} drains its inbox into the core and then flushes once: it submits one
 * batch to the {@link dev.seaworthy.engine.host.LogStore}, passes the messages that are ready to the
 * {@link dev.seaworthy.engine.host.Transport}, applies newly committed entries to the
 * {@link dev.seaworthy.engine.host.StateMachine} and reports outcomes to callers. Everything that may take time is
 * behind a port; the loop itself never blocks and never reads a clock.
 *
 * <p>Outcomes are exact. A proposal or a membership change is committed, refused (certainly not executed) or unknown. A
 * read is answered or failed. A leadership transfer is handed over or failed. Each listener is called once, on the
 * replica's thread.
 *
 * <p>The host stamps every entry that its core appends as leader with cluster time. Cluster time continues from the
 * last entry of the log, advances with the leader's clock and never goes backwards, so state machines can rely on it.
 *
 * <p>The tail of the log is kept in memory: every entry that is not yet durable and applied, and older ones within the
 * limit of {@link dev.seaworthy.engine.host.ReplicaOptions#logCacheBytesMax}. Older entries and snapshot chunks that a
 * follower needs are read from disk without blocking the loop, and sent once they have been read.
 *
 * <p>Snapshots of the state machine replace the beginning of the log. The host captures one every
 * {@link dev.seaworthy.engine.host.ReplicaOptions#snapshotEntries} applied entries, or as their cost allows. The
 * {@link dev.seaworthy.engine.host.SnapshotStore} writes it while commands continue to be applied, and it takes effect
 * once it is durable. A snapshot installed by the leader replaces the state machine's state before any other entry is
 * applied.
 *
 * <p>A replica halts when a write fails, when the state machine throws, or when the core finds its own state
 * inconsistent or the cluster split. It then sends nothing more and reports every pending request as failed or unknown.
 * The process and its other replicas continue.
 *
 * <p>To embed a replica, a runtime provides the {@link dev.seaworthy.engine.host.Ports} and makes all calls to the
 * replica on one thread.
 */
package dev.seaworthy.engine.host;
