package dev.seaworthy.sim.group;

import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.sim.durable.DurableNode;
import dev.seaworthy.sim.durable.NodeHost;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.util.function.Consumer;

/** Connects the simulated database of one replica to the processes of its host. */
final class DurableReplica implements NodeHost {
    private final GroupWorld world;
    private final SimHost machine;
    private final GroupGhost group;
    private final DurableNode database;

    /** Null while the database is closed. */
    private ReplicaMonitor replica;

    private Consumer<Runnable> tasks;

    DurableReplica(GroupWorld world, SimHost machine, GroupGhost group) {
        this.world = world;
        this.machine = machine;
        this.group = group;
        database = new DurableNode(this, group.durable.reference);
    }

    GroupApplication open(ReplicaMonitor opened, Consumer<Runnable> itsTasks) {
        replica = opened;
        tasks = itsTasks;
        opened.database = database;
        return opened.process.applications.add(group.id, database.start(false), tasks, () -> end(false));
    }

    void end(boolean powerFails) {
        if (replica != null) {
            database.end(powerFails, machine.draws);
            replica = null;
        }
    }

    void close() {
        database.close();
    }

    @Override
    public int id() {
        return machine.id;
    }

    @Override
    public void later(StateWorkers.Lane lane, Runnable action) {
        ReplicaMonitor submitter = replica;
        submitter.process.workers.later(() -> submitter.process.execute(host -> {
            if (replica == submitter) {
                action.run();
            }
        }));
    }

    @Override
    public void runReplica() {
        tasks.accept(() -> {});
    }

    @Override
    public boolean isDurableInLog(long index) {
        return index <= group.oracles.committedIndex()
                && group.oracles
                        .ghost()
                        .holds(id(), index, group.oracles.committedEntry(index).term());
    }

    @Override
    public boolean failsCheckpoint() {
        return false;
    }

    @Override
    public void onCheckpointPostponed() {
        world.disturbances.begin();
        world.after(CHECKPOINT_RETRY_TIMEOUTS * world.timeoutNanos, world.disturbances::end);
    }

    @Override
    public SpaceBudget spaceBudget() {
        return machine.disk.budget;
    }

    @Override
    public boolean isShortOfSpace() {
        return machine.disk.usableBytes() < Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfSpace() {
        return machine.disk.usableBytes() == 0;
    }

    @Override
    public boolean startsBackup(int ppm, long index) {
        return false;
    }

    @Override
    public void onEvent(TriggerEvent event) {
        group.onActivity();
    }

    @Override
    public void trace(String action) {
        group.trace(id(), () -> action);
    }
}
