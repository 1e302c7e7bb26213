package dev.seaworthy.sim.member;

import dev.seaworthy.engine.application.ApplicationRuntime;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.group.BackgroundRestore;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.MemberHealth;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.ShutdownSequence;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.engine.session.SessionedStateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.server.ServerCore;
import dev.seaworthy.sim.application.MonitoredMachine;
import dev.seaworthy.sim.application.SlowApplyInjector;
import dev.seaworthy.sim.availability.DivergenceOracle;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.world.ProcessLoop;
import dev.seaworthy.sim.world.SimShutdown;
import dev.seaworthy.sim.world.World;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One process of a machine, from its start to its end: the same replica and state machine as in production, and the
 * loop that runs them when frames arrive and timers fire. Not thread safe.
 */
final class NodeProcess {
    private static final int ORDERLY_EXIT_PPM = 500_000;
    /** Of the orderly exits, those that let calls finish first. */
    private static final int DRAINING_EXIT_PPM = 600_000;

    private final SimNode node;
    private final World world;
    private final MemberCluster cluster;
    private final int id;
    private final int incarnation;

    /** The state machine under test, without the sessions around it. */
    final MonitoredMachine machine;

    /** The state machine with its sessions; null if the scenario has none. */
    final SessionedStateMachine stateMachine;

    /** Null unless the process serves the store. */
    final SimServer server;

    /** Null unless it serves a user's state machine. */
    final ApplicationServer applicationServer;

    /** That of either server; null if clients drive the replica directly. */
    private final ServerCore core;

    final ProcessLoop loop;
    private final SlowApplyInjector turns;
    private final NodeTransport transport;
    private Replica replica;

    private boolean leased;
    private boolean draining;
    private boolean exiting;

    /** How many damaged frames the process has received; it must refuse exactly as many. */
    private long damagedFrames;

    /** @param incarnation how many processes the machine has had, this one included */
    NodeProcess(SimNode node, MemberCluster cluster, int incarnation) {
        this.node = node;
        this.cluster = cluster;
        world = cluster.world;
        this.incarnation = incarnation;
        id = node.id;
        loop = new ProcessLoop(world, id, incarnation, this::onTimer, this::run);
        transport = new NodeTransport(id, cluster, node.monitor, this);
        Integer slowPpm = world.scenario().replica().slowTurnsPpm();
        turns = new SlowApplyInjector(id, slowPpm == null ? 0 : slowPpm, world.draws(), this::isInStep);
        server = cluster.served == null ? null : new SimServer(cluster.served, id, incarnation, this::digestsOf);
        if (node.application() != null) {
            machine = node.application().start();
            stateMachine = node.application().hosted() instanceof ApplicationStateMachine inMemory
                    ? inMemory.sessions()
                    : null;
            applicationServer = cluster.application.isServed()
                    ? new ApplicationServer(world, node, incarnation, this::digestsOf)
                    : null;
            core = applicationServer == null ? null : applicationServer.core;
            return;
        }
        applicationServer = null;
        core = server == null ? null : server.core();
        machine = server == null
                ? new MonitoredMachine(cluster.subject.stateMachine(world.probes()), node.place(), world)
                        .reportingCallsTo(world.probes()::onCalled)
                : new MonitoredMachine(core.stateMachine(), server::digest, node.place(), world);
        SessionLimits sessions = server == null ? world.scenario().sessions() : null;
        stateMachine = sessions == null ? null : new SessionedStateMachine(machine, sessions);
    }

    /**
     * Creates the replica from what the disk holds.
     *
     * @throws IllegalArgumentException if the replica refuses it
     */
    void restore(Restored restored) {
        cluster.oracles.onStarted(id, node.storage.durable().withAllPayloads(restored));
        int capabilities = Capabilities.ALL | (core == null ? 0 : Capabilities.SERVED_REPLICA | core.capabilities());
        StateMachine hosted = stateMachine == null ? machine : stateMachine;
        List<ReplicaExtension> extensions = core == null ? List.of() : core.extensions();
        if (applicationServer != null) {
            hosted = core.stateMachine();
            extensions = node.application().stoppable(extensions);
        } else if (node.application() != null) {
            hosted = node.application().hosted();
            extensions = node.application()
                    .stoppable(ApplicationRuntime.extensions(
                            node.application().hosted(),
                            CommandPrefix.NONE,
                            node.clock()::epochMillis,
                            node.application().evaluation(incarnation)));
            capabilities |= node.application().hosted().capabilities();
        }
        ReplicaOptions options = cluster.options(node.member(), incarnation, capabilities);
        ReplicaObserver observer = node.monitor.started(restored, options);
        boolean isRaftNode = core == null && node.application() == null;
        extensions = core == null ? DigestChecker.addTo(extensions, digestsOf(hosted)) : extensions;
        hosted = isRaftNode ? BackgroundRestore.ifAllowed(hosted) : hosted;
        Ports ports = new Ports(node.storage.log(), node.storage.snapshotStore(), transport, hosted, observer);
        replica = new Replica(options, ports, restored, extensions);
    }

    private Optional<DigestChecker> digestsOf(StateMachine hosted) {
        DigestOptions options = DivergenceOracle.optionsOf(world, id, incarnation);
        DigestSource source = cluster.service.divergences().onStarting(id, DigestSource.of(hosted), options.policy());
        return DigestChecker.of(source, options);
    }

    /** Starts the restored replica, and its server. */
    void start() {
        replica.start(node.localNow());
        if (core != null) {
            core.start(replica, transport, node.localNow());
        }
    }

    /**
     * May begin to shut down as a member in production does. The process then exits within three progress units.
     *
     * @return false if the process is to exit at once
     */
    boolean beginDraining() {
        if (draining
                || !exitsOrderly()
                || !world.draws().chance(DRAINING_EXIT_PPM, RandomStream.SERVER, -id, incarnation, 1)) {
            return false;
        }
        draining = true;
        HealthOracle.requireUnready(id, health(), "it shuts down", world);

        SimShutdown.begin(world, id, world.scenario().progressUnitNanos(), this::perform);
        return true;
    }

    private void perform(ShutdownSequence.Phase phase, Runnable done) {
        switch (phase) {
            case CALLS -> {
                if (server != null) {
                    cluster.served.oracles().shutdownBegun(id);
                }
                core.beginShutdown();
                run();
                world.machine(id)
                        .tasksOfProcess()
                        .accept(
                                world.draws()
                                        .below(
                                                world.scenario().progressUnitNanos(),
                                                RandomStream.SERVER,
                                                -id,
                                                incarnation,
                                                2),
                                done);
            }
            case FORWARDED_WRITES -> {
                core.whenDrained(done);
                run();
            }
            // All proposals come through the server.
            case PROPOSALS -> done.run();
            case LEADERSHIP -> {
                // A replica that does not lead fails at once.
                replica.transferLeadership(0, outcome -> done.run());
                run();
            }
            case STOP -> node.kill();
        }
    }

    boolean isDraining() {
        return draining;
    }

    boolean isStopping() {
        return draining || exiting || replica.core().isHalted();
    }

    /** What its probes would answer, without the store's quota and the optional checks. */
    ProcessHealth health() {
        Status status = replica.core().status();
        return new ProcessHealth(
                draining ? ProcessHealth.Phase.STOPPING : ProcessHealth.Phase.RUNNING,
                Health.ofMember(new MemberHealth(
                        status,
                        replica.condition(),
                        Objects.requireNonNullElse(node.storage.log().health(), status.disk()),
                        !replica.core().isHalted(),
                        null,
                        false,
                        false,
                        isProvisional(),
                        promotion())),
                0);
    }

    boolean isProvisional() {
        return server != null && server.isProvisional();
    }

    /** Whether the store's records say that this member is to be promoted. */
    private Promotion promotion() {
        return server == null ? Promotion.UNKNOWN : server.machine().directory().promotionOf(node.member());
    }

    private boolean exitsOrderly() {
        return core != null
                && !loop.isPaused()
                && world.draws().chance(ORDERLY_EXIT_PPM, RandomStream.SERVER, -id, incarnation, 0);
    }

    /** Lets the server, if there is one, end its calls in an orderly way before the process exits. */
    void shutDown() {
        exiting = true;
        cluster.service.disturb(id);
        if (exitsOrderly()) {
            core.beginShutdown();
            run();
            if (node.process() == this) {
                if (server == null) {
                    core.stop();
                } else {
                    server.stop();
                }
            }
        }
    }

    /** The replica; null until it is restored. */
    Replica replica() {
        return replica;
    }

    /** The capabilities that the restored replica announces. */
    int capabilities() {
        return replica.capabilities();
    }

    /** The capabilities that a peer must have now. As in production, only a server requires any. */
    int requiredCapabilities() {
        return core == null ? Capabilities.NONE : core.requiredCapabilities();
    }

    StateDigest stateDigest() {
        if (node.application() != null && node.application().hosted() instanceof Digested inMemory) {
            return inMemory.digest();
        }
        return stateMachine == null ? machine.digest() : stateMachine.digest();
    }

    private long nextDeadlineNanos() {
        return core == null ? replica.nextDeadlineNanos() : core.nextDeadlineNanos();
    }

    void onFrame(ByteBuffer frame, boolean damaged, long number) {
        if (damaged) {
            damagedFrames++;
            world.network().counts().metDamage();
            world.emit(() -> new MessageEvent.DamageReceived(id));
        } else {
            node.monitor.onFrame(number, frame);
        }
        if (core == null) {
            replica.receive(frame);
        } else {
            core.receive(frame);
        }
        run();
        if (replica.refusedFrames() > damagedFrames) {
            world.report("WireFormat", "SOUND_FRAME_REFUSED", node.place(), " refused an undamaged frame");
        } else if (!loop.isPaused() && replica.refusedFrames() < damagedFrames) {
            world.report("WireFormat", "DAMAGED_FRAME_ACCEPTED", node.place(), " accepted a damaged frame");
        }
    }

    /** A timer fires; false if it is obsolete, or if the replica has nothing due yet. */
    private boolean onTimer() {
        if (!loop.takeTimer()) {
            return false;
        }
        boolean due = node.localNow() >= nextDeadlineNanos();
        if (due && !loop.isPaused()) {
            world.emit(() -> new MachineEvent.TimerFired(id));
            run();
        } else {
            scheduleTimer();
        }
        return due;
    }

    /** Lets the replica handle what has arrived, unless the process is paused. */
    void run() {
        if (!loop.isPaused()) {
            long localNanos = node.localNow();
            node.monitor.turnBegins(localNanos);
            cluster.logLoad.check(node);
            WorkBudget budget = turns.begin(replica.appliedIndex());
            if (core == null) {
                replica.run(localNanos, budget);
            } else {
                core.run(localNanos, budget);
            }
            if (server != null) {
                server.ran(localNanos);
            }
            node.monitor.turnEnded();
            cluster.logLoad.check(node);
            loop.onRan(node.hasDatabase());
            node.noteConfiguration();
            noteLease();

            scheduleTimer();
            if (replica.core().isHalted() && node.storage.errors.lostRead()) {
                world.faults().countFault(FaultKind.READ_ERROR);
                node.crash();
                world.faults().onProcessStopped(id);
            }
        }
    }

    private boolean isInStep() {
        return server != null && world.now() < server.busyUntilNanos();
    }

    private void noteLease() {
        boolean before = leased;
        leased = replica.core().holdsLease();
        if (leased && !before) {
            cluster.onEvent(TriggerEvent.LEASE_RENEWED, id);
        }
    }

    /** Makes sure that a timer fires when the replica has something due, unless the process is paused. */
    void scheduleTimer() {
        long deadline = nextDeadlineNanos();
        if (deadline == Long.MAX_VALUE) {
            return;
        }
        long at = Math.max(world.now() + turns.busyNanos(), node.clock().trueAt(deadline));
        loop.wakeAt(server == null ? at : Math.max(at, server.busyUntilNanos()));
    }
}
