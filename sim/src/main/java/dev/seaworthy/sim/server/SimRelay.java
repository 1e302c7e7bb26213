package dev.seaworthy.sim.server;

import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.port.Relay;
import dev.seaworthy.sim.server.oracle.CallRecord;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries the writes of one process to the client port of its leader. Not thread safe. */
final class SimRelay implements Relay {
    private static final CallRecord.Origin ORIGIN = new CallRecord.Origin(0, 0, 1);

    private final Environment world;
    private final SimServer server;
    private final TreeMap<Long, Connection> connections = new TreeMap<>();
    private long lastConnection;

    SimRelay(Environment world, SimServer server, int incarnation) {
        this.world = world;
        this.server = server;
        lastConnection = (long) incarnation << Integer.SIZE;
    }

    @Override
    public <R> void send(
            long leaderId,
            Request<R> request,
            Credentials.Token token,
            long timeoutNanos,
            Consumer<Outcome<R>> listener) {
        Connection connection = connections.get(leaderId);
        if (connection == null || connection.isClosed()) {
            connection = new Connection(world, server.node, (int) leaderId, ++lastConnection);
            connections.put(leaderId, connection);
            server.attach(connection);
        }
        connection.blockedUntilNanos().ifPresent(server.oracle::relayedOnBlockedConnection);
        Credentials credentials = token == null ? Credentials.NONE : token;
        Call<R> call = new Call<>(request, credentials, connection.id(), 0, timeoutNanos, false, true);
        Response<R> response = new Response<>(listener);
        RemoteCall<R> sent = RemoteCall.send(connection, ORIGIN, call, response);
        server.schedule(world.now() + timeoutNanos, () -> {
            if (!sent.isEndedAtClient()) {
                sent.cancel();
                response.onConnectionLost(true);
            }
        });
    }

    private final class Response<R> implements ResponseListener<R> {
        private final long sentNanos = world.now();
        private final Consumer<Outcome<R>> listener;

        Response(Consumer<Outcome<R>> listener) {
            this.listener = listener;
        }

        @Override
        public void onOutcome(Outcome<R> outcome) {
            // etcd's responses have no log index.
            Outcome<R> relayed = outcome instanceof Outcome.Done<R> done
                    ? new Outcome.Done<>(done.value(), done.revision(), 0)
                    : outcome;
            server.input(() -> server.core().execute(() -> {
                server.oracle.relayEnded(sentNanos);
                listener.accept(relayed);
            }));
        }

        @Override
        public void onConnectionLost(boolean sent) {
            onOutcome(sent ? new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN) : new Outcome.Rejected<>(Cause.NO_LEADER));
        }
    }
}
