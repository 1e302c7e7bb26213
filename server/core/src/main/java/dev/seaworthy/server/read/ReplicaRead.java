package dev.seaworthy.server.read;

import dev.seaworthy.engine.host.QueryListener;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.call.Scope;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.Consumer;

/** One read from the replica, which is retried through changes of the leader until its scope ends. */
public final class ReplicaRead {
    /** The query that only waits until the state includes everything acknowledged before. */
    public static final byte[] BARRIER = {};

    private final ServerContext server;
    private final Scope scope;
    private final byte[] query;
    private final boolean serializable;
    private final Consumer<Outcome<byte[]>> listener;
    private boolean ended;

    /** Waits for the replica to reach the state that has answered; null if nothing does. */
    private ReadOutcome.Listener catchingUp;

    private long catchingUpIndex;

    private ReplicaRead(
            ServerContext server, Scope scope, byte[] query, boolean serializable, Consumer<Outcome<byte[]>> listener) {
        this.server = server;
        this.scope = scope;
        this.query = query;
        this.serializable = serializable;
        this.listener = listener;
    }

    /**
     * Queries the state machine.
     *
     * @param listener called once, while the state is the one that has answered
     */
    public static void query(
            ServerContext server, Scope scope, byte[] query, boolean serializable, Consumer<Outcome<byte[]>> listener) {
        ReplicaRead read = new ReplicaRead(server, scope, query, serializable, listener);
        read.endWithScope();
        read.attempt();
    }

    /** Runs {@code next} when the state includes everything acknowledged before. Ends the call if that fails. */
    public static void barrier(ServerContext server, ActiveCall<?> call, Runnable next) {
        await(server, call, false, next);
    }

    /** Runs {@code next} when the store has its pairs: at once, unless a snapshot is being loaded in their place. */
    public static void awaitPairs(ServerContext server, ActiveCall<?> call, Runnable next) {
        if (server.view().hasPairs()) {
            next.run();
        } else {
            server.observer().onProbe(ServerProbe.CALL_WAITS_FOR_PAIRS);
            await(server, call, true, next);
        }
    }

    /** Runs {@code next} when the replica has applied this entry. Ends the call if that fails. */
    public static void awaitIndex(ServerContext server, ActiveCall<?> call, long index, Runnable next) {
        ReplicaRead read = new ReplicaRead(server, call.scope(), BARRIER, true, continuing(server, call, next));
        read.endWithScope();
        read.completeWhenApplied(new ReadOutcome.Answered(index, BARRIER));
    }

    private static void await(ServerContext server, ActiveCall<?> call, boolean serializable, Runnable next) {
        query(server, call.scope(), BARRIER, serializable, continuing(server, call, next));
    }

    private static Consumer<Outcome<byte[]>> continuing(ServerContext server, ActiveCall<?> call, Runnable next) {
        return outcome -> {
            if (outcome.cause() == null) {
                call.scope().onAbort(call::reject);
                server.guard(call, next);
            } else {
                call.reject(outcome.cause());
            }
        };
    }

    /** A barrier with the member's timeout, for work that has another deadline or none. */
    public static void detachedBarrier(ServerContext server, Consumer<Outcome<byte[]>> listener) {
        server.scopes().runDetached(null, (scope, done) -> query(server, scope, BARRIER, false, done), listener);
    }

    private void endWithScope() {
        scope.onAbort(cause -> complete(new Outcome.Rejected<>(cause)));
    }

    private void attempt() {
        if (ended) {
            return;
        }
        if (serializable && !server.view().hasPairs()) {
            // The replica would keep the request in memory until the snapshot is loaded, also after the call has ended.
            server.timers().scheduleAfter(server.limits().calls().pauseNanos(), this::attempt);
        } else if (serializable) {
            server.replica().readAt(query, 0, new Attempt());
        } else {
            server.replica().read(query, new Attempt());
        }
    }

    /** Only the client's timeout applies to the time that a user's database takes. */
    private final class Attempt implements QueryListener {
        @Override
        public void onQueryStarted() {
            scope.pauseTimeout();
        }

        @Override
        public void onOutcome(ReadOutcome outcome) {
            if (!ended) {
                scope.resumeTimeout();
            }
            ReplicaRead.this.onOutcome(outcome);
        }
    }

    private void onOutcome(ReadOutcome outcome) {
        catchingUp = null;
        if (outcome instanceof ReadOutcome.Answered answered) {
            completeWhenApplied(answered);
            return;
        }
        Outcome<byte[]> failure = new Outcome.Rejected<>(RetryPolicy.causeOf(((ReadOutcome.Failed) outcome).reason()));
        if (!RetryPolicy.retriesAny(failure) || !server.retryLater(scope, this::attempt)) {
            complete(failure);
        }
    }

    /** A database can be ahead of its replica, and so of the roles by which the caller may see the answer. */
    private void completeWhenApplied(ReadOutcome.Answered answered) {
        if (answered.appliedIndex() <= server.replica().appliedIndex()) {
            complete(new Outcome.Done<>(answered.result(), server.view().revision(), answered.appliedIndex()));
        } else if (!ended) {
            catchingUp = outcome -> onOutcome(outcome instanceof ReadOutcome.Answered ? answered : outcome);
            catchingUpIndex = answered.appliedIndex();
            server.replica().readAt(BARRIER, answered.appliedIndex(), catchingUp);
        }
    }

    private void complete(Outcome<byte[]> outcome) {
        if (!ended) {
            ended = true;
            if (catchingUp != null) {
                server.replica().cancelReadAt(catchingUpIndex, catchingUp);
            }
            listener.accept(outcome);
        }
    }
}
