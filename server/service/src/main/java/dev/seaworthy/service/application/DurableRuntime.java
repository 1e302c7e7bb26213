package dev.seaworthy.service.application;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.service.ops.DurableMeters;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.storage.DirectoryLock;
import dev.seaworthy.storage.RuntimeMarker;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import dev.seaworthy.storage.state.StateDirectory;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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

    private static final long CLOSE_SECONDS = 30;

    private final long nodeId;
    private final Path data;
    private final Executor replica;
    private final Map<StateWorkers.Lane, ExecutorService> lanes = new EnumMap<>(StateWorkers.Lane.class);
    private final StateDirectory files;
    private final DirectoryLock lock;
    private final DurableApplication application;
    private volatile boolean closing;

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
        this.replica = replica;
        files = new StateDirectory(data.resolve(StateDirectory.NAME));
        DurableEvents events = new DurableEvents(
                "node " + nodeId,
                "The member halts: correct the code or the disk, and start it again",
                new DurableMeters(meters));
        DurablePorts ports = new DurablePorts(factory, files, this::submit, events);
        lock = DirectoryLock.acquire(data);
        try {
            RuntimeMarker.require(data, RuntimeMarker.SERVER);
            application = DurableApplication.open(
                    ports, CompositeStateMachine.APPLICATION, ApplicationLimits.DEFAULT, DurableLimits.DEFAULT);
        } catch (RuntimeException | Error e) {
            lock.close();
            throw e;
        }
        for (StateWorkers.Lane lane : StateWorkers.Lane.values()) {
            String name = "seaworthy-state-" + lane.name().toLowerCase(Locale.ROOT) + "-" + nodeId;
            lanes.put(
                    lane,
                    Executors.newFixedThreadPool(
                            lane == StateWorkers.Lane.QUERY ? QUERY_THREADS : 1, DaemonThreads.factory(name)));
        }
        LOG.info(
                "node {}: opened the durable state machine at entry {}",
                nodeId,
                application.database().lastCommand());
    }

    private void submit(StateWorkers.Lane lane, Runnable work, Runnable done) {
        lanes.get(lane).execute(() -> {
            if (!closing) {
                work.run();
                replica.execute(done);
            }
        });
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
        files.useBudget(StateDirectory.budgetOf(data, ofLog));
    }

    /** Waits for the running jobs, closes the database and releases the lock. The replica must have stopped. */
    @Override
    public void close() {
        closing = true;
        // No interrupts: they would close the file channels of a database in the middle of a write.
        lanes.values().forEach(ExecutorService::shutdown);
        Thread closer = DaemonThreads.daemon("seaworthy-state-close-" + nodeId, this::closeWhenIdle);
        closer.start();
        if (!DaemonThreads.join(closer, () -> TimeUnit.SECONDS.toNanos(CLOSE_SECONDS))) {
            LOG.error(
                    "node {}: a call of the durable state machine has not returned within {} s;"
                            + " the data directory stays locked until it does",
                    nodeId,
                    CLOSE_SECONDS);
        }
    }

    private void closeWhenIdle() {
        try (lock) {
            for (ExecutorService lane : lanes.values()) {
                boolean unused = lane.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            }
            application.close();
            files.deleteCheckpoints();
        } catch (Exception e) {
            LOG.error("node {}: closing the durable state machine has failed", nodeId, e);
        }
    }
}
