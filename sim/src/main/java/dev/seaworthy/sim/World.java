package dev.seaworthy.sim;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.durable.DurableProbe;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.disk.BackingStoreFactory;
import dev.seaworthy.sim.disk.DiskLatencyModel;
import dev.seaworthy.sim.durable.JournaledStore;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.kernel.EventQueue;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.oracle.conformance.ProtocolConformanceOracles;
import dev.seaworthy.sim.oracle.ghost.DurableView;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.scenario.TriggerEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** What the parts of one run share: time, randomness, network, disks, oracles, and its listener. Not thread safe. */
final class World implements ViolationSink {
    private final Scenario scenario;
    private final Subject subject;
    /** Receives the events of the run; null if there is no listener. */
    private final RunSink listener;

    private final BackingStoreFactory backingStores;
    private final KeyedRandom draws;
    private final EventQueue queue = new EventQueue();
    private final SimNetwork network;
    private final DiskLatencyModel diskTimes;
    private final Oracles oracles;
    private final OutcomeOracle outcomes;
    private final HistoryRecorder history;

    private final Proposals proposals;
    private final MalformedCommands malformedCommands = new MalformedCommands(this);
    private final FaultInjector faults;
    private final CalmMonitor calm;
    private final OperatorDriver operatorDriver;
    /** Null if clients drive the replicas directly. */
    private final ServedCluster served;

    /** Null with a server, or for a plain state machine. */
    private final ApplicationDriver application;

    private final List<SimNode> nodes = new ArrayList<>();
    private final ProbeHits probes;
    private final Digest hash = new Digest();
    private final SeenStates states;
    private long frames;
    private Violation violation;

    World(Scenario scenario, Subject subject, RunSink listener, BackingStoreFactory backingStores) {
        this.scenario = scenario;
        this.subject = subject;
        this.listener = listener;
        this.backingStores = backingStores;
        ApplicationCode code = subject instanceof StoreSubject && Boolean.TRUE.equals(scenario.durable())
                ? JournaledStore.code(scenario.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.UPGRADE))
                : subject.application();
        probes = new ProbeHits(
                code instanceof ApplicationCode.Durable
                                || scenario.server() != null
                                        && scenario.server().hasDurableApplication()
                        ? List.of(ReplicaProbe.class, subject.probes(), DurableProbe.class)
                        : List.of(ReplicaProbe.class, subject.probes()));
        draws = new KeyedRandom(scenario.seed());
        network = new SimNetwork(scenario, draws);
        diskTimes = new DiskLatencyModel(scenario, draws);
        states = new SeenStates(listener != null);
        proposals = new Proposals(scenario.sessions() == null);
        long electionTimeoutMaxNanos = scenario.limits().electionTimeoutMaxNanos();
        oracles = new Oracles(new Disks(), initialConfiguration(), electionTimeoutMaxNanos, this);
        outcomes = new OutcomeOracle(scenario.nodes(), scenario.progressUnitNanos(), this);

        history = new HistoryRecorder(subject.specification(this), draws, Budget.SMALL, this);
        faults = new FaultInjector(this);
        calm = new CalmMonitor(this);
        operatorDriver = new OperatorDriver(this);
        ServerSpec server = subject instanceof StoreSubject ? scenario.effectiveServer() : null;
        served = server == null ? null : new ServedCluster(this, server);
        application = code == null ? null : new ApplicationDriver(this, code);
        for (int id = 1; id <= scenario.nodes(); id++) {
            SimNode node = new SimNode(id, this);
            nodes.add(node);
            node.format(id <= scenario.voters() ? initialConfiguration() : Configuration.NONE);
        }
    }

    Scenario scenario() {
        return scenario;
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
                draws.bits(RandomStream.CORE, id, incarnation, 0),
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

    ProbeHits probes() {
        return probes;
    }

    /** The subject of the test. */
    Subject subject() {
        return subject;
    }

    /** The current virtual time, in nanoseconds. */
    long now() {
        return queue.atNanos();
    }

    KeyedRandom draws() {
        return draws;
    }

    /** The real stores behind the disks. */
    BackingStoreFactory backingStores() {
        return backingStores;
    }

    EventQueue queue() {
        return queue;
    }

    SimNetwork network() {
        return network;
    }

    DiskLatencyModel diskTimes() {
        return diskTimes;
    }

    Oracles oracles() {
        return oracles;
    }

    OutcomeOracle outcomes() {
        return outcomes;
    }

    HistoryRecorder history() {
        return history;
    }

    Proposals proposals() {
        return proposals;
    }

    MalformedCommands malformedCommands() {
        return malformedCommands;
    }

    FaultInjector faults() {
        return faults;
    }

    CalmMonitor calm() {
        return calm;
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

    OperatorDriver operatorDriver() {
        return operatorDriver;
    }

    /** The servers and their clients; null if clients drive the replicas directly. */
    ServedCluster served() {
        return served;
    }

    /** Null with a server, or for a plain state machine. */
    ApplicationDriver application() {
        return application;
    }

    /** An event has happened at a node; it may trigger faults and actions. */
    void onEvent(TriggerEvent event, int node) {
        faults.onEvent(event, node);
        operatorDriver.onEvent(event, node);
        if (served != null) {
            served.calm().onEvent(event);
        }
    }

    List<SimNode> nodes() {
        return nodes;
    }

    SimNode node(int id) {
        return nodes.get(id - 1);
    }

    /** The digest of all events so far; only equal runs have equal digests. */
    Digest hash() {
        return hash;
    }

    /** The configuration with which the first members' disks are initialized; all of them are voters. */
    Configuration initialConfiguration() {
        List<Member> voters = new ArrayList<>();
        for (int id = 1; id <= scenario.voters(); id++) {
            voters.add(MemberName.first(id));
        }
        return Configuration.ofVoters(voters);
    }

    /** The number of a frame that is sent now. */
    long nextFrame() {
        return ++frames;
    }

    /** The first violation ends the run; later ones prove nothing. */
    @Override
    public void found(Violated violated) {
        if (violation == null) {
            violation = new Violation(violated, now());
            emit(() -> violated);
        }
    }

    /** The first violation; null if there is none. */
    Violation violation() {
        return violation;
    }

    /** The states of the replicas, for people. */
    SeenStates states() {
        return states;
    }

    @Override
    public String difference() {
        return states.difference();
    }

    /** Whether anyone listens. If not, no event needs to be created. */
    boolean isTraced() {
        return listener != null;
    }

    /** Notifies the listener, which must exist, of an event that has just happened. */
    void emit(RunEvent event) {
        listener.event(now(), event);
    }

    /** Notifies the listener, if there is one, of an event that has just happened. */
    void emit(Supplier<RunEvent> event) {
        if (listener != null) {
            emit(event.get());
        }
    }

    /** Hands the history of the finished run to the listener, if there is one. */
    void emitHistory() {
        if (listener != null) {
            listener.onHistoryChecked(history.judgedHistory(), history.numbers());
        }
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
            return node(node).storage().durable().hardState();
        }

        @Override
        public LogStart start(int node) {
            return node(node).storage().durable().start();
        }

        @Override
        public long termAt(int node, long index) {
            return node(node).storage().durable().termAt(index);
        }
    }
}
