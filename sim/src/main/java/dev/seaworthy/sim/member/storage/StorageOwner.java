package dev.seaworthy.sim.member.storage;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.disk.BackingStore;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.TriggerEvent;

/** The machine around a {@link NodeStorage}, with its process and its oracles. */
public interface StorageOwner {
    int id();

    NodeStorage storage();

    /** The real store behind its present disk. */
    BackingStore newBackingStore();

    boolean isUp();

    Replica replica();

    /** Lets the process, if there is one, handle what has arrived. */
    void run();

    /** The reading of the machine's clock. */
    long localNow();

    Oracles oracles();

    HistoryRecorder history();

    /** False if the scenario expects harm, and runs on past the broken rule that leads to it. */
    boolean judgesCauses();

    /** The same for a cause whose property also names harm. */
    boolean judgesCause(FailureSignature cause);

    void checkLogLoad();

    /** The event may trigger faults and actions. */
    void onEvent(TriggerEvent event);

    /** A write is durable that the replica submitted at this time of its clock. */
    void onSynced(long submittedNanos);

    /** A snapshot of the replica's own is durable. */
    void onSnapshotSaved(SnapshotMeta snapshot);

    /** A snapshot from the leader has made the replica's own obsolete. */
    void onSnapshotCancelled();

    /** The disk has failed: the replica halts, and the process ends. */
    void onStorageFailed(String evidence);
}
