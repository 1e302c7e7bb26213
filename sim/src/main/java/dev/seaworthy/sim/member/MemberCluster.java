package dev.seaworthy.sim.member;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.durable.DurableProbe;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.client.Clients;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.client.HistoryVerdict;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.disk.BackingStoreFactory;
import dev.seaworthy.sim.durable.JournaledStore;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.ReplicaWaits;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.conformance.ProtocolConformanceOracles;
import dev.seaworthy.sim.oracle.conformance.SnapshotScheduleOracle;
import dev.seaworthy.sim.oracle.ghost.DurableView;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.Cluster;
import dev.seaworthy.sim.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;

/**
 * A cluster with one replica per process. After the heal it must come to rest, with every operation answered and all
 * replicas in the same state, and again after a transfer of leadership. At the end the clients' history is judged.
 */
public final class MemberCluster implements Cluster {
    private static final long CHECK_INTERVAL_NANOS = 20_000_000;

    final World world;
    private final Scenario scenario;

    /** The subject of the test. */
    final Subject subject;

    /** The real stores behind the disks. */
    final BackingStoreFactory backingStores;

    final Configuration founders;
    final Oracles oracles;
    final HistoryRecorder history;
    final Proposals proposals;
    final MalformedCommands malformedCommands;
    final ServiceModel service;
    private final StatusMonitor status;
    final LogLoad logLoad;
    final OperatorDriver operatorDriver;

    /** The servers and their clients; null if clients drive the replicas directly. */
    final ServedCluster served;

    /** Null for the store in memory, and for a plain state machine without a server. */
    final ApplicationDriver application;

    final List<SimNode> nodes = new ArrayList<>();
    private final ArrayDeque<MemberDisaster.Frame> recentFrames = new ArrayDeque<>();
    private final Clients clients;
    private final LivenessOracle liveness;

    /** Null unless requested. */
    private ProtocolStates states;

    /** The one that is about to strike, or that has led to this cluster; null for none. A run has at most one. */
    private MemberDisaster disaster;

    // Those of the lost cluster.
    private long earlierElections;
    private long earlierOperations;

    private long frames;
    private boolean settled;

    /** Formats the disks. */
    public MemberCluster(World world, Subject subject, BackingStoreFactory backingStores) {
        this(world, subject, backingStores, world.initialConfiguration(), MemberName::first);
    }

    /** Creates the cluster that follows a lost one. */
    MemberCluster(MemberCluster lost, MemberDisaster cause) {
        this(lost.world, lost.subject, lost.backingStores, cause.founders(), cause::newMember);
        disaster = cause;
        frames = lost.frames;
        earlierElections = lost.oracles.elections();
        earlierOperations = lost.served.clients.operations();
        states = lost.states == null ? null : lost.states.forCluster(this);
        nodes.forEach(node -> node.continueAfter(lost.node(node.id)));
        served.clients.continueAfter(lost.served.clients);
    }

    private MemberCluster(
            World world,
            Subject subject,
            BackingStoreFactory backingStores,
            Configuration founders,
            IntFunction<Member> members) {
        this.founders = founders;
        this.world = world;
        this.subject = subject;
        this.backingStores = backingStores;
        scenario = world.scenario();
        ApplicationCode code = applicationOf(scenario, subject);
        world.probes().declare(ReplicaProbe.class);
        world.probes().declare(subject.probes());
        if (code instanceof ApplicationCode.Durable
                || scenario.server() != null && scenario.server().hasDurableApplication()) {
            world.probes().declare(DurableProbe.class);
        }
        proposals = new Proposals(scenario.sessions() == null);
        oracles = new Oracles(new Disks(), founders, world.timeoutNanos(), world);
        history = new HistoryRecorder(subject.specification(world), world.draws(), Budget.SMALL, world);
        malformedCommands = new MalformedCommands(this);
        service = new ServiceModel(world, processes());
        logLoad = new LogLoad(this);
        status = new StatusMonitor(this);
        operatorDriver = new OperatorDriver(this);
        ServerSpec server = subject instanceof StoreSubject ? scenario.effectiveServer() : null;
        served = server == null ? null : new ServedCluster(this, server);
        application = code == null ? null : new ApplicationDriver(this, code);
        for (int id = 1; id <= scenario.nodes(); id++) {
            nodes.add(new SimNode(members.apply(id), this));
            node(id).format(founders.contains(node(id).member()) ? founders : Configuration.NONE);
        }
        clients = new ClientDriver(this).clients;
        liveness = new LivenessOracle(
                new LivenessOracle.Bounds(
                        scenario.nodes(),
                        scenario.progressUnitNanos(),
                        scenario.workload().retryNanos(),
                        scenario.healNanos(),
                        logEntriesMax(scenario)),
                world);
    }

    /** The application of a run; null for the store in memory, and for a plain state machine without a server. */
    public static ApplicationCode applicationOf(Scenario scenario, Subject subject) {
        if (subject instanceof StoreSubject) {
            return Boolean.TRUE.equals(scenario.durable())
                    ? JournaledStore.code(
                            scenario.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.UPGRADE))
                    : null;
        }
        return subject.application() == null && scenario.server() != null
                ? new ApplicationCode.InMemory(null)
                : subject.application();
    }

    /** How many applied entries a log has at rest. */
    static long logEntriesMax(Scenario scenario) {
        ReplicaSpec replica = scenario.replica();
        long byCost =
                Objects.requireNonNullElse(replica.snapshotLogBytesMax(), 0L) / SnapshotScheduleOracle.ENTRY_BYTES;
        return Math.max(replica.snapshotEntries(), byCost) + scenario.limits().trailingEntries();
    }

    /** Reports a digest of each abstract state of the protocol that the run enters. */
    public void reportStates(LongConsumer reached) {
        states = new ProtocolStates(this, reached);
    }

    @Override
    public void start() {
        if (application != null) {
            application.start(clients);
        }
        if (world.violation() != null) {
            return;
        }
        nodes.forEach(SimNode::start);
        world.faults().start(this);
        operatorDriver.start();
        if (served == null) {
            clients.start(0);
        } else {
            served.clients.start();
        }
        world.checkAfter(scenario.healNanos() - world.now(), this::checkSettled);
        status.checkRecovering();
        checkPeriodically();
    }

    void beginDisaster(MembershipAction action) {
        if (served != null && disaster == null) {
            disaster = new MemberDisaster(this, action);
            disaster.attempt();
        }
    }

    Optional<MemberDisaster> disaster() {
        return Optional.ofNullable(disaster);
    }

    private void checkPeriodically() {
        service.check();
        status.check();
        if (served != null) {
            served.oracles().checkProgress();
            served.reportConnections();
        }
        world.checkAfter(scenario.progressUnitNanos() / 2 + 1, this::checkPeriodically);
    }

    private void checkSettled() {
        settled = liveness.isSettled(world.now(), new ClusterSnapshot(world, this, clients))
                && (served == null || served.isIdle())
                && (application == null || application.isAtRest());
        if (settled && operatorDriver.operator.onRest(world.now())) {
            settled = false;
            liveness.restartConvergence(world.now());
            if (served != null) {
                served.restartIdleWait();
            }
        }
        world.checkAfter(CHECK_INTERVAL_NANOS, this::checkSettled);
    }

    @Override
    public boolean isFinished() {
        return settled;
    }

    @Override
    public boolean toleratesLoss(FaultKind kind, int node) {
        boolean isHarmless =
                kind != FaultKind.ROLLBACK || !processes().hasDatabase(node) && oracles.toleratesRollback(node);
        return isHarmless && new DataLossLimiter(this).allows(node(node).member());
    }

    @Override
    public void onFaultBegun(Fault fault, int node) {
        if (fault.kind() == FaultKind.MALFORMED_COMMANDS) {
            malformedCommands.propose(fault.id());
        } else if (fault.kind() == FaultKind.DIVERGE) {
            service.divergences().inject(node, fault);
        } else if (fault.kind() == FaultKind.DAMAGED_BLOCK
                && node != 0
                && node(node).hasDatabase()) {
            // The only member with all entries could be the damaged one, and could not catch the others up.
            if (new DataLossLimiter(this).allows(node(node).member())) {
                service.damage().inject(node, fault);
            }
        } else if (fault.kind() == FaultKind.DAMAGED_BLOCK
                && node != 0
                && node(node).isUp()) {
            node(node).storage.damageSnapshot();
        }
    }

    @Override
    public void onHealed() {
        nodes.forEach(node -> node.storage.disk().files().restoreTable());
        operatorDriver.operator.heal(world.now());
    }

    @Override
    public void afterEvent(int id) {
        SimNode node = node(id);
        if (node.isUp()) {
            RaftCore core = node.core();
            world.hash()
                    .add(core.term())
                    .add(core.commitIndex())
                    .add(core.lastEntry().index())
                    .add(core.nextDeadlineNanos())
                    .add(node.appliedIndex());
            if (states != null) {
                states.onStep(node);
            }
        }
    }

    @Override
    public void describeReplicas() {
        nodes.stream()
                .filter(SimNode::isUp)
                .forEach(node -> world.emit(ReplicaWaits.of(node.core().status(), node.appliedIndex())));
    }

    @Override
    public void fireRemainingTimers() {
        if (application != null) {
            application.fireRemainingTimers();
        }
    }

    @Override
    public void close() {
        if (application != null) {
            application.close();
        } else if (served != null && served.databases() != null) {
            served.databases().close();
        }
    }

    @Override
    public Counts finish(BiConsumer<History, int[]> judged) {
        for (SimNode node : nodes) {
            if (node.isUp()) {
                node.core().digestTo(world.hash());
                StateDigest state = node.process().stateDigest();
                world.hash().add(state.high()).add(state.low());
            }
        }
        if (settled && served != null && oracles.leader() != 0) {
            served.oracles().settled(served.server(oracles.leader()).machine());
        }
        HistoryVerdict judgement = history.checkHistory();
        if (judgement.verdict() == Verdict.UNKNOWN) {
            world.report(
                    "Undecided", "UNDECIDED", "the checker could not decide the history: ", judgement.explanation());
        }
        if (judged != null) {
            judged.accept(history.judgedHistory(), history.numbers());
        }
        return new Counts(
                earlierElections + oracles.elections(),
                oracles.committedIndex(),
                served == null ? judgement.operations() : earlierOperations + served.clients.operations(),
                judgement.unknownOperations(),
                world.faults().counts());
    }

    @Override
    public History history() {
        return history.history();
    }

    @Override
    public SimNode node(int id) {
        return nodes.get(id - 1);
    }

    /**
     * The options of a replica.
     *
     * @param incarnation how often the machine's process has been started, this time included
     */
    ReplicaOptions options(Member member, int incarnation, int capabilities) {
        int id = (int) member.nodeId();
        ReplicaSpec spec = scenario.replica();
        CoreOptions core = new CoreOptions(
                member,
                scenario.limits(),
                world.draws().bits(RandomStream.CORE, id, incarnation, 0),
                scenario.machines().get(id - 1).electionPriority(),
                spec.hasLeases() ? new ClockBound(spec.leaseDriftPpm()) : null,
                capabilities,
                Objects.requireNonNullElse(spec.internalLimits(), InternalLimits.DEFAULT));
        return new ReplicaOptions(
                core,
                spec.snapshotEntries(),
                spec.logCacheBytesMax(),
                Objects.requireNonNullElse(spec.snapshotLogBytesMax(), 0L));
    }

    MemberProcesses processes() {
        return new MemberProcesses(world, this);
    }

    /** Whether causes are judged. A scenario that expects harm runs on past the broken rule that leads to it. */
    boolean judgesCauses() {
        return scenario.expect() == null
                || ProtocolConformanceOracles.PROPERTIES.contains(
                        scenario.expect().property());
    }

    /** The same for a cause whose property also names harm. */
    boolean judgesCause(FailureSignature cause) {
        return judgesCauses() || cause.equals(scenario.expect());
    }

    /** An event has happened at a node; it may trigger faults and actions. */
    void onEvent(TriggerEvent event, int node) {
        world.faults().onEvent(event, node);
        operatorDriver.onEvent(event, node);
    }

    /** The number of a frame that is sent now. */
    long nextFrame() {
        return ++frames;
    }

    /** The last frames that were transmitted. */
    ArrayDeque<MemberDisaster.Frame> recentFrames() {
        return recentFrames;
    }

    /** What would survive on each disk if the power failed now. */
    private final class Disks implements DurableView {
        @Override
        public int nodes() {
            return scenario.nodes();
        }

        @Override
        public Member member(int node) {
            return node(node).member();
        }

        @Override
        public HardState hardState(int node) {
            return node(node).storage.durable().hardState();
        }

        @Override
        public LogStart start(int node) {
            return node(node).storage.durable().start();
        }

        @Override
        public long termAt(int node, long index) {
            return node(node).storage.durable().termAt(index);
        }
    }
}
