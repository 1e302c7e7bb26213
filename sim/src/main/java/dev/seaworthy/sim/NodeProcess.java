package dev.seaworthy.sim;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.ShutdownSequence;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.engine.session.SessionedStateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.server.SimServer;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One process of a machine, from its start to its end: the same replica and state machine as in production, and the
 * loop that runs them when frames arrive and timers fire. Not thread safe.
 */
final class NodeProcess implements SimShutdown.Target {
    private static final int ORDERLY_EXIT_PPM = 500_000;
    /** Of the orderly exits, those that let calls finish first. */
    private static final int DRAINING_EXIT_PPM = 600_000;

    private final SimNode node;
    private final World world;
    private final int id;
    private final int incarnation;
    private final MonitoredMachine machine;
    private final SessionedStateMachine stateMachine;
    /** Null if clients drive the replica directly. */
    private final SimServer server;

    private final SlowApplyInjector turns;
    private final NodeTransport transport;
    private Replica replica;
    private boolean paused;
    private boolean leased;
    private boolean draining;

    /** How many damaged frames the process has received; it must refuse exactly as many. */
    private long damagedFrames;

    private long timerAtNanos = Long.MAX_VALUE;

    /** @param incarnation how many processes the machine has had, this one included */
    NodeProcess(SimNode node, World world, int incarnation) {
        this.node = node;
        this.world = world;
        this.incarnation = incarnation;
        id = node.id();
        transport = new NodeTransport(id, world, node.monitor(), this);
        Integer slowPpm = world.scenario().replica().slowTurnsPpm();
        turns = new SlowApplyInjector(id, slowPpm == null ? 0 : slowPpm, world.draws(), this::isInStep);
        server = world.served() == null ? null : new SimServer(world.served(), id, incarnation);
        if (node.application() != null) {
            machine = node.application().start();
            stateMachine = node.application().hosted() instanceof ApplicationStateMachine inMemory
                    ? inMemory.sessions()
                    : null;
            return;
        }
        machine = server == null
                ? new MonitoredMachine(world.subject().stateMachine(world.probes()), node.place(), world)
                : new MonitoredMachine(server.core().stateMachine(), server::digest, node.place(), world);
        SessionLimits sessions = server == null ? world.scenario().sessions() : null;
        stateMachine = sessions == null ? null : new SessionedStateMachine(machine, sessions);
    }

    /**
     * Creates the replica from what the disk holds.
     *
     * @throws IllegalArgumentException if the replica refuses it
     */
    void restore(Restored restored) {
        world.oracles().onStarted(id, node.storage().withAllPayloads(restored), node.capabilities());
        int capabilities = server != null && node.isNewest() ? server.capabilities() : node.capabilities();
        StateMachine hosted = stateMachine == null ? machine : stateMachine;
        List<ReplicaExtension> extensions =
                server == null ? List.of() : server.core().extensions();
        if (node.application() != null) {
            hosted = node.application().hosted();
            extensions = node.application().extensions();
            capabilities |= node.application().hosted().capabilities();
        }
        ReplicaOptions options = world.options(node.member(), incarnation, capabilities);
        node.monitor().started(restored, options);
        Ports ports =
                new Ports(node.storage().logStore(), node.storage().snapshotStore(), transport, hosted, node.monitor());
        replica = new Replica(options, ports, restored, extensions);
    }

    /** Starts the restored replica, and its server. */
    void start() {
        replica.start(node.localNow());
        if (server != null) {
            server.core().start(replica, transport, node.localNow());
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

        world.emit(() -> new MachineEvent.ShutdownBegun(id));
        SimShutdown.begin(this, world.scenario().progressUnitNanos());
        return true;
    }

    @Override
    public void perform(ShutdownSequence.Phase phase, Runnable done) {
        switch (phase) {
            case CALLS -> {
                server.core().beginShutdown();
                run();
                after(
                        world.draws()
                                .below(world.scenario().progressUnitNanos(), RandomStream.SERVER, -id, incarnation, 2),
                        done);
            }
            case FORWARDED_WRITES -> {
                server.core().whenDrained(done);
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

    @Override
    public long now() {
        return world.now();
    }

    @Override
    public void after(long nanos, Runnable action) {
        world.served().schedule(world.now() + nanos, id, () -> {
            if (node.process() == this) {
                action.run();
            }
        });
    }

    boolean isDraining() {
        return draining;
    }

    private boolean exitsOrderly() {
        return server != null
                && !paused
                && world.draws().chance(ORDERLY_EXIT_PPM, RandomStream.SERVER, -id, incarnation, 0);
    }

    /** Lets the server, if there is one, end its calls in an orderly way before the process exits. */
    void shutDown() {
        if (exitsOrderly()) {
            server.core().beginShutdown();
            run();
            if (node.process() == this) {
                server.stop();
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
        return server == null ? Capabilities.NONE : server.core().requiredCapabilities();
    }

    StateDigest stateDigest() {
        if (node.application() != null && node.application().hosted() instanceof Digested inMemory) {
            return inMemory.digest();
        }
        return stateMachine == null ? machine.digest() : stateMachine.digest();
    }

    /** The state machine with its sessions; null if the scenario has none. */
    SessionedStateMachine stateMachine() {
        return stateMachine;
    }

    /** The server around the replica; null if there is none. */
    SimServer server() {
        return server;
    }

    boolean isPaused() {
        return paused;
    }

    private long nextDeadlineNanos() {
        return server == null ? replica.nextDeadlineNanos() : server.core().nextDeadlineNanos();
    }

    /** The state machine under test, without the sessions around it. */
    MonitoredMachine machine() {
        return machine;
    }

    void pause() {
        if (!paused) {
            paused = true;
            world.emit(() -> new MachineEvent.Paused(id));
        }
    }

    /** Resumes the process, which then handles everything that has arrived in the meantime. */
    void resume() {
        if (paused) {
            paused = false;
            world.emit(() -> new MachineEvent.Resumed(id));
            world.outcomes().resumed(id, world.now());
            run();
        }
    }

    void onFrame(ByteBuffer frame, boolean damaged, long number) {
        if (damaged) {
            damagedFrames++;
            world.network().counts().metDamage();
            world.emit(() -> new MessageEvent.DamageReceived(id));
        }
        if (!ServiceFrame.is(frame)) {
            node.monitor().onFrame(number);
        }
        if (server == null) {
            replica.receive(frame);
        } else {
            server.core().receive(frame);
        }
        run();
        if (replica.refusedFrames() > damagedFrames) {
            world.report("WireFormat", "SOUND_FRAME_REFUSED", node.place(), " refused an undamaged frame");
        } else if (!paused && replica.refusedFrames() < damagedFrames) {
            world.report("WireFormat", "DAMAGED_FRAME_ACCEPTED", node.place(), " accepted a damaged frame");
        }
    }

    /** A timer fires; false if it is obsolete, or if the replica has nothing due yet. */
    boolean onTimer(long incarnationThen) {
        if (incarnationThen != incarnation || world.now() != timerAtNanos) {
            return false;
        }
        timerAtNanos = Long.MAX_VALUE;
        boolean due = node.localNow() >= nextDeadlineNanos();
        if (due && !paused) {
            world.emit(() -> new MachineEvent.TimerFired(id));
            run();
        } else {
            scheduleTimer();
        }
        return due;
    }

    /** Lets the replica handle what has arrived, unless the process is paused. */
    void run() {
        if (!paused) {
            long localNanos = node.localNow();
            node.monitor().turnBegins(localNanos);
            WorkBudget budget = turns.begin(replica.appliedIndex());
            if (server == null) {
                replica.run(localNanos, budget);
            } else {
                server.core().run(localNanos, budget);
                server.ran(localNanos);
            }
            node.monitor().turnEnded();
            if (node.hasDatabase()) {
                // A query of a database waits for the disk.
                world.outcomes().resumed(id, node.storage().work().lastStalledNanos());
            }
            world.outcomes().ran(id, world.now());
            node.noteConfiguration();
            noteLease();

            scheduleTimer();
            if (replica.core().isHalted() && node.storage().errors().lostRead()) {
                world.faults().lostRead(node);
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
            world.onEvent(TriggerEvent.LEASE_RENEWED, id);
        }
    }

    /** Makes sure that a timer fires when the replica has something due, unless the process is paused. */
    void scheduleTimer() {
        long deadline = nextDeadlineNanos();
        if (paused || deadline == Long.MAX_VALUE) {
            return;
        }
        long at = Math.max(world.now() + turns.busyNanos(), node.clock().trueAt(deadline));
        at = server == null ? at : Math.max(at, server.busyUntilNanos());
        // A later deadline is picked up when the earlier timer fires, so the queue mostly holds one timer per node.
        if (at < timerAtNanos) {
            timerAtNanos = at;
            world.queue().schedule(at, EventKind.TIMER, id, incarnation, null);
        }
    }
}
