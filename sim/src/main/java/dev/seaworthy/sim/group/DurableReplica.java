package dev.seaworthy.sim.group;

import dev.seaworthy.engine.durable.DatabaseLifeCycle;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.sim.application.Callback;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.durable.DurableNode;
import dev.seaworthy.sim.durable.NodeHost;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.util.function.Consumer;

/** Connects the simulated database of one replica to the processes of its host. */
public final class DurableReplica implements NodeHost {
    private final World world;
    private final SimHost machine;
    private final GroupGhost group;
    public final DurableNode database;

    private final Runnable onDeleted;

    // Those of the running process. The last two are null before it has opened the database, and after it has closed
    // it.
    private DatabaseLifeCycle lifeCycle = new DatabaseLifeCycle(this::onPhase);
    private int runningJobs;
    private DurableApplication application;
    private Consumer<Runnable> tasks;

    DurableReplica(World world, SimHost machine, GroupGhost group, Runnable onDeleted) {
        this.onDeleted = onDeleted;
        this.world = world;
        this.machine = machine;
        this.group = group;
        database = new DurableNode(this, group.durable.reference);
    }

    void prepare(Runnable ready) {
        runJob(() -> {
            application = database.start(machine.runsPreviousCode);
            ready.run();
        });
    }

    GroupApplication open(ReplicaMonitor opened, Consumer<Runnable> itsTasks) {
        tasks = itsTasks;
        opened.database = database;
        opened.application = application;
        return opened.process.applications.add(group.id, application, tasks, () -> {
            tasks = null;
            lifeCycle.close();
        });
    }

    void delete() {
        lifeCycle.delete();
    }

    private void runJob(Runnable job) {
        if (lifeCycle.beginJob()) {
            runningJobs++;
            onWorker(() -> {
                job.run();
                runningJobs--;
                lifeCycle.endJob();
            });
        }
    }

    private void onWorker(Runnable action) {
        HostProcess process = machine.process;
        process.workers.later(
                () -> machine.hardware.database().unlessStalled(() -> process.execute(host -> action.run())));
    }

    private void onPhase(DatabaseLifeCycle.Phase phase) {
        boolean deletes = phase == DatabaseLifeCycle.Phase.DELETING;
        if (!deletes && phase != DatabaseLifeCycle.Phase.CLOSING) {
            return;
        }
        if (runningJobs > 0 || deletes && application != null) {
            group.report(
                    "LifeCycle",
                    "DATABASE_IN_USE",
                    Sentence.node(id()),
                    deletes ? " deletes" : " closes",
                    " a database that is in use");
        }
        onWorker(() -> {
            if (deletes) {
                onDeleted.run();
            } else {
                endDatabase(false);
                database.deleteCheckpoints();
            }
            lifeCycle.onStepDone();
        });
    }

    /** The process has ended. */
    void end(boolean powerFails) {
        endDatabase(powerFails);
        lifeCycle = new DatabaseLifeCycle(this::onPhase);
        runningJobs = 0;
        tasks = null;
    }

    private void endDatabase(boolean powerFails) {
        if (application != null) {
            database.end(powerFails, machine.draws);
            application = null;
        }
    }

    @Override
    public int id() {
        return machine.id;
    }

    @Override
    public ServiceModel service() {
        return group.service.model;
    }

    @Override
    public void later(StateWorkers.Lane lane, Runnable action) {
        runJob(action);
    }

    @Override
    public void runReplica() {
        if (tasks != null) {
            tasks.accept(() -> {});
        }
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
        world.disturbances().occurUntil(id(), world.now() + CHECKPOINT_RETRY_TIMEOUTS * world.timeoutNanos());
    }

    @Override
    public SpaceBudget spaceBudget() {
        return machine.disk.budget;
    }

    @Override
    public long usableBytes() {
        return machine.disk.volume.usableBytes();
    }

    @Override
    public boolean has(Variation variation) {
        return world.scenario().replica().has(variation);
    }

    @Override
    public boolean startsBackup(int ppm, long index) {
        return false;
    }

    @Override
    public void onEvent(TriggerEvent event) {
        group.onActivity();
        world.faults().onEvent(event, id());
    }

    @Override
    public void trace(String action) {
        group.trace(id(), () -> action);
    }

    @Override
    public void onCalled(Callback callback) {
        world.probes().onCalled(callback);
    }
}
