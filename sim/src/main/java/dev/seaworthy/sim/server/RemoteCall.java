package dev.seaworthy.sim.server;

import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallHandle;
import dev.seaworthy.server.api.CallListener;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import dev.seaworthy.sim.server.oracle.CallRecord;
import dev.seaworthy.sim.server.oracle.CallRecord.Origin;
import java.util.function.Supplier;

/** One call on a connection, with both of its ends. Not thread safe. */
public final class RemoteCall<R> {
    /** The assumed size of a message without its payload. */
    static final int HEADER_BYTES = 60;

    private static final int SLOW_READ_UNITS = 2;

    private final Connection connection;
    private final Environment world;
    private final Origin origin;
    private final Call<R> call;
    private final ResponseListener<R> listener;
    /** The stream that carries the call; null for none. */
    private final RemoteCall<?> stream;

    private boolean endedAtClient;

    /** Null until the call has arrived. */
    private SimServer server;

    private CallRecord<R> record;
    private CallHandle handle;
    private Credentials.Verified caller;
    private boolean endedAtServer;
    private RemoteWatchStream watches;

    private RemoteCall(
            Connection connection, Origin origin, Call<R> call, ResponseListener<R> listener, RemoteCall<?> stream) {
        this.connection = connection;
        this.origin = origin;
        this.call = call;
        this.listener = listener;
        this.stream = stream;
        world = connection.world;
    }

    /** Sends a call on a connection that is not closed. */
    public static <R> RemoteCall<R> send(
            Connection connection, Origin origin, Call<R> call, ResponseListener<R> listener) {
        return new RemoteCall<>(connection, origin, call, listener, null).start();
    }

    /** Sends a request as a message of this stream, which has been opened. */
    public <T> RemoteCall<T> sendOnStream(Origin from, Request<T> request, ResponseListener<T> response) {
        return new RemoteCall<>(connection, from, Call.of(request, caller, connection.id()), response, this).start();
    }

    private RemoteCall<R> start() {
        connection.register(this);
        long arrives = connection.sendToServer(HEADER_BYTES + call.bytes(), this::arrive);
        emit(() -> new ClientEvent.RequestSent(
                origin.client(), origin.operation(), origin.attempt(), connection.node, arrives));
        return this;
    }

    /** Cancels the call, unless it has ended. */
    public void cancel() {
        if (!endedAtClient) {
            endedAtClient = true;
            sendClose();
        }
    }

    private void sendClose() {
        connection.sendToServer(HEADER_BYTES, at -> at.input(this::closeAtServer));
    }

    void onConnectionLost(boolean sent) {
        if (!endedAtClient) {
            endedAtClient = true;
            listener.onConnectionLost(sent);
        }
    }

    private void arrive(SimServer at) {
        if (stream != null && stream.endedAtServer) {
            return;
        }
        server = at;
        emit(() -> new ClientEvent.RequestReceived(
                origin.client(),
                origin.operation(),
                origin.attempt(),
                at.node,
                call.request() instanceof KvRequest.Read<?> read && !read.serializable()));
        record = new CallRecord<>(world, origin, at.node, call, stream == null ? null : stream.record);
        at.oracle.arrived(record);
        at.input(() -> handle = at.core().submit(call, new ServerEnd()));
        if (call.request() instanceof MaintenanceRequest.MoveLeader && !endedAtServer) {
            world.service().disturb(at.node);
        }
        world.onRequest(at.node, call.request());
    }

    /** The client has cancelled the call, has read its response, or is gone. */
    void closeAtServer() {
        if (handle != null) {
            record.cancel();
            server.core().close(handle);
            handle = null;
        }
        endAtServer(true);
        if (endedAtClient) {
            connection.unregister(this);
        }
    }

    private void endAtServer(boolean cancelled) {
        if (watches != null) {
            watches.endAtServer(cancelled);
        }
        endedAtServer = true;
    }

    /** Sends the outcome, which also ends a stream. */
    void respond(Outcome<R> outcome, boolean reserved) {
        long bytes = outcome instanceof Outcome.Done<R> done && done.value() instanceof KvReply it ? it.footprint() : 0;
        long arrives = connection.sendToClient(HEADER_BYTES + bytes / 4, () -> receive(outcome, reserved));
        emit(() -> new ClientEvent.AnswerSent(
                origin.client(),
                origin.operation(),
                origin.attempt(),
                connection.node,
                outcome.cause() == null,
                CallFormatter.of(outcome),
                arrives));
    }

    private void receive(Outcome<R> outcome, boolean reserved) {
        if (endedAtClient) {
            return;
        }
        endedAtClient = true;
        if (!reserved) {
            connection.unregister(this);
        } else if (connection.draws.chance(world.spec().slowReaderPpm())) {
            world.schedule(world.now() + slowReadNanos(), 0, this::sendClose);
        } else {
            sendClose();
        }
        emit(() -> new ClientEvent.AnswerReceived(
                origin.client(), origin.operation(), origin.attempt(), connection.node, CallFormatter.of(outcome)));
        listener.onOutcome(outcome);
    }

    long slowReadNanos() {
        return connection.draws.between(1, SLOW_READ_UNITS * world.scenario().progressUnitNanos());
    }

    void carry(RemoteWatchStream watchStream) {
        watches = watchStream;
    }

    boolean isEndedAtClient() {
        return endedAtClient;
    }

    private void emit(Supplier<RunEvent> event) {
        if (origin.client() != 0) {
            world.emit(event);
        }
    }

    private final class ServerEnd implements CallListener<R> {
        @Override
        public void onOutcome(Outcome<R> outcome, boolean reserved) {
            world.emit(() -> new MachineEvent.ApplicationStep(
                    server.node,
                    "ends " + record.describe() + ": " + CallFormatter.of(outcome)
                            + Stacks.inProduction(CallFormatter.CLASSES_MAX)));
            server.oracle.ended(record, outcome, reserved);
            server.checkBackup(outcome);
            if (!reserved) {
                handle = null;
            }
            if (!endedAtServer) {
                endAtServer(false);
                respond(outcome, reserved);
            }
        }

        @Override
        public void onStreamOpened(Credentials.Verified verified) {
            caller = verified;
            server.oracle.opened(record, verified);
            if (endedAtServer) {
                return;
            }
            if (watches != null) {
                watches.openAtServer(server, verified);
            }
            connection.sendToClient(HEADER_BYTES, () -> {
                if (!endedAtClient) {
                    listener.onOpened();
                }
            });
        }
    }
}
