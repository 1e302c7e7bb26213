package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.sim.server.Connection;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.RemoteCall;
import dev.seaworthy.sim.server.RemoteWatchStream;
import dev.seaworthy.sim.server.ResponseListener;
import java.util.function.Consumer;

/** The connections of one client library to all machines, and its credentials. Not thread safe. */
final class Channel {
    private final Environment world;
    private final int endpoint;
    private final Connection[] connections;
    /** The user who logs in with a password; null if the credentials are fixed. */
    private final String user;

    private Credentials credentials;
    private boolean needsLogin;
    private long lastConnection;

    /** A call that may still be waiting for its login. */
    static final class Attempt {
        private RemoteCall<?> call;

        /** The call itself, once it has been sent. */
        RemoteCall<?> call() {
            return call;
        }

        void cancel() {
            call.cancel();
        }
    }

    /**
     * @param number distinguishes the channels of one endpoint
     * @param user the user who logs in when a member requires it; null to keep {@code credentials}
     */
    Channel(Environment world, int endpoint, int number, String user, Credentials credentials) {
        this.world = world;
        this.endpoint = endpoint;
        this.user = user;
        this.credentials = credentials;
        connections = new Connection[world.scenario().nodes() + 1];
        lastConnection = (long) number << Integer.SIZE;
    }

    /** Whether logging in may help against a rejection. If so, the next call logs in first. */
    boolean renewsToken(Cause cause) {
        boolean helps = user != null && CauseTable.needsLogin(cause);
        needsLogin |= helps;
        return helps;
    }

    /** Sets the credentials of further calls, for a library that logs in by itself. */
    void useCredentials(Credentials next) {
        credentials = next;
    }

    /** Breaks the connection to a node, if there is one. */
    void reset(int node) {
        if (connections[node] != null) {
            connections[node].reset();
        }
    }

    /** Sends a call once. If the login before it fails, the call is rejected with that cause. */
    <R> Attempt send(
            Operation operation,
            int node,
            Request<R> request,
            long timeoutNanos,
            boolean requiresLeader,
            ResponseListener<R> listener) {
        Attempt attempt = new Attempt();
        afterLogin(operation, node, attempt, listener, () -> {
            Request<R> sent = withUniqueValue(operation, request);
            transmit(operation, node, attempt, call(node, sent, timeoutNanos, requiresLeader), listener);
        });
        return attempt;
    }

    /** Opens a watch stream, and passes it to {@code opener} as soon as requests can be sent on it. */
    Attempt watch(
            Operation operation,
            int node,
            boolean requiresLeader,
            StreamListener listener,
            Consumer<RemoteWatchStream> opener) {
        Attempt attempt = new Attempt();
        OpenStream kind = operation.draws.percent(50) ? OpenStream.WATCH : OpenStream.WATCH_REPORTING_TOKEN;
        afterLogin(operation, node, attempt, listener, () -> {
            Call<Void> call = call(node, kind, Call.NO_TIMEOUT, requiresLeader);
            RemoteCall<Void> sent = transmit(operation, node, attempt, call, listener);
            int watcher = operation.client == 0 ? (int) operation.number : 0;
            opener.accept(new RemoteWatchStream(connections[node], sent, watcher, listener::onReply));
        });
        return attempt;
    }

    /** The client's end of a watch stream. */
    interface StreamListener extends ResponseListener<Void> {
        void onReply(WatchReply reply);
    }

    /** The oracle of locks recognizes the entry of each attempt by its value. */
    @SuppressWarnings("unchecked") // the copy has the type of the original
    private static <R> Request<R> withUniqueValue(Operation operation, Request<R> request) {
        return request instanceof LockRequest.Acquire it
                ? (Request<R>) new LockRequest.Acquire(it.name(), it.lease(), operation.uniqueValue())
                : request;
    }

    private <R> Call<R> call(int node, Request<R> request, long timeoutNanos, boolean requiresLeader) {
        if (connections[node] == null || connections[node].isClosed()) {
            connections[node] = new Connection(world, endpoint, node, ++lastConnection);
        }
        long bytes = request instanceof KvRequest.Write write ? KvCodec.encode(write.command()).length : 0;
        return new Call<>(request, credentials, connections[node].id(), bytes, timeoutNanos, requiresLeader);
    }

    private <R> RemoteCall<R> transmit(
            Operation operation, int node, Attempt attempt, Call<R> call, ResponseListener<R> listener) {
        RemoteCall<R> sent = RemoteCall.send(connections[node], operation.nextAttempt(), call, listener);
        attempt.call = sent;
        return sent;
    }

    private void afterLogin(
            Operation operation, int node, Attempt attempt, ResponseListener<?> listener, Runnable send) {
        if (!needsLogin) {
            send.run();
            return;
        }
        Call<Credentials.Token> login = call(node, operation.login(user), operation.timeoutNanos(), false);
        transmit(operation, node, attempt, login, new ResponseListener<>() {
            @Override
            public void onOutcome(Outcome<Credentials.Token> outcome) {
                if (outcome.cause() != null && outcome.cause() != Cause.AUTHENTICATION_DISABLED) {
                    listener.onOutcome(new Outcome.Rejected<>(outcome.cause()));
                    return;
                }
                credentials = outcome instanceof Outcome.Done<Credentials.Token> done ? done.value() : Credentials.NONE;
                needsLogin = false;
                send.run();
            }

            @Override
            public void onConnectionLost(boolean sent) {
                listener.onConnectionLost(false);
            }
        });
    }
}
