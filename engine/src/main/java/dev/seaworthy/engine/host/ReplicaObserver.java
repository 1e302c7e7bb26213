package dev.seaworthy.engine.host;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;

/**
 * Observes a replica, for metrics, traces and the simulator's oracles. Called on the replica's thread, in the order of
 * events.
 */
public interface ReplicaObserver {
    /** Ignores all events. */
    ReplicaObserver NONE = new ReplicaObserver() {};

    /** The core emitted an effect, which the host is about to carry out. */
    default void onEffect(Effect effect) {}

    /** An entry was appended to the replica's log in memory. It need not be durable yet. */
    default void onAppended(LogEntry entry) {}

    /** A message is being sent; the writes it depends on are durable. */
    default void onSent(Message message) {}

    /** The state machine's state was captured for a snapshot that ends with {@code last}. */
    default void onSnapshotCaptured(EntryId last) {}

    /** The state machine was restored from a snapshot, at startup or because one was installed. */
    default void onRestored(SnapshotMeta snapshot) {}

    /** The log will have these bytes in place of a proposal's, unless it is refused. Neither array may be changed. */
    default void onStamped(byte[] proposed, byte[] stamped) {}

    /** A proposal, read, membership change or leadership transfer was refused. */
    default void onRefused(Reason reason) {}

    /** The store reported the condition of its disk. */
    default void onDiskCondition(DiskCondition condition) {}

    /**
     * The replica has become {@linkplain dev.seaworthy.engine.condition.ReplicaCondition#stalled stalled}, or applies
     * entries again.
     */
    default void onStalled(boolean stalled) {}

    /** The file of the current snapshot has proved damaged. The replica writes another one from its state. */
    default void onSnapshotDamaged(SnapshotMeta snapshot) {}

    /** The replica has learned that a member, possibly this one, differs from others. */
    default void onDivergence(Divergence divergence) {}

    /** The replica's disk has gone back in time, and a recovery begins. The evidence is for people to read. */
    default void onRollback(String evidence) {}

    /** The replica has hit a {@link dev.seaworthy.engine.core.probe.ReplicaProbe}. */
    default void onProbe(Enum<?> probe) {}

    /** A message arrived and is about to be handled. */
    default void onReceived(Message message) {}

    /**
     * A committed entry was applied.
     *
     * @param result the state machine's result; null if the entry is not a command
     */
    default void onApplied(LogEntry entry, byte[] result) {}
}
