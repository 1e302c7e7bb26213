package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.QueryListener;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The queries of a database. One that waits for longer than an election timeout fails: its caller may have gone, and
 * otherwise retries. Used on the replica's thread.
 */
final class QueryQueue {
    private record Query(long id, byte[] bytes, long arrivedNanos) {}

    private final ExtensionHost host;
    private final DatabaseHandle database;
    private final DurableLimits limits;
    private final JobLane jobs;
    private final ArrayDeque<Query> waiting = new ArrayDeque<>();

    /** Of the queries that wait or run, by id. */
    private final SortedMap<Long, ReadOutcome.Listener> listeners = new TreeMap<>();

    private long lastId;

    QueryQueue(ExtensionHost host, DurablePorts ports, DatabaseHandle database, DurableLimits limits) {
        this.host = host;
        this.database = database;
        this.limits = limits;
        jobs = new JobLane(host, ports, StateWorkers.Lane.QUERY);
    }

    void add(byte[] query, ReadOutcome.Listener listener) {
        listeners.put(++lastId, listener);
        if (listeners.size() > limits.waitingQueriesMax()) {
            fail(lastId, Reason.OVERLOADED);
        } else {
            waiting.add(new Query(lastId, query, host.now()));
        }
    }

    /** Fails the queries that have waited too long, and starts others if the database is available. */
    void advance(boolean available) {
        while (!waiting.isEmpty()
                && host.now() - waiting.peek().arrivedNanos() > host.core().quorumTimeoutNanos()) {
            host.probe(DurableProbe.QUERY_EXPIRED);
            fail(waiting.remove().id(), Reason.OVERLOADED);
        }
        while (available && !waiting.isEmpty() && jobs.size() < limits.runningQueriesMax()) {
            Query query = waiting.remove();
            long appliedIndex = host.replica().appliedIndex();
            if (listeners.get(query.id()) instanceof QueryListener listener) {
                listener.onQueryStarted();
            }
            jobs.attempt(
                    "answering a query",
                    () -> answer(query.bytes(), appliedIndex),
                    answered -> listeners.remove(query.id()).onOutcome(answered),
                    cause -> fail(query.id(), Reason.QUERY_FAILED));
        }
    }

    private ReadOutcome answer(byte[] query, long appliedIndex) throws Exception {
        byte[] answer = Objects.requireNonNull(
                database.get().machine().query(query), "query returned null: return an empty array instead");
        return new ReadOutcome.Answered(Math.max(appliedIndex, database.get().visibleIndex()), answer.clone());
    }

    boolean isRunning() {
        return jobs.isRunning();
    }

    /** Called when no job will complete any more. */
    void failAll() {
        waiting.clear();
        while (!listeners.isEmpty()) {
            fail(listeners.firstKey(), Reason.HALTED);
        }
    }

    private void fail(long id, Reason reason) {
        listeners
                .remove(id)
                .onOutcome(new ReadOutcome.Failed(reason, host.core().leaderId()));
    }
}
