package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.QueryListener;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The queries that workers answer: those of a database, and those of an {@link Evaluator}, which can time out. One that
 * waits for longer than an election timeout fails: its caller may have gone, and otherwise retries. Used on the
 * replica's thread.
 */
public final class QueryQueue {
    /** The state machine that answers. */
    public interface Source {
        /** Null if it has none. */
        Evaluator evaluator();

        /** Whether the cluster has switched to outcomes. */
        boolean hasOutcomes();

        /** Whether every replica still runs every command. Queries then have no timeout, as in release 0.5.0. */
        default boolean hasCommands() {
            return !hasOutcomes() && evaluator().hasCommands();
        }

        /** Answers a query if there is no evaluator. Called by a worker. */
        default byte[] answer(byte[] query) throws Exception {
            throw new UnsupportedOperationException("the evaluator answers all queries");
        }

        /** No query that has ended has seen a command after this index, or 0 if it sees the replica's state. */
        default long visibleIndex() throws Exception {
            return 0;
        }

        /**
         * The state could not be read, or a query without an evaluator has thrown.
         *
         * @return whether the fault is this replica's own, so that another one may answer
         */
        default boolean onFailure(Throwable cause) {
            return false;
        }

        /** A query has waited for too long. */
        default void onExpired() {}
    }

    private record Waiting(long id, byte[] bytes, long arrivedNanos) {}

    private final ExtensionHost host;
    private final Source source;
    private final EvaluationPorts ports;
    private final int waitingMax;
    private final int runningMax;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private final SortedMap<Long, Running> running = new TreeMap<>();

    /** Of the queries that wait or run, by id. */
    private final SortedMap<Long, ReadOutcome.Listener> listeners = new TreeMap<>();

    private long lastId;
    private long nextCheckNanos = Long.MAX_VALUE;

    /**
     * @param waitingMax how many queries may wait or run
     * @param runningMax how many are handed to the workers at a time
     */
    public QueryQueue(ExtensionHost host, Source source, EvaluationPorts ports, int waitingMax, int runningMax) {
        this.host = host;
        this.source = source;
        this.ports = ports;
        this.waitingMax = waitingMax;
        this.runningMax = runningMax;
    }

    /** Queues a query. The listener is called once. */
    public void add(byte[] query, ReadOutcome.Listener listener) {
        listeners.put(++lastId, listener);
        if (listeners.size() > waitingMax) {
            fail(lastId, Reason.OVERLOADED);
        } else {
            waiting.add(new Waiting(lastId, query, host.now()));
        }
    }

    /** Ends the queries that have waited or run for too long, and starts others if the state is available. */
    public void advance(boolean available) {
        if (host.now() >= nextCheckNanos) {
            nextCheckNanos = Long.MAX_VALUE;
            List.copyOf(running.values()).forEach(Running::check);
        }
        while (!waiting.isEmpty()
                && host.now() - waiting.peek().arrivedNanos() > host.core().quorumTimeoutNanos()) {
            source.onExpired();
            fail(waiting.remove().id(), Reason.OVERLOADED);
        }
        while (available && !waiting.isEmpty() && running.size() < runningMax) {
            new Running(waiting.remove()).start();
        }
    }

    /** When {@link #advance} is due; {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineNanos() {
        return running.isEmpty() ? Long.MAX_VALUE : nextCheckNanos;
    }

    /** Whether a query that has not timed out is with the workers. */
    public boolean isRunning() {
        return !running.isEmpty();
    }

    /** Called when no job will complete any more. */
    public void failAll() {
        waiting.clear();
        running.values().stream().filter(it -> it.task != null).forEach(it -> it.task.cancel());
        running.clear();
        while (!listeners.isEmpty()) {
            fail(listeners.firstKey(), Reason.HALTED);
        }
    }

    private void fail(long id, Reason reason) {
        listeners
                .remove(id)
                .onOutcome(new ReadOutcome.Failed(reason, host.core().leaderId()));
    }

    private final class Running {
        private final Waiting query;
        private final long appliedIndex = host.replica().appliedIndex();

        /** Null without an evaluator. */
        private final Evaluator.Query task;
        /** Null if it has no timeout. */
        private final CallWatchdog watchdog;

        private volatile boolean begun;

        // Written by the worker.
        private ReadOutcome answered;
        private Throwable failure;

        Running(Waiting query) {
            this.query = query;
            Evaluator evaluator = source.evaluator();
            task = evaluator == null ? null : evaluator.prepare(query.bytes(), ports.listener());
            watchdog =
                    evaluator == null || source.hasCommands() ? null : new CallWatchdog(host, evaluator.timeoutNanos());
        }

        void start() {
            running.put(query.id(), this);
            if (listeners.get(query.id()) instanceof QueryListener listener) {
                listener.onQueryStarted();
            }
            scheduleCheck();
            ports.workers().submit(this::work, () -> host.execute(this::finish));
        }

        private void work() {
            begun = true;
            try {
                byte[] answer = task == null ? source.answer(query.bytes()) : task.answer();
                answered = new ReadOutcome.Answered(Math.max(appliedIndex, source.visibleIndex()), answer);
            } catch (Exception | Error e) {
                failure = e;
            }
        }

        private void finish() {
            if (running.remove(query.id()) == null) {
                return;
            } else if (failure == null) {
                listeners.remove(query.id()).onOutcome(answered);
            } else {
                fail(query.id(), source.onFailure(failure) ? Reason.READ_TIMED_OUT : Reason.QUERY_FAILED);
            }
        }

        private void scheduleCheck() {
            if (watchdog != null) {
                nextCheckNanos = Math.min(nextCheckNanos, watchdog.nextDeadlineNanos());
            }
        }

        void check() {
            if (watchdog != null && watchdog.sample(host.now(), begun ? 0 : CallWatchdog.NO_CALL, task.progress())) {
                host.probe(EvaluationProbe.CALL_TIMED_OUT);
                running.remove(query.id());
                listeners.remove(query.id()).onOutcome(new ReadOutcome.Answered(appliedIndex, task.timeOut()));
            } else {
                scheduleCheck();
            }
        }
    }
}
