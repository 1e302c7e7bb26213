package dev.seaworthy.sim.server;

import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.sim.durable.InjectedFailure;
import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.world.DiskQueue;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;

/** The durable application of one server: runs its jobs in virtual time, and checks its backups. Not thread safe. */
final class ServerDatabase implements DurableObserver {
    private static final int FAILED_CHECKPOINT_PERCENT = 20;

    private final Environment world;
    private final SimServer server;
    private final DrawSequence draws;
    private final int version;
    private final StateDirectory files;
    private final DurableLimits limits;
    final DurableApplication application;

    ServerDatabase(Environment world, SimServer server, DrawSequence draws, int version) {
        this.world = world;
        this.server = server;
        this.draws = draws;
        this.version = version;
        files = world.databases().filesOf(server.node);
        DurableLimits usual = DurableLimits.DEFAULT;
        int batchCommands = 1 + draws.below(16);
        limits = new DurableLimits(
                world.service().needsFullBatches() ? usual.batchCommandsMax() : batchCommands,
                usual.batchBytesMax(),
                usual.backlogEntriesMax(),
                world.spec().hasAmpleCapacity() ? usual.waitingQueriesMax() : 1,
                1 + draws.below(4),
                1 + draws.below(4),
                2 + draws.below(8));
        application = DurableApplication.open(
                new DurablePorts(this::open, files, this::submit, this),
                CompositeStateMachine.APPLICATION,
                world.spec().application().toLimits(),
                limits);
    }

    private DurableCounter open(Path directory) throws Exception {
        return DurableCounter.open(world, version, directory, this::failsCheckpoint);
    }

    @Override
    public void onInstalled(Manifest manifest) {
        world.service().divergences().onReplaced(server.node);
    }

    /** Only early in a run, because a leader waits for several election timeouts before it tries again. */
    private boolean failsCheckpoint() {
        return world.now() < world.scenario().healNanos() / 3 && draws.percent(FAILED_CHECKPOINT_PERCENT);
    }

    private void submit(StateWorkers.Lane lane, Runnable work, Runnable done) {
        Runnable ended = lane == StateWorkers.Lane.QUERY ? server.oracle.beginDatabaseQuery() : () -> {};
        later(lane, () -> {
            work.run();
            if (lane == StateWorkers.Lane.WRITE
                    && application.database() != null
                    && !world.databases().isCorrect(application.database())) {
                report("DurableState", "WRONG_STATE", "has a database that does not follow from the log");
            }
            later(lane, () -> {
                server.input(() -> server.core().execute(done));
                ended.run();
            });
        });
    }

    /** Checkpoints are slow, so that commands and cancellations arrive meanwhile. */
    private void later(StateWorkers.Lane lane, Runnable action) {
        long nanosMax =
                world.scenario().limits().electionTimeoutMinNanos() / (lane == StateWorkers.Lane.CHECKPOINT ? 4 : 50);
        DiskQueue database = world.machine(server.node).database();
        server.schedule(world.now() + draws.between(0, nanosMax), () -> database.unlessStalled(action));
    }

    /** A backup must have the database as it was after the last command of its captured state. */
    void checkBackup(MaintenanceRequest.Captured backup) {
        try {
            CompositeStateMachine state = new CompositeStateMachine(records -> {});
            state.restore(new ByteArrayInputStream(Encodable.toBytes(backup.view()::writeTo)));
            long index = 0;
            if (backup.checkpoint().isPresent()) {
                Database copy =
                        Database.open(open(backup.checkpoint().get().directory()), application.limits(), limits);
                index = copy.lastCommand();
                if (!world.databases().isCorrect(copy)) {
                    report("Backup", "WRONG_CHECKPOINT", "backs up a database that does not follow from the log");
                }
            }
            if (index != state.databaseIndex()) {
                report(
                        "Backup",
                        "CHECKPOINT_OF_OTHER_STATE",
                        "backs up a database of index " + index + " with a state that needs " + state.databaseIndex());
            }
        } catch (Exception e) {
            throw new IllegalStateException("a backup cannot be read", e);
        }
    }

    boolean hasCheckpoint() {
        return Workspace.hasCheckpoint(files);
    }

    @Override
    public void onBlock(int bytes, boolean reused) {
        world.service().monitor().onChunk(server.node);
    }

    @Override
    public void onFailure(String action, Throwable cause, boolean fatal) {
        if (cause instanceof InjectedFailure) {
            world.checkpointFailed(server.node);
        } else {
            world.onThrown(cause);
            report("DurableState", "FAILED", "gets " + cause.getClass().getSimpleName() + " while " + action);
        }
    }

    private void report(String property, String code, String what) {
        world.report(property, code, Sentence.node(server.node), " ", what);
    }
}
