package dev.seaworthy.sim.server;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.network.SimNetwork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A connection to a member's client port. Like TCP, it delivers messages once and in order, and sends a lost one again.
 * It breaks if that fails for too long, if a fault resets it, or if a process at either end is gone. Each end notices
 * that at its own time. Not thread safe.
 */
public final class Connection {
    /** The pause before a retransmission is this part of a progress unit. */
    private static final int RETRANSMIT_PART = 8;

    private static final int RETRANSMISSIONS_MAX = 12;
    private static final int NOTICED_LATE_PERCENT = 25;
    private static final int NOTICED_UNITS_MAX = 3;

    final Environment world;
    final int node;
    private final long id;
    final DrawSequence draws;
    private final Pipe toServer;
    private final Pipe toClient;
    /** The calls that either end still knows. */
    private final List<RemoteCall<?>> calls = new ArrayList<>();

    /** Null until the connection is established. */
    private SimServer server;

    private boolean broken;
    private boolean closed;

    /**
     * Connects a network endpoint to a node.
     *
     * @param number distinguishes the connections of one endpoint
     */
    public Connection(Environment world, int endpoint, int node, long number) {
        this.world = world;
        this.node = node;
        id = number * 1024 + endpoint;
        draws = new DrawSequence(world.draws(), RandomStream.CONNECTION, id, node);
        toServer = new Pipe(endpoint, node, node);
        toClient = new Pipe(node, endpoint, 0);
    }

    /** Whether the client has noticed that the connection is broken. */
    public boolean isClosed() {
        return closed;
    }

    public long id() {
        return id;
    }

    void register(RemoteCall<?> call) {
        calls.add(call);
    }

    void unregister(RemoteCall<?> call) {
        calls.remove(call);
    }

    /** Sends a message to the server. Returns when it arrives; -1 if that is not known yet. */
    long sendToServer(long bytes, Consumer<SimServer> message) {
        return toServer.send(bytes, () -> {
            if (server == null && world.server(node) != null) {
                server = world.server(node);
                server.attach(this);
            }
            if (server == null) {
                reset();
            } else {
                message.accept(server);
            }
        });
    }

    /** Sends a message to the client. Returns when it arrives; -1 if that is not known yet. */
    long sendToClient(long bytes, Runnable message) {
        return toClient.send(bytes, message);
    }

    /** Breaks the connection. Messages under way are lost. */
    public void reset() {
        if (broken) {
            return;
        }
        broken = true;
        world.schedule(noticedNanos(), 0, () -> {
            closed = true;
            List.copyOf(calls).forEach(call -> call.onConnectionLost(server != null));
        });
        if (server != null) {
            server.detach(this);
            server.schedule(
                    noticedNanos(), () -> server.input(() -> List.copyOf(calls).forEach(RemoteCall::closeAtServer)));
        }
    }

    private long noticedNanos() {
        long unitNanos = world.scenario().progressUnitNanos();
        boolean late = server != null && draws.percent(NOTICED_LATE_PERCENT);
        return world.now() + draws.between(1, late ? NOTICED_UNITS_MAX * unitNanos : 1 + unitNanos / 100);
    }

    private record Message(int bytes, Runnable delivery) {}

    /** One direction of the connection. */
    private final class Pipe {
        private final int from;
        private final int to;
        private final int machine;
        private final int link;
        private final ArrayDeque<Message> unsent = new ArrayDeque<>();
        private long lastArrivalNanos;
        private int retransmissions;

        Pipe(int from, int to, int machine) {
            this.from = from;
            this.to = to;
            this.machine = machine;
            link = world.network().connection(from, to);
        }

        long send(long bytes, Runnable delivery) {
            unsent.add(new Message((int) bytes, delivery));
            if (unsent.size() == 1) {
                transmit();
            }
            return unsent.isEmpty() ? lastArrivalNanos : -1;
        }

        private void transmit() {
            SimNetwork network = world.network();
            while (!broken && !unsent.isEmpty()) {
                if (network.route(world.now(), from, to, id, unsent.peek().bytes()) == 0) {
                    retransmitLater();
                    return;
                }
                Message message = unsent.remove();
                retransmissions = 0;
                lastArrivalNanos = Math.max(lastArrivalNanos, network.deliveryNanos(0));
                world.schedule(lastArrivalNanos, machine, () -> deliver(message));
            }
        }

        private void retransmitLater() {
            if (++retransmissions > RETRANSMISSIONS_MAX) {
                reset();
            } else {
                long pauseNanos = 1 + world.scenario().progressUnitNanos() / RETRANSMIT_PART;
                world.schedule(world.now() + pauseNanos, 0, this::transmit);
            }
        }

        private void deliver(Message message) {
            if (world.network().connection(from, to) != link) {

                reset();
            } else if (!broken) {
                message.delivery().run();
            }
        }
    }
}
