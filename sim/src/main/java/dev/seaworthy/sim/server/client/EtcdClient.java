package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.scenario.RequestFeature;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.ResponseListener;
import java.util.function.Consumer;

/**
 * A client that follows the rules of etcd's Go client. It takes the members in turn. It retries a write only if there
 * was no connection, and a read or a request about a lease after any transient failure. It logs in again when its token
 * is rejected. Not thread safe.
 */
final class EtcdClient implements ClientLibrary {
    /** The pause before a retry is this part of a progress unit. */
    private static final int BACKOFF_PART = 10;

    private static final int LOGINS_MAX = 3;

    private final Environment world;
    private final Channel channel;
    private final EtcdKeepAlive keepAlive;
    private EtcdWatchStream watches;
    private int lastNode;

    /** @param firstNode the node to ask first, from 0 */
    EtcdClient(Environment world, Channel channel, int firstNode) {
        this.world = world;
        this.channel = channel;
        lastNode = firstNode;
        keepAlive = new EtcdKeepAlive(this);
    }

    @Override
    public Channel channel() {
        return channel;
    }

    int nextNode() {
        lastNode = lastNode % world.scenario().nodes() + 1;
        return lastNode;
    }

    private int nextNode(Operation operation) {
        int node = nextNode();
        for (int skipped = 1; skipped < world.scenario().nodes() && !operation.mayAsk(node); skipped++) {
            node = nextNode();
        }
        return node;
    }

    @Override
    public <R> void call(Operation operation, Request<R> request, Consumer<Outcome<R>> listener) {
        new Unary<>(operation, request, listener).start();
    }

    @Override
    public Session session(Operation operation, long ttlSeconds, byte[] lock, SessionListener listener) {
        EtcdKeepAlive.RenewedLease session = keepAlive.create(operation, listener);
        call(operation, new LeaseRequest.Grant(0, ttlSeconds), granted -> {
            if (!(granted instanceof Outcome.Done<LeaseRequest.Granted> done)) {
                session.close(false);
            } else if (session.begin(done.value()) && lock != null) {
                call(operation, new LockRequest.Acquire(lock, done.value().id(), new byte[0]), session::onLockOutcome);
            }
        });
        return session;
    }

    @Override
    public Runnable watch(Operation operation, Watch watch, WatchListener listener) {
        if (watches == null) {
            watches = new EtcdWatchStream(this, operation);
        }
        return watches.add(watch, listener);
    }

    /** One call with its retries. */
    private final class Unary<R> implements ResponseListener<R> {
        private final Operation operation;
        private final Request<R> request;
        private final Consumer<Outcome<R>> listener;
        private final long deadlineNanos;
        private final boolean repeatable;
        /** Many programs set no deadline, and give up by cancelling. */
        private final boolean sendsTimeout;

        private final boolean requiresLeader;
        /** Null between two attempts. */
        private Channel.Attempt attempt;

        private boolean inDoubt;
        private int logins;
        private long pauseNanos;
        private boolean ended;

        Unary(Operation operation, Request<R> request, Consumer<Outcome<R>> listener) {
            this.operation = operation;
            this.request = request;
            this.listener = listener;
            deadlineNanos = world.now() + operation.timeoutNanos();
            repeatable = ClientLibrary.isRead(request) || request instanceof LeaseRequest;
            pauseNanos = 1 + operation.units(1) / BACKOFF_PART;
            sendsTimeout = operation.draws.percent(70);
            requiresLeader = operation.draws.percent(25);
        }

        void start() {
            operation.after(operation.timeoutNanos(), () -> giveUp(Cause.TIMED_OUT));
            operation.scheduleCancel(() -> giveUp(Cause.CANCELLED));
            send();
        }

        private void send() {
            if (!ended) {
                long timeoutNanos = sendsTimeout ? Math.max(1, deadlineNanos - world.now()) : Call.NO_TIMEOUT;
                attempt = channel.send(operation, nextNode(operation), request, timeoutNanos, requiresLeader, this);
            }
        }

        private void giveUp(Cause cause) {
            if (attempt != null) {
                attempt.cancel();
                inDoubt = true;
            }
            end(new Outcome.Rejected<>(cause));
        }

        @Override
        public void onOutcome(Outcome<R> outcome) {
            attempt = null;
            Cause cause = outcome.cause();
            inDoubt |= outcome instanceof Outcome.Unknown;
            if (outcome instanceof Outcome.Rejected && channel.renewsToken(cause) && ++logins <= LOGINS_MAX) {
                send();
            } else if (cause != null && repeatable && ClientLibrary.isTransient(cause)) {
                retry();
            } else {
                end(outcome);
            }
        }

        @Override
        public void onConnectionLost(boolean sent) {
            attempt = null;
            inDoubt |= sent;
            if (repeatable || !sent) {
                retry();
            } else {
                end(new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN));
            }
        }

        private void retry() {
            operation.after(pauseNanos, this::send);
            if (world.spec().requestFeatures() != null
                    && world.spec().requestFeatures().contains(RequestFeature.BACKOFF)) {
                pauseNanos *= 2;
                operation.withSyncedEndpoints();
            }
        }

        private void end(Outcome<R> outcome) {
            if (!ended) {
                ended = true;
                attempt = null;
                listener.accept(inDoubt && outcome.cause() != null ? new Outcome.Unknown<>(outcome.cause()) : outcome);
            }
        }
    }
}
