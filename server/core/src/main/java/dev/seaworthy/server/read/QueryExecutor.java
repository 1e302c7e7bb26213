package dev.seaworthy.server.read;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.JobQueue;
import dev.seaworthy.server.port.Workers;
import dev.seaworthy.server.state.ServerContext;

/**
 * Evaluates queries on immutable views of the store. A short query is evaluated at once, any other by a worker, and
 * each is answered only when there is budget for its response.
 */
public final class QueryExecutor {
    private final ServerContext server;
    private final JobQueue jobs;

    /** Creates an idle executor. */
    public QueryExecutor(ServerContext server) {
        this.server = server;
        jobs = new JobQueue(Workers.Kind.QUERY, server.limits().responses().queriesMax(), server.ports());
    }

    /** The queue for work on views and replies that takes too long for the replica's thread. */
    public JobQueue jobs() {
        return jobs;
    }

    /** Answers a client's read. */
    public <R> void read(KvRequest.Read<R> read, ActiveCall<R> call) {
        if (read.serializable()) {
            ReplicaRead.awaitPairs(server, call, () -> evaluate(read, call));
        } else {
            ReplicaRead.barrier(server, call, () -> evaluate(read, call));
        }
    }

    private <R> void evaluate(KvRequest.Read<R> read, ActiveCall<R> call) {
        if (read.query() instanceof KvOperation operation && isShort(operation)) {
            KvRequest.Result<R> result = read.reader().read(server.view(), call.user());
            onResult(read, call, result, server.replica().appliedIndex());
        } else {
            evaluateLater(read, call);
        }
    }

    private <R> void evaluateLater(KvRequest.Read<R> read, ActiveCall<R> call) {
        StoreView state = server.view();
        long index = server.replica().appliedIndex();
        Identity user = call.user();
        jobs.run(
                call,
                () -> read.reader().read(state, user),
                result -> onResult(read, call, result, index),
                cause -> rejectWaiting(call, cause));
    }

    private <R> void onResult(KvRequest.Read<R> read, ActiveCall<R> call, KvRequest.Result<R> result, long index) {
        if (result.reply() instanceof KvReply.Refusal refusal) {
            call.reject(Cause.of(refusal.reason()));
        } else if (call.reservation().tryAcquire(result.bytes())) {
            call.end(new Outcome.Done<>(result.value(), result.reply().revision(), index));
        } else {
            // The result is not kept while it waits. The state that is read then includes everything in this one.
            call.scope().onAbort(cause -> rejectWaiting(call, cause));
            call.reservation()
                    .acquire(
                            result.bytes(),
                            () -> ReplicaRead.awaitPairs(server, call, () -> evaluateLater(read, call)));
        }
    }

    /** Runs {@code next} when there is budget for the response to a write, and time to execute it. */
    public void reserveFor(KvOperation write, ActiveCall<?> call, Runnable next) {
        StoreView state = server.view();
        if (isShort(write)) {
            reserve(responseBytes(state, write), call, next);
        } else {
            jobs.run(
                    call,
                    () -> responseBytes(state, write),
                    bytes -> reserve(bytes, call, next),
                    cause -> rejectWaiting(call, cause));
        }
    }

    /** The result arrives as bytes, from which the response is then built. */
    private static long responseBytes(StoreView state, KvOperation write) {
        return 2 * state.footprint(write);
    }

    private void reserve(long bytes, ActiveCall<?> call, Runnable next) {
        if (bytes <= server.limits().responses().smallBytes()
                || call.reservation().tryAcquire(bytes)) {
            next.run();
            return;
        }
        call.scope().onAbort(cause -> rejectWaiting(call, cause));
        call.reservation().acquire(bytes, () -> {
            if (server.timers().now() < call.scope().lastRetryNanos()) {
                next.run();
            }
        });
    }

    private boolean isShort(KvOperation operation) {
        return server.view().isShort(operation, server.limits().responses().shortPairsMax());
    }

    /** A call whose time ends while it waits for others is one too many. */
    private static void rejectWaiting(ActiveCall<?> call, Cause cause) {
        call.reject(cause == Cause.TIMED_OUT ? Cause.TOO_MANY_REQUESTS : cause);
    }
}
