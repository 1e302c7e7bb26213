package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.HostRecord;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostObserver;
import dev.seaworthy.engine.group.HostPorts;
import dev.seaworthy.engine.group.HostProbe;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.group.TurnObserver;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.server.group.RunningApplications;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.availability.DivergenceOracle;
import dev.seaworthy.sim.disk.LevelDbModel;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.served.ClientPort;
import dev.seaworthy.sim.group.served.JoinRequests;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.ProcessLoop;
import dev.seaworthy.sim.world.SimEvaluation;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.group.GroupStorage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * One process of a machine: the real host and storage, and the runtime around them in virtual time. It also checks that
 * neither the host nor a replica halts without an injected cause.
 */
public final class HostProcess implements HostObserver {
    /** Even a run without work takes time, so a host that always has work cannot stop the clock. */
    private static final long RUN_NANOS = 1_000;

    private static final String HALT = "Halt";

    public final SimHost machine;
    final ProcessLoop loop;
    public final SimWorkers workers;
    final TurnBudget budget;
    final DigestOptions digests;
    final SnapshotRateOracle snapshotRate;

    final RunningApplications applications;

    /** The newest replica of each group that this process has opened. */
    public final TreeMap<Long, ReplicaMonitor> replicas = new TreeMap<>();

    /** Whether an error has been injected that may halt one replica, or the host. */
    boolean expectsReadError;

    boolean expectsWriteError;

    public final List<Runnable> endListeners = new ArrayList<>();

    public ClientPort port;

    /** When it started, or last got a frame. */
    public long heardNanos;

    public boolean draining;

    private final World world;
    private final HostCluster cluster;
    private final int number;
    private final ArrayDeque<Consumer<GroupHost>> inbox = new ArrayDeque<>();
    private GroupStorage storage;
    private GroupHost host;

    private long busyUntilNanos;

    HostProcess(HostCluster cluster, SimHost machine, int number) {
        this.cluster = cluster;
        world = cluster.world;
        this.machine = machine;
        this.number = number;
        heardNanos = world.now();
        // After a pause, the host may run once before it gets what has arrived in the meantime.
        loop = new ProcessLoop(world, machine.id, number, this::onTimer, () -> run(machine.draws.percent(50)));
        SimEvaluation evaluation = new SimEvaluation(world, machine.id, number);
        LongFunction<OutboxListener> relays = cluster.workload == null ? null : cluster.workload.relaysOf(this);
        applications = new RunningApplications(
                cluster.answerBytesMax(),
                cluster.eventBytesMax(),
                id -> relays == null ? replicas.get(id) : new MonitoredRelay(replicas.get(id), relays.apply(id)),
                world.machine(machine.id).clock()::epochMillis,
                (groupId, tasks) -> evaluation.portsOf(
                        groupId,
                        cluster.subject.application() instanceof ApplicationCode.Durable,
                        task -> execute(host -> tasks.accept(task))));
        digests = DivergenceOracle.optionsOf(world, machine.id, number);
        workers = new SimWorkers(cluster, this, number);
        budget = new TurnBudget(cluster.spec, world.draws(RandomStream.PACE, machine.id, number));
        snapshotRate = new SnapshotRateOracle(cluster, machine.id);
    }

    /** @throws AmnesiaException if the storage refuses the data */
    void open() {
        storage = machine.disk.open(cluster.spec, workers);
        machine.lifeCycle.onDiskChanged();

        host = new GroupHost(
                machine.member(),
                world.draws().bits(RandomStream.CORE, machine.id, number, 0),
                cluster.spec.options(),
                digests,
                new HostPorts(storage, new HostNetwork(cluster, this), machine.applications, this));
        if (cluster.plans.isEnabled()) {
            String clients = clientAddress();
            host.registry()
                    .describe(
                            new HostRecord(
                                    machine.member(),
                                    JoinRequests.addressOf(machine.id),
                                    clients,
                                    cluster.plans.zoneOf(machine.id)),
                            records -> {});
        }
        Oracles catalog = cluster.catalogGroup.oracles;
        port = new ClientPort(
                cluster.clients,
                new ClientPort.Owner(
                        machine.id, host, applications, task -> execute(it -> task.run()), world.outcomes(), catalog));
    }

    void start() {
        host.start(localNanos());
        if (machine.disk.volume.usableBytes() == 0) {
            HealthOracle.requireUnready(machine.id, health(), "its disk is full", world);
        }
        afterRun();
    }

    /** For inspection only. */
    public GroupHost host() {
        return host;
    }

    /** What its probes would answer. */
    public ProcessHealth health() {
        return new ProcessHealth(
                draining ? ProcessHealth.Phase.STOPPING : ProcessHealth.Phase.RUNNING, Health.ofHost(host.health()), 0);
    }

    long localNanos() {
        return machine.hardware.clock().now();
    }

    /** Null unless a replica of the group is running. */
    public ReplicaMonitor running(long groupId) {
        ReplicaMonitor replica = replicas.get(groupId);
        return replica != null && replica.isRunning() ? replica : null;
    }

    /** Runs a task on the host's thread, and the host after it. It is dropped if the process ends first. */
    public void execute(Consumer<GroupHost> task) {
        inbox.add(task);
        runAt(world.now() + cluster.spec.hosts().wakeNanos());
    }

    private void runAt(long wantedNanos) {
        loop.wakeAt(Math.max(wantedNanos, busyUntilNanos));
    }

    private boolean onTimer() {
        if (loop.takeTimer() && !loop.isPaused()) {
            run(true);
        }
        return true;
    }

    private void run(boolean takesInputs) {
        while (takesInputs && !inbox.isEmpty()) {
            inbox.remove().accept(host);
        }
        host.run(localNanos(), budget);
        afterRun();
    }

    private void afterRun() {
        busyUntilNanos = world.now() + RUN_NANOS + budget.takeSpentNanos();
        loop.onRan(!machine.applications.owners().isEmpty());
        cluster.clients.catalog().pollHosts();
        machine.lifeCycle.askForStatus(host);
        checkCatalogOnFullDisk();
        if (host.failure() != null) {
            onFailure(host.failure());
        } else {
            runAt(inbox.isEmpty() ? machine.hardware.clock().trueAt(host.nextDeadlineNanos()) : world.now());
        }
    }

    private void checkCatalogOnFullDisk() {
        Status catalog = machine.disk.volume.usableBytes() < Long.MAX_VALUE && !machine.disk.volume.wasExhausted()
                ? host.status(GroupCatalog.GROUP_ID).replica()
                : null;
        if (catalog != null && catalog.disk() == DiskCondition.FULL) {
            world.report(
                    "Progress",
                    "CATALOG_BLOCKED",
                    Sentence.node(machine.id),
                    " has space for the catalog's entries, but takes none, so no deletion can free its disk");
        }
    }

    private void onFailure(String failure) {
        machine.trace("halts: " + failure);

        ReplicaMonitor catalog = replicas.get(GroupCatalog.GROUP_ID);
        boolean catalogHalted = catalog != null && catalog.hasHalted();
        if (host.failureCode() == HaltCode.REMOVED) {
            new RemovedHostOracle(world, cluster).onStopped(machine);
        } else if (!catalogHalted
                && !failure.contains(LevelDbModel.BLOCK_DAMAGE)
                && !(expectsWriteError && isInjected(failure))) {
            world.report(HALT, "HOST_HALTED", Sentence.node(machine.id), " halted: ", failure);
        }
        if (expectsWriteError && isInjected(failure)) {
            world.faults()
                    .countFault(failure.contains("a snapshot:") ? FaultKind.SNAPSHOT_ERROR : FaultKind.WRITE_ERROR);
        }
        host.stop();
        machine.disk.onClosing();
        machine.terminate();
        boolean hasHaltedAgain = host.failureCode() == HaltCode.SPLIT_BRAIN && failure.contains("has halted before");
        if (catalogHalted && (machine.lifeCycle.isDamaged(catalog.id) || hasHaltedAgain)) {
            machine.replaceDisk();
        }
        if (!machine.isFenced) {
            machine.startAfter(machine.draws.logUniform(RUN_NANOS, 2 * world.timeoutNanos()));
        }
    }

    private static boolean isInjected(String evidence) {
        return evidence.contains("input/output error");
    }

    /** Ends the process in an orderly way, as {@code RaftHost.close} does after it has drained. */
    public void stop() {
        if (!loop.hasEnded()) {
            machine.trace("stops");
            host.stop();
            storage.cancelSaves();
            if (storage.failure() == null && !expectsWriteError) {
                machine.disk.syncMark();
            }
            machine.disk.onClosing();
            machine.terminate();
        }
    }

    void end(boolean powerFails) {
        loop.end();
        port.end(powerFails);
        workers.interrupt();
        machine.applications.onProcessEnded(powerFails);
        replicas.values().forEach(ReplicaMonitor::end);
        endListeners.forEach(Runnable::run);
    }

    void onLogJobEnded() {
        machine.lifeCycle.onDiskChanged();
        replicas.values().forEach(ReplicaMonitor::onDiskChanged);
    }

    @Override
    public ReplicaObserver onOpening(HostStorage.Stored stored) {
        long groupId = stored.id().groupId();
        traceOpening(stored);
        machine.lifeCycle.onOpening(stored);
        ReplicaMonitor replica = new ReplicaMonitor(cluster, this, stored.id());
        replicas.put(groupId, replica);
        return stored.restored() == null || !isJudged(stored.id())
                ? ReplicaObserver.NONE
                : replica.onOpening(stored.restored());
    }

    @Override
    public TurnObserver observeTurns(ReplicaId id) {
        return isJudged(id) ? replicas.get(id.groupId()).turns : new TurnObserver() {};
    }

    private boolean isJudged(ReplicaId id) {
        return !machine.isFenced || id.groupId() != GroupCatalog.GROUP_ID;
    }

    @Override
    public void onOpened(ReplicaId id, Replica replica, ReplicaOptions options) {
        replicas.get(id.groupId()).onOpened(replica, options);
        machine.lifeCycle.onOpened(id);
    }

    @Override
    public void onHalted(ReplicaId id, HaltCode code, String evidence) {
        ReplicaMonitor replica = replicas.get(id.groupId());
        cluster.trace(machine.id, id.groupId(), () -> "halts: " + evidence);
        replica.onHalted();
        if (expectsReadError && isInjected(evidence)) {
            world.faults().countFault(FaultKind.READ_ERROR);
            world.disturbances().occur(machine.id);
        } else if (code == HaltCode.DIVERGED) {
            replica.service().divergences().onHalted(machine.id, replica.core().hardState());
        } else if (code == HaltCode.SPLIT_BRAIN && machine.evidence.onSplitBrain(id)) {
            world.disturbances().occur(machine.id);
        } else if (!replica.hasThrown && !machine.lifeCycle.isDamaged(id)) {
            replica.group.report(HALT, code.name(), Sentence.node(machine.id), " halted: ", evidence);
        }
    }

    /** A new one at every other start. */
    public String clientAddress() {
        return "n" + machine.id + ":" + number / 2;
    }

    @Override
    public void onRemovingHost(Member leaving, MembershipChange change) {
        cluster.plans.onRemoving(leaving);
        cluster.catalogGroup.onChange();
        cluster.catalogGroup.oracles.membershipAsked(machine.id, change);
    }

    @Override
    public void onPeerChanged(long nodeId, boolean up) {
        cluster.trace(machine.id, HostCluster.NO_GROUP, () -> "regards n" + nodeId + (up ? " as up" : " as down"));
    }

    @Override
    public void onProbe(HostProbe probe) {
        world.probes().hit(probe);
        cluster.balancingTransfers += probe == HostProbe.LEADER_BALANCED ? 1 : 0;
        world.emit(() -> MachineEvent.ApplicationStep.ofProbe(machine.id, probe));
    }

    private void traceOpening(HostStorage.Stored stored) {
        long groupId = stored.id().groupId();
        cluster.trace(
                machine.id,
                groupId,
                () -> ("opens " + MemberName.of(stored.id().member())
                                + (stored.restored() == null
                                        ? ""
                                        : " with entries up to "
                                                + stored.restored().lastIndex())
                                + ", " + stored.verdict() + " " + stored.evidence())
                        .strip());
        if (stored.restored() != null) {
            cluster.emit(
                    groupId,
                    () -> StoredEntries.started(
                            machine.id,
                            machine.disk.replica(stored.id()).log.withAllPayloads(stored.restored()),
                            command -> Optional.empty()));
        }
    }
}
