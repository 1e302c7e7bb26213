package dev.seaworthy.sim.server;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.evaluation.EvaluationLimits;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.ServerCore;
import dev.seaworthy.server.ServerUsage;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.port.Workers;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import dev.seaworthy.sim.server.oracle.ClusterListenerOracle;
import dev.seaworthy.sim.server.oracle.ProcessOracle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The server of one process: the production state machine, server core and watch core. Not thread safe. */
public final class SimServer {
    /** The id of every simulated cluster. */
    public static final long CLUSTER_ID = 7;

    private static final String SCHEME = "http://";
    private static final int MOVED_PERCENT = 20;

    private final Environment world;
    final int node;
    private final DrawSequence draws;
    private final ServedState state;
    private final CompositeStateMachine machine;
    private final ServerCore core;
    final WatchThread watches;
    final ProcessOracle oracle;
    private final ClusterListenerOracle listener;

    /** Null unless the application is durable. */
    private final ServerDatabase database;
    /** The connections that end with the process: those of its clients, and its own to leaders. */
    private final List<Connection> connections = new ArrayList<>();

    private boolean ended;
    private long busyUntilNanos;
    private long workersHeldUntilNanos;

    private boolean provisional = true;

    /** @param incarnation how many processes the machine has had, this one included */
    public SimServer(
            Environment world, int node, int incarnation, Function<StateMachine, Optional<DigestChecker>> digests) {
        this.world = world;
        this.node = node;
        draws = new DrawSequence(world.draws(), RandomStream.SERVER, node, incarnation);
        oracle = world.oracles().processStarted(node);
        listener = world.oracles().listenerOf(node);
        ApplicationSpec features = world.spec().application();
        int version = features == null ? 1 : PublishingCounter.startVersion(world, node, incarnation);
        database = world.databases() == null ? null : new ServerDatabase(world, this, draws, version);
        state = new ServedState(world, version, database == null ? null : database.application, /* reports= */ true);
        state.checkThreadOfRestore(world, node);
        machine = state.machine;
        watches = new WatchThread(world, this, machine.store().view(), draws);
        ServerPorts ports = new ServerPorts(
                this::submitJob,
                new SimCryptography(draws),
                url -> url.startsWith(SCHEME) ? url.substring(SCHEME.length()) : null,
                new Observer(),
                () -> 0, // Its applications have no evaluator, so only a database uses these, with its own workers.
                EvaluationPorts.ofMember(null, failure -> {}, EvaluationLimits.DEFAULT));
        core = new ServerCore(options(incarnation), machine, ports, digests.apply(machine));
    }

    /** The URL of a machine's port. */
    public static String url(long node, int port) {
        return SCHEME + "n" + node + ":" + port;
    }

    private ServerOptions options(int incarnation) {
        SortedMap<Long, String> peerUrls = new TreeMap<>();
        SortedMap<Long, String> clientUrls = new TreeMap<>();
        for (long id = 1; id <= world.scenario().nodes(); id++) {
            peerUrls.put(id, url(id, 2380));
            clientUrls.put(id, url(id, 2379));
        }
        boolean moved = incarnation > 1 && world.spec().memberPpm() > 0 && draws.percent(MOVED_PERCENT);
        if (moved) {
            peerUrls.put((long) node, url(node, 2380 + incarnation));
        }
        long seed = draws.between(1, Long.MAX_VALUE);
        return new ServerOptions(
                CLUSTER_ID,
                seed,
                world.spec().limits(),
                peerUrls,
                clientUrls,
                ServerOptions.Advertised.DEFAULT,
                moved,
                world.spec().compaction());
    }

    /** The core, which the process runs in place of its replica. */
    public ServerCore core() {
        return core;
    }

    /** Whether it has yet to catch up for the first time. */
    public boolean isProvisional() {
        return provisional;
    }

    /** The current state of the store. */
    public StoreView store() {
        return machine.store().view();
    }

    /** 0 without a database, and {@link Long#MAX_VALUE} while that is being replaced. */
    public long lastCommandOfDatabase() {
        return database == null
                ? 0
                : Optional.ofNullable(database.application.database())
                        .map(it -> it.lastCommand())
                        .orElse(Long.MAX_VALUE);
    }

    /** The state machine of the process. */
    public CompositeStateMachine machine() {
        return machine;
    }

    /** A digest of the store, the member records and the application, in constant time. */
    public StateDigest digest() {
        return state.digest(database == null ? 0 : database.application.lastApplied());
    }

    /** The core has run at this time of the machine's clock. */
    public void ran(long localNanos) {
        oracle.ran(localNanos);
        // A change at the end of a run is reported in the next one, which follows at once.
        if (core.nextDeadlineNanos() > localNanos) {
            listener.ran();
        }
        watches.schedule();
    }

    /** The transport reports that a node is connected. */
    public void onPeerConnected(Member peer) {
        input(() -> core.onPeerConnected(peer));
    }

    /** When the last step of a large command ends, in virtual time. */
    public long busyUntilNanos() {
        return busyUntilNanos;
    }

    /** Stops the core, as a process does before it exits in an orderly way. */
    public void stop() {
        // A call can arrive between the last run and this.
        core.submit(Call.of(new MaintenanceRequest.Admit(), Credentials.NONE, 0), (outcome, reserved) -> {
            if (outcome.cause() != Cause.STOPPED) {
                world.report(
                        ProcessOracle.CALL_OUTCOME,
                        "SERVED_WHEN_STOPPED",
                        Sentence.node(node),
                        " has stopped, but takes a call");
            }
        });
        core.stop();
        oracle.stopped();
    }

    /** The process is gone, and with it its connections. */
    public void end() {
        ended = true;
        world.oracles().processEnded(node);
        List.copyOf(connections).forEach(Connection::reset);
    }

    /** No job of a worker begins for so long. */
    public void holdWorkers(long nanos) {
        workersHeldUntilNanos = world.now() + nanos;
    }

    /** What the server still holds, in words. */
    public String load() {
        return core.usage() + (watches.isIdle() ? "" : " and watches") + (hasCheckpoint() ? " and a checkpoint" : "");
    }

    /**
     * Whether the server holds nothing. A leader forgets forwarded writes only after two timeouts of calls, for which
     * every fourth seed waits.
     */
    public boolean isIdle() {
        ServerUsage usage = core.usage();
        boolean waits =
                world.scenario().seed() % 4 == 0 || world.scenario().expect() != null || usage.remembered() == 0;
        return (waits ? usage : new RecordDraft<>(usage).set("remembered", 0).build()).isIdle()
                && core.waitingProposals() == 0
                && core.waitingReads() == 0
                && watches.isIdle()
                && !hasCheckpoint();
    }

    private boolean hasCheckpoint() {
        return database != null && database.hasCheckpoint();
    }

    /** If the outcome is a backup, checks the files of its database, and gives it to the operator. */
    void checkBackup(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Done<?> done && done.value() instanceof MaintenanceRequest.Captured backup) {
            if (database != null) {
                database.checkBackup(backup);
            }
            world.onBackup(backup);
        }
    }

    void attach(Connection connection) {
        connections.add(connection);
    }

    void detach(Connection connection) {
        connections.remove(connection);
    }

    /** Gives the core an input and lets the process run, unless it has ended. */
    void input(Runnable input) {
        if (!ended) {
            input.run();
            world.run(node);
        }
    }

    /** Schedules an action, which is dropped if the process has ended by then. */
    void schedule(long atNanos, Runnable action) {
        world.schedule(atNanos, node, () -> {
            if (!ended) {
                action.run();
            }
        });
    }

    private void submitJob(Workers.Kind kind, Runnable work, Runnable done) {
        schedule(
                Math.max(world.now(), workersHeldUntilNanos)
                        + draws.exponential(world.spec().workerMeanNanos()),
                () -> {
                    work.run();
                    input(() -> core.execute(done));
                });
    }

    private final class Observer implements ServerObserver {
        @Override
        public void onCaughtUp() {
            provisional = false;
        }

        @Override
        public void onLeadershipGained(long term) {
            world.oracles().leadership().gained(node, term);
        }

        @Override
        public void onLeadershipLost(long term) {
            world.oracles().leadership().lost(node, term);
        }

        @Override
        public void onLeaderChanged(long leaderId, long term) {
            listener.onLeaderChanged(leaderId, term);
        }

        @Override
        public void onMembersChanged(List<Long> voters, List<Long> learners) {
            listener.onMembersChanged(voters, learners);
        }

        @Override
        public void onRemoved() {
            world.oracles().removals().reported(node);
        }

        @Override
        public void onProposing(byte[] command) {
            world.emit(() -> new MachineEvent.ApplicationStep(
                    node,
                    "proposes " + CallFormatter.ofCommand(command) + Stacks.inProduction(CallFormatter.CLASSES_MAX)));
            world.oracles().proposals().proposed(node, command, store());
        }

        @Override
        public void onProposalOutcome(ProposalOutcome outcome, long nanos) {
            world.onProposalEnded(outcome);
        }

        @Override
        public void onStoreChanged(StoreView before, StoreView now) {
            watches.onStoreChanged(before, now);
        }

        @Override
        public void onChangingMembership(MembershipChange change) {
            world.membershipAsked(node, change);
        }

        @Override
        public void onMembershipOutcome(MembershipChange change, ProposalOutcome outcome) {
            world.membershipAnswered(node, change, outcome);
        }

        @Override
        public void onAutoCompaction(long revision, boolean forQuota) {
            world.oracles().retention().proposed(node, revision);
        }

        @Override
        public void onProbe(ServerProbe probe) {
            world.probes().hit(probe);
            world.emit(() -> MachineEvent.ApplicationStep.ofProbe(node, probe));
            if (probe == ServerProbe.COMMAND_NEEDS_ANOTHER_STEP) {
                oracle.commandLeftIncomplete();
                if (world.spec().stress() != null
                        && world.now() < world.scenario().healNanos()) {
                    busyUntilNanos = world.now() + world.spec().stress().stepNanos();
                    world.service().disturb(node);
                }
            }
        }

        @Override
        public void onBug(RuntimeException bug) {
            // Reported like every other exception of the code under test, unless an oracle sees its effect first.
            world.onThrown(bug);
            world.schedule(world.now(), node, () -> {
                throw bug;
            });
        }
    }
}
