package dev.seaworthy.service.application;

import dev.seaworthy.client.concurrent.ElasticPool;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.service.ops.DurableMeters;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import dev.seaworthy.storage.concurrent.LaneThreads;
import dev.seaworthy.storage.directory.OwnerMarkers;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.state.StateDirectory;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open database of a {@link DurableStateMachine}, and its threads. Holds the lock of the data directory from before
 * the database is opened until it is closed.
 */
public final class DurableRuntime implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DurableRuntime.class);
    /** Queries wait for the disk, so even a small machine gains from several threads. */
    private static final int QUERY_THREADS = Math.max(4, Runtime.getRuntime().availableProcessors());

    private final long nodeId;
    private final Path data;

    private final LaneThreads<StateWorkers.Lane> lanes;
    private final ElasticPool queries;
    private final ManagedDatabase database;
    private final DirectoryLock lock;
    private final DurableApplication application;

    /**
     * Locks a member's data directory, and opens the database in it.
     *
     * @param replica runs the completions of jobs on the replica's thread
     * @throws IllegalArgumentException if the database cannot be opened
     * @throws StoreException if the directory is in use
     */
    public DurableRuntime(
            long nodeId, Path data, DurableStateMachine.Factory factory, Meters meters, Executor replica) {
        this.nodeId = nodeId;
        this.data = data;
        lanes = new LaneThreads<>(StateWorkers.Lane.class, lane -> 1, lane -> "seaworthy-state-" + lane + "-" + nodeId);
        queries = new ElasticPool(
                "seaworthy-state-query-" + nodeId,
                QUERY_THREADS,
                DurableLimits.DEFAULT.runningQueriesMax(),
                DurableGroups.BLOCKED);
        database = new ManagedDatabase(
                data.resolve(StateDirectory.NAME),
                task -> DaemonThreads.daemon("seaworthy-state-close-" + nodeId, task)
                        .start());
        DurableObserver events = new DurableMeters(meters)
                .observer("node " + nodeId, "The member halts: correct the code or the disk, and start it again");
        DurablePorts ports =
                new DurablePorts(factory, database.files(), database.workers(this::execute, replica), events);
        lock = DirectoryLock.acquire(data);
        try {
            RuntimeMarker.require(data, RuntimeMarker.SERVER);
            OwnerMarkers.require(data);
            database.open(
                    Runnable::run,
                    () -> DurableApplication.open(
                            ports, CompositeStateMachine.APPLICATION, ApplicationLimits.DEFAULT, DurableLimits.DEFAULT),
                    () -> {});
            application = database.application();
        } catch (RuntimeException | Error e) {
            lock.close();
            throw e;
        }

        LOG.info(
                "node {}: opened the durable state machine at entry {}",
                nodeId,
                application.database().lastCommand());
    }

    private void execute(StateWorkers.Lane lane, Runnable job) {
        if (lane == StateWorkers.Lane.QUERY) {
            queries.executeUnlessShutDown(job);
        } else {
            lanes.execute(lane, job);
        }
    }

    /** The state machine for the replica. */
    public DurableApplication application() {
        return application;
    }

    /** The lock, for the node to share. */
    public DirectoryLock lock() {
        return lock;
    }

    /** Lets checkpoints reserve their space in the budget of the node's log. */
    public void useBudget(SpaceBudget ofLog) {
        database.files().useBudget(StateDirectory.budgetOf(data, ofLog));
    }

    /** Waits for the running jobs, closes the database and releases the lock. The replica must have stopped. */
    @Override
    public void close() {
        CompletableFuture<Void> unlocked = database.close().thenRun(lock::close);
        lanes.shutdown();
        queries.shutdown();
        if (!unlocked.thenApply(done -> true)
                .completeOnTimeout(false, ManagedDatabase.CLOSE_SECONDS, TimeUnit.SECONDS)
                .join()) {
            LOG.error(
                    "node {}: a call of the durable state machine has not returned within {} s;"
                            + " the data directory stays locked until it does",
                    nodeId,
                    ManagedDatabase.CLOSE_SECONDS);
        }
    }
}
