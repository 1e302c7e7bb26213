package dev.seaworthy.sim;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.sim.client.ClientReply;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.client.Clients;
import dev.seaworthy.sim.client.HistoryVerdict;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.disk.BackingStoreException;
import dev.seaworthy.sim.disk.BackingStoreFactory;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.kernel.EventQueue;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.sim.operator.OperatorReply;
import dev.seaworthy.sim.operator.OperatorRequest;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.oracle.conformance.SnapshotScheduleOracle;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * One run of a scenario: nodes, clients, network, disks and faults in virtual time, watched by every oracle at every
 * event.
 *
 * <p>First the storm: faults strike and clients work until the heal time. Then the calm: everything is healed, and the
 * cluster must come to rest, with every operation answered and all replicas in the same state. It must do so again
 * after a transfer of leadership. At the end the clients' history is judged.
 *
 * <p>Deterministic: the same scenario gives the same events, the same hash and the same result, on every JVM.
 */
public final class ScenarioRun implements Run {
    /** A run with more events than this is considered unable to come to rest. */
    private static final long EVENTS_MAX = 2_000_000;

    private static final long CHECK_INTERVAL_NANOS = 20_000_000;

    private final Scenario scenario;
    private final World world;
    private final ClientDriver requests;
    private final Clients clients;
    private final LivenessOracle liveness;
    private final LivenessOracle.Snapshot snapshot;
    private final StepSink sink;
    /** Null unless requested. */
    private ProtocolStates states;

    private long events;
    private boolean settled;

    /**
     * Creates a run, which {@link #run()} starts.
     *
     * @param subject the subject of the test
     * @param listener receives the events of the run; null for none, which is faster
     */
    public ScenarioRun(Scenario scenario, Subject subject, RunSink listener) {
        this(scenario, subject, listener, null, BackingStoreFactory.ofSeed(scenario.seed()));
    }

    private ScenarioRun(
            Scenario scenario, Subject subject, RunSink listener, StepSink sink, BackingStoreFactory backingStores) {
        if (scenario.hosts() != null) {
            throw new IllegalArgumentException("a scenario with hosts needs a GroupRun");
        }
        this.scenario = scenario;
        this.sink = sink;
        boolean isApplication = subject.application() != null || Boolean.TRUE.equals(scenario.durable());
        world = new World(
                isApplication ? ApplicationScenarios.withSessions(scenario) : scenario,
                subject,
                listener,
                backingStores);
        requests = new ClientDriver(world);
        clients = requests.clients();
        snapshot = new ClusterSnapshot(world, clients);
        liveness = new LivenessOracle(
                new LivenessOracle.Bounds(
                        scenario.nodes(),
                        scenario.progressUnitNanos(),
                        scenario.workload().retryNanos(),
                        scenario.healNanos(),
                        logEntriesMax(scenario)),
                world);
    }

    private static long logEntriesMax(Scenario scenario) {
        ReplicaSpec replica = scenario.replica();
        long byCost =
                Objects.requireNonNullElse(replica.snapshotLogBytesMax(), 0L) / SnapshotScheduleOracle.ENTRY_BYTES;
        return Math.max(replica.snapshotEntries(), byCost) + scenario.limits().trailingEntries();
    }

    /**
     * Runs a scenario of the key-value store to its end, or to the first violation.
     *
     * @param listener receives the events of the run; null for none, which is faster
     */
    public static RunResult run(Scenario scenario, RunSink listener) {
        return run(scenario, listener, null);
    }

    /**
     * Runs a scenario to its end, or to the first violation.
     *
     * @param listener receives the events of the run; null for none, which is faster
     * @param steps receives every step, after the events that it caused; null for none
     */
    public static RunResult run(Scenario scenario, RunSink listener, StepSink steps) {
        return new ScenarioRun(
                        scenario, new StoreSubject(), listener, steps, BackingStoreFactory.ofSeed(scenario.seed()))
                .run();
    }

    /**
     * Runs a scenario with disks that are backed by real stores. Events and hash are the same as without them, as long
     * as the stores hold what the simulated disks hold.
     *
     * @param listener receives the events of the run; null for none
     * @throws BackingStoreException if a store fails or differs from its disk; during the start of a node, this is
     *     reported as a violation instead
     */
    public static RunResult runOn(BackingStoreFactory backingStores, Scenario scenario, RunSink listener) {
        return new ScenarioRun(scenario, new StoreSubject(), listener, null, backingStores).run();
    }

    /**
     * Runs to the end, or to the first violation. Can be called only once.
     *
     * @throws RuntimeException if code under test, a workload or a model throws, and the simulation does not report it
     *     as a violation
     */
    @Override
    public RunResult run() {
        if (world.application() == null) {
            try {
                runEvents();
                return result();
            } finally {
                if (world.served() != null && world.served().databases() != null) {
                    world.served().databases().close();
                }
            }
        }
        try {
            world.application().start(clients);
            if (world.violation() == null) {
                runEvents();
            }
        } finally {
            world.application().close();
        }
        return result();
    }

    private void runEvents() {
        for (SimNode node : world.nodes()) {
            node.start();
        }
        world.faults().start();
        world.operatorDriver().start();
        if (world.served() == null) {
            clients.start(0);
        } else {
            world.served().clients().start();
            world.served().checkProgress();
        }
        world.queue().schedule(scenario.healNanos(), EventKind.LIVENESS_CHECK, 0, 0, null);
        if (world.judgesCauses()) {
            checkProgress();
        }
        while (!settled && world.violation() == null && world.queue().next()) {
            step();
            if (events > EVENTS_MAX) {
                world.report(
                        LivenessOracle.LIVENESS, "NO_REST", "the run did not finish within ", EVENTS_MAX, " events");
            }
        }
    }

    /**
     * Runs like {@link #run()}, with the same result.
     *
     * @param reached receives a digest of each abstract state of the protocol that the run enters
     */
    public RunResult runReaching(LongConsumer reached) {
        states = new ProtocolStates(world, reached);
        return run();
    }

    /** The clients' history so far; available even after a run that ended with an exception. */
    @Override
    public History history() {
        return world.history().history();
    }

    private void step() {
        EventQueue queue = world.queue();
        int kind = queue.kind();
        if (kind == EventKind.LIVENESS_CHECK) {
            checkSettled();
            return;
        }
        if (kind == EventKind.CALM_CHECK) {
            checkProgress();
            return;
        }
        if (kind == EventKind.SERVED_CHECK) {
            world.served().checkProgress();
            return;
        }
        int target = queue.target();
        if (dispatch(kind, target, queue.argument(), queue.payload())) {
            events++;
            world.hash().add(queue.atNanos()).add((long) kind << 32 | target).add(identity(kind, queue));
            if (kind <= EventKind.NODES_LAST || kind == EventKind.SERVER_TASK) {
                observe(world.node(target));
            }
            if (sink != null) {
                String hash = world.hash().hex();
                sink.onStep(events, queue.atNanos(), EventKind.name(kind), target, identity(kind, queue), hash);
            }
        }
    }

    /** Dispatches an event; false if it was obsolete, and therefore does not count. */
    private boolean dispatch(int kind, int target, long argument, Object payload) {
        switch (kind) {
            case EventKind.FRAME -> {
                return arrive(world.node(target), argument, (FrameEnvelope) payload);
            }
            case EventKind.TIMER -> {
                SimNode node = world.node(target);
                return node.isUp() && node.process().onTimer(argument);
            }
            case EventKind.DISK -> {
                return world.node(target).storage().work().onDone(payload);
            }
            case EventKind.REQUEST -> requests.onRequest(world.node(target), (ClientRequest) payload);
            case EventKind.REPLY -> requests.onReply(target, (int) argument, (ClientReply) payload);
            case EventKind.WAKE -> {
                return clients.client(target).onWake(world.now(), argument);
            }
            case EventKind.OPERATOR_REQUEST ->
                world.operatorDriver().onRequest(world.node(target), (OperatorRequest) payload);
            case EventKind.OPERATOR_REPLY -> world.operatorDriver().onReply((int) argument, (OperatorReply) payload);
            case EventKind.OPERATOR_WAKE -> {
                return world.operatorDriver().onWake(argument);
            }
            case EventKind.SERVER_TASK, EventKind.CLIENT_TASK -> ((Runnable) payload).run();
            case EventKind.ACTION -> world.operatorDriver().begin((int) argument, target);
            case EventKind.FAULT_BEGIN -> {
                return world.faults().begin((int) argument, target);
            }
            case EventKind.FAULT_END -> {
                return world.faults().end((int) argument, target);
            }
            case EventKind.HEAL -> {
                world.faults().heal();
                world.operatorDriver().heal();
            }
            default -> throw new IllegalStateException("no event is of kind " + kind);
        }
        return true;
    }

    /** A frame arrives, unless the connection it was sent over has been reset or the transport refuses the peer. */
    private boolean arrive(SimNode node, long flight, FrameEnvelope envelope) {
        int from = InFlightFrame.from(flight);
        if (InFlightFrame.connection(flight) != world.network().connection(from, node.id())) {
            world.network().lostWithItsConnection();
            world.emit(() -> new MessageEvent.LostWithConnection(from, node.id()));
            return false;
        }
        if (node.isUp()) {
            if (!envelope.isCompatibleWith(node.process())) {
                world.emit(() -> new MessageEvent.Incompatible(from, node.id()));
                return false;
            }
            node.process().onFrame(envelope.frame(), InFlightFrame.isDamaged(flight), InFlightFrame.number(flight));
        }
        return true;
    }

    private long identity(int kind, EventQueue queue) {
        // A frame is identified by its checksum, which follows its length.
        // Those of an application may depend on the files of a native database, which differ between runs.
        return kind == EventKind.FRAME && world.application() == null
                ? ((FrameEnvelope) queue.payload()).frame().getInt(Integer.BYTES)
                : queue.argument();
    }

    private void observe(SimNode node) {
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

    private void checkProgress() {
        world.calm().check();
        long nextNanos = world.now() + scenario.limits().electionTimeoutMaxNanos() / 2;
        if (nextNanos < scenario.healNanos()) {
            world.queue().schedule(nextNanos, EventKind.CALM_CHECK, 0, 0, null);
        }
    }

    private void checkSettled() {
        settled = liveness.isSettled(world.now(), snapshot)
                && (world.served() == null || world.served().isIdle())
                && (world.application() == null || world.application().isAtRest());
        if (settled && world.operatorDriver().onRest()) {
            settled = false;
            liveness.restartConvergence(world.now());
            if (world.served() != null) {
                world.served().restartIdleWait();
            }
        }
        if (!settled) {
            world.queue().schedule(world.now() + CHECK_INTERVAL_NANOS, EventKind.LIVENESS_CHECK, 0, 0, null);
        }
    }

    private RunResult result() {
        for (SimNode node : world.nodes()) {
            if (node.isUp()) {
                node.core().digestTo(world.hash());
                world.hash()
                        .add(node.process().stateDigest().high())
                        .add(node.process().stateDigest().low());
            }
        }
        int leader = world.oracles().leader();
        if (settled && world.served() != null && leader != 0) {
            world.served().oracles().settled(world.served().server(leader).machine());
        }
        HistoryVerdict judgement = world.history().checkHistory();
        if (judgement.verdict() == Verdict.UNKNOWN) {
            world.report(
                    "Undecided", "UNDECIDED", "the checker could not decide the history: ", judgement.explanation());
        }
        world.emitHistory();
        RunResult result = new RunResult(
                scenario.seed(),
                world.hash().hex(),
                events,
                world.now(),
                world.oracles().elections(),
                world.oracles().committedIndex(),
                world.served() == null
                        ? judgement.operations()
                        : world.served().clients().operations(),
                judgement.unknownOperations(),
                world.faults().counts(),
                Optional.ofNullable(world.violation()),
                world.probes().hits());
        world.emit(result::ended);
        return result;
    }
}
