package dev.seaworthy.sim.server.drill;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.ServerCore;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.server.SimCryptography;
import dev.seaworthy.sim.server.SimServer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs the servers of a drill, in its own virtual time. A frame reaches every running process with the node id of its
 * recipient, in the old and the new cluster: the handshake that compares cluster ids is not simulated.
 */
final class DrillNetwork {
    static final long TIMEOUT_NANOS = 100_000_000;

    private static final long DELAY_NANOS = 1_000_000;
    private static final int SNAPSHOT_ENTRIES_MAX = 12;

    /** The processes that are not stopped or paused. */
    final List<DrillServer> running = new ArrayList<>();

    private final DrawSequence draws;
    private final Supplier<CompositeStateMachine> machines;
    private final ArrayDeque<Runnable> deliveries = new ArrayDeque<>();
    private long now;

    DrillNetwork(DrawSequence draws, Supplier<CompositeStateMachine> machines) {
        this.draws = draws;
        this.machines = machines;
    }

    /** Runs until a condition holds; false if it does not within so many election timeouts. */
    boolean runUntil(int timeouts, BooleanSupplier condition) {
        long end = now + timeouts * TIMEOUT_NANOS;
        while (!condition.getAsBoolean() && now < end) {
            long next = deliveries.isEmpty() ? end : now;
            for (DrillServer process : running) {
                next = Math.min(next, process.core.nextDeadlineNanos());
            }
            now = Math.max(now + DELAY_NANOS, next);
            for (int left = deliveries.size(); left > 0; left--) {
                deliveries.remove().run();
            }
            running.forEach(process -> process.core.run(now, WorkBudget.UNLIMITED));
        }
        return condition.getAsBoolean();
    }

    void run(int timeouts) {
        runUntil(timeouts, () -> false);
    }

    /** A member's server and replica, which run from their creation on. */
    final class DrillServer implements Transport, ServerObserver {
        final Member member;
        final DrillDisk disk;
        final CompositeStateMachine machine = machines.get();
        final ServerCore core;
        final Replica replica;

        DrillServer(Member member, DrillDisk disk) {
            this.member = member;
            this.disk = disk;
            long seed = draws.between(1, Long.MAX_VALUE);
            ServerOptions options = new ServerOptions(
                    SimServer.CLUSTER_ID,
                    seed,
                    ServerSpec.plain(TIMEOUT_NANOS).limits(),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    ServerOptions.Advertised.DEFAULT,
                    false,
                    null);
            // All members forward in frames, so none needs a relay.
            ServerPorts ports = new ServerPorts(
                    (kind, work, done) -> work(work, done), null, new SimCryptography(draws), url -> url, this);
            core = new ServerCore(options, machine, ports, Optional.empty());

            Limits limits = Limits.DEFAULT.withTimeoutsNanos(TIMEOUT_NANOS / 6, TIMEOUT_NANOS / 2, TIMEOUT_NANOS);
            replica = new Replica(
                    new ReplicaOptions(
                            new CoreOptions(member, limits, seed, 0, null, Capabilities.ALL | core.capabilities()),
                            1 + draws.below(SNAPSHOT_ENTRIES_MAX),
                            Long.MAX_VALUE),
                    new Ports(disk, disk, this, core.stateMachine(), ReplicaObserver.NONE),
                    disk.reopen(),
                    core.extensions());
            disk.attach(replica);
            replica.start(now);
            core.start(replica, this, now);
            running.add(this);
        }

        private void work(Runnable work, Runnable done) {
            work.run();
            core.execute(done);
        }

        @Override
        public void send(Member to, ByteBuffer[] parts) {
            ByteBuffer frame = ByteBuffer.allocate(
                    Arrays.stream(parts).mapToInt(ByteBuffer::remaining).sum());
            Arrays.stream(parts).forEach(part -> frame.put(part.duplicate()));
            frame.flip();
            deliveries.add(() -> running.stream()
                    .filter(process -> process.member.nodeId() == to.nodeId())
                    .forEach(process -> process.core.receive(frame.duplicate())));
        }

        @Override
        public void onBug(RuntimeException bug) {
            deliveries.add(() -> {
                throw bug;
            });
        }
    }
}
