package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.session.StateDigest;
import java.util.List;
import java.util.Optional;

/**
 * Computes what calls do, without changing the state. Called on the replica's thread, and must not block; the work is
 * done by the {@link Task}s that it returns.
 */
public interface Evaluator {
    /** The id of a timer that is never scheduled, and fires when the evaluator {@link #awaitsCall}. */
    String UPGRADE_TIMER = "$upgraded";

    /** The evaluator of a state machine; null if it has none. */
    static Evaluator of(Object machine) {
        return machine instanceof EvaluatingHandler handler ? handler.evaluator() : null;
    }

    /** Whether any command has reached the state. */
    boolean hasCommands();

    /** The last outcome with which this process has stored a schema; 0 if there is none. */
    long schemaIndex();

    /** Whether work of this cluster version begins with the next call, so that it should not wait for a client. */
    default boolean awaitsCall(int version) {
        return false;
    }

    /** The last outcome that has changed an outbox in this process; 0 if there is none. */
    default long outboxIndex() {
        return 0;
    }

    /** Whether an operator has suspended the timers in the applied state. Thread-safe. */
    default boolean isSuspended() {
        return false;
    }

    /** Those of the applied state. Thread-safe. */
    default StateStatistics statistics() {
        return StateStatistics.NONE;
    }

    /** What the rows of the applied state take of the heap. */
    default HeapUsage heapUsage() {
        return HeapUsage.NONE;
    }

    /** The limit of the {@link StateBudget} for its calls; 0 for the default. Thread-safe. */
    default long stateBytesMax() {
        return 0;
    }

    /** Called after every run: whether all outcomes that are applied from now on are this process's own. */
    default void onLeadership(boolean leads) {}

    /** A query that the replica should answer for itself when it has time; null if there is none. */
    default byte[] backgroundQuery() {
        return null;
    }

    /**
     * What a sender gets of an answer as a session stores it; empty if that is another sender's. The new answer to a
     * sender that is not restricted needs no such call.
     */
    default Optional<byte[]> answerFor(Principal sender, byte[] stored) {
        return Optional.of(stored);
    }

    /** For how long a call may run without {@linkplain Task#progress progress}. */
    long timeoutNanos();

    /** Prepares to evaluate calls on the applied state. */
    Batch begin(Basis basis, EvaluationListener listener);

    /** Prepares to answer a query, which is an encoded {@link AuthenticatedRequest}, from the applied state. */
    Query prepare(byte[] query, EvaluationListener listener);

    /**
     * What the calls of a batch know of their leader.
     *
     * @param version the cluster's version of the application
     * @param epochMillis the wall clock
     */
    record Basis(int version, long term, long epochMillis, Headroom headroom) {
        /** For a state that may grow without a limit. */
        public Basis(int version, long term, long epochMillis) {
            this(version, term, epochMillis, Headroom.UNLIMITED);
        }
    }

    /**
     * A command or a timer.
     *
     * @param request an encoded {@link AuthenticatedRequest}; null for a timer
     * @param timerId null for a command
     * @param seed of its random values, which must not be revealed
     * @param timedOut whether an earlier batch has given it up, so that it must fail without running
     */
    record Call(byte[] request, String timerId, StateDigest seed, boolean timedOut) {}

    /** An outcome in the leader's log, which the applied state may lack. */
    record Pending(long index, byte[] outcome) {}

    /** Work for one worker. The methods of this interface are called on the replica's thread meanwhile. */
    interface Task {
        /** Changes whenever the current call does a part of some finite work, such as a scan. */
        long progress();

        /** Asks the worker to stop, because its result is no longer wanted. */
        void cancel();

        /**
         * Reports the current call as failed, and cancels the task.
         *
         * @return the answer if the call is a query
         */
        byte[] timeOut();
    }

    /** Consecutive calls, each of which sees the outcomes before it. An exception halts the replica. */
    interface Batch extends Task {
        /** Reads the applied state, and adds those of these outcomes that it lacks. Called first. */
        void open(List<Pending> pending);

        /** Returns the outcome of a call, also of a failed one; null for a timer that is changed or suspended. */
        byte[] evaluate(Call call);

        /** Whether it has postponed a call while the cluster's version is below that of its code. Thread-safe. */
        default boolean awaitsUpgrade() {
            return false;
        }

        /** Releases the state. Called last, also after an exception. */
        void close();
    }

    /** One query. */
    interface Query extends Task {
        /** Returns the answer, also that of a failed call. Throws if the state cannot be read. */
        byte[] answer();
    }
}
