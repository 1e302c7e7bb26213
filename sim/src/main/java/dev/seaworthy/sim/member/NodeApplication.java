package dev.seaworthy.sim.member;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.host.ApplyListener;
import dev.seaworthy.engine.host.ExternalState;
import dev.seaworthy.engine.host.ProposalInterceptor;
import dev.seaworthy.engine.host.ProposalStamper;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.Scrubber;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.application.Callback;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.MonitoredMachine;
import dev.seaworthy.sim.application.RecordedMachine;
import dev.seaworthy.sim.application.StoppableExtension;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.disk.StoredLog;
import dev.seaworthy.sim.durable.DurableNode;
import dev.seaworthy.sim.durable.NodeHost;
import dev.seaworthy.sim.durable.ReferenceDatabase;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.world.SimEvaluation;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The application on one machine, in memory or on disk, with the extensions that a server gives it. Not thread safe.
 */
final class NodeApplication implements NodeHost {

    /** The last key of a draw, where a job has its lane. */
    private static final int BACKUP = -1;

    private final SimNode node;
    private final World world;
    private final MemberCluster cluster;
    private final ApplicationDriver driver;

    /** Null for a state in memory. */
    final DurableNode database;

    private final Map<StateWorkers.Lane, Long> steps = new TreeMap<>();
    private boolean previousCode;
    private HostedApplication hosted;
    private int pendingProposals;

    /** The term in which the last chunk of a snapshot arrived. */
    private long snapshotTerm;

    /** Null for a state on disk. */
    private RecordedMachine recorded;

    /** @param reference null for a state in memory */
    NodeApplication(SimNode node, MemberCluster cluster, ReferenceDatabase reference) {
        this.node = node;
        this.cluster = cluster;
        world = cluster.world;
        driver = cluster.application;
        previousCode = driver.code.upgrades();
        database = reference == null ? null : new DurableNode(this, reference);
    }

    /** Creates the application of a process that starts, and returns the state that the oracles compare. */
    MonitoredMachine start() {
        pendingProposals = 0;
        if (database != null) {
            hosted = database.start(previousCode);
            return new MonitoredMachine(hosted, node.place(), world);
        }
        StateMachine machine = previousCode
                ? ((ApplicationCode.InMemory) driver.code).previous().get()
                : cluster.subject.stateMachine(world.probes());
        MonitoredMachine monitored =
                new MonitoredMachine(machine, node.place(), world).reportingCallsTo(this::onCalled);
        recorded = new RecordedMachine(machine, monitored, driver.code.upgrades());
        hosted = new ApplicationStateMachine(recorded, driver.limits);
        return monitored;
    }

    /** Null if the state is on disk. */
    RecordedMachine recorded() {
        return recorded;
    }

    HostedApplication hosted() {
        return hosted;
    }

    /** The workers of the process that starts. */
    EvaluationPorts evaluation(int incarnation) {
        return new SimEvaluation(world, node.id, incarnation).portsOf(0, database != null, task -> {
            task.run();
            node.run();
        });
    }

    List<ReplicaExtension> stoppable(List<ReplicaExtension> extensions) {
        return extensions.stream()
                .map(each -> each instanceof ExternalState
                                || each instanceof ApplyListener
                                || each instanceof ProposalStamper
                                || each instanceof ProposalInterceptor
                                || each instanceof Scrubber
                        ? each
                        : new StoppableExtension(each, driver::isStopped))
                .toList();
    }

    void onProposing() {
        // The replica's own proposal for timers may wait among those of clients.
        driver.onProposing(++pendingProposals + 1);
    }

    void onProposalEnded() {
        pendingProposals--;
    }

    boolean runsPreviousCode() {
        return previousCode;
    }

    /** The next process runs the newest code. */
    void upgrade() {
        previousCode = false;
    }

    void onEffect(Effect effect) {
        if (effect instanceof Effect.AdvanceCommit) {
            driver.onCommitted(id());
        } else if (effect instanceof Effect.FinishSnapshot) {
            snapshotTerm = node.core().term();
        } else if (database != null && effect instanceof Effect.CompactLog compaction) {
            database.requireSynced(
                    compaction.snapshot().last().index(), "COMPACTED_UNSYNCED", " compacts its log after ");
        } else if (database != null && effect instanceof Effect.InstallSnapshot install) {
            database.requireSynced(install.snapshot().last().index(), "INSTALLED_UNSYNCED", " accepts a snapshot of ");
        }
    }

    /**
     * The replica has applied a command. Returns its result, which the replica lacks if its database had the command.
     */
    byte[] onApplied(LogEntry applied, byte[] result, StateDigest state) {
        LogEntry entry = driver.commandOf(applied);
        if (entry == null) {
            return result;
        }
        if (database == null) {
            driver.onExecuted(
                    id(),
                    new Execution(
                            entry, result, recorded.takeCalls(entry.index()), hosted.view(), state, previousCode));
        }
        Execution first = driver.log.at(entry.index());
        return result.length == 0 && first != null ? first.result() : result;
    }

    void onProcessEnding(boolean powerFails, int incarnation) {
        if (database != null) {
            database.end(powerFails, new DrawSequence(world.draws(), RandomStream.DATABASE, -id(), incarnation));
        }
    }

    void wipe() {
        if (database != null) {
            database.wipe();
        }
    }

    boolean hasCheckpoint() {
        return database != null && database.hasCheckpoint();
    }

    void close() {
        if (database != null) {
            database.close();
        }
    }

    @Override
    public int id() {
        return node.id;
    }

    @Override
    public ServiceModel service() {
        return cluster.service;
    }

    @Override
    public void later(StateWorkers.Lane lane, Runnable action) {
        DiskSpec disk = world.scenario().disk();
        long meanNanos = lane == StateWorkers.Lane.CHECKPOINT ? disk.snapshotMeanNanos() : disk.readMeanNanos();
        long nanos = world.draws()
                .exponential(
                        meanNanos / 2,
                        RandomStream.DATABASE,
                        id(),
                        steps.merge(lane, 1L, Long::sum),
                        lane.name().hashCode());
        // Only a fault may delay a job beyond the bounds on progress.
        node.storage
                .work()
                .after(
                        1 + Math.min(nanos, world.scenario().limits().electionTimeoutMinNanos() / 3),
                        () -> world.machine(id()).database().unlessStalled(action));
    }

    @Override
    public void runReplica() {
        node.run();
    }

    @Override
    public boolean isDurableInLog(long index) {
        StoredLog log = node.storage.durable();
        return index <= cluster.oracles.committedIndex()
                && (index <= log.base()
                        || log.termAt(index)
                                == cluster.oracles.committedEntry(index).term());
    }

    @Override
    public boolean failsCheckpoint() {
        boolean fails = node.storage.blobs().lacksDescriptors();
        if (fails) {
            onCheckpointPostponed();
        }
        return fails;
    }

    @Override
    public void onCheckpointPostponed() {
        world.disturbances()
                .busyUntil(
                        id(),
                        world.now() + CHECKPOINT_RETRY_TIMEOUTS * node.core().quorumTimeoutNanos());
    }

    @Override
    public SpaceBudget spaceBudget() {
        SpaceBudget budget = new SpaceBudget(node.storage::usableBytes, StorageLimits.DEFAULT);
        world.machine(id()).watchBudget("checkpoints", budget::reservedBytes);
        return budget;
    }

    @Override
    public long usableBytes() {
        return node.storage.usableBytes();
    }

    @Override
    public boolean has(Variation variation) {
        return world.scenario().replica().has(variation)
                && !(variation == Variation.FULL_BATCHES && cluster.service.needsFullBatches());
    }

    @Override
    public boolean startsBackup(int ppm, long index) {
        return world.draws().chance(ppm, RandomStream.DATABASE, id(), index, BACKUP);
    }

    @Override
    public void onEvent(TriggerEvent event) {
        if (event == TriggerEvent.CHECKPOINT_FETCHING) {
            cluster.service.monitor().onChunk(id());
            if (node.core().term() != snapshotTerm && !service().damage().hasMet(id())) {
                // That leader may need this member before it can apply as much, so both could wait forever.
                world.report(
                        "Checkpoint",
                        "FETCHED_FROM_NEXT_LEADER",
                        Sentence.node(id()),
                        " fetches a checkpoint for the snapshot of an earlier leader");
            }
        }
        cluster.onEvent(event, id());
    }

    @Override
    public void trace(String action) {
        world.emit(() -> new MachineEvent.ApplicationStep(id(), action));
    }

    @Override
    public void onCalled(Callback callback) {
        world.probes().onCalled(callback);
    }
}
