package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.sim.application.Callback;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.storage.thread.SpaceBudget;

/** What a simulated machine provides for its database. */
public interface NodeHost {
    /** For so many quorum timeouts, a checkpoint that has failed is not repeated. */
    int CHECKPOINT_RETRY_TIMEOUTS = 8;

    /** The number of the node. */
    int id();

    /** The service of the group to which the database belongs. */
    ServiceModel service();

    /** Runs an action after the duration of a step of a job, unless the process ends first. */
    void later(StateWorkers.Lane lane, Runnable action);

    /** Lets the replica handle its inputs. */
    void runReplica();

    /** Whether the entry is committed, and the node's log or snapshot would have it after a power failure. */
    boolean isDurableInLog(long index);

    /** Whether a fault fails the checkpoint that begins now, or is being verified. */
    boolean failsCheckpoint();

    /** The budget of disk space for the process that starts. */
    SpaceBudget spaceBudget();

    /** The free space of the disk; {@link Long#MAX_VALUE} unless a fault has made it full. */
    long usableBytes();

    /** A checkpoint has failed through a fault, and will be repeated after a pause. */
    void onCheckpointPostponed();

    /** Draws whether a backup begins now, with a probability in parts per million. The index keys the draw. */
    boolean startsBackup(int ppm, long index);

    /** Whether the run has this variation. */
    boolean has(Variation variation);

    /** Fires the triggers of faults. */
    void onEvent(TriggerEvent event);

    /** Adds to the timeline what the node does, such as "syncs its database". */
    void trace(String action);

    /** The replica calls a method of the state machine. */
    void onCalled(Callback callback);
}
