package dev.seaworthy.sim.client;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.sim.application.HandlerCall;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;

/**
 * Defines the correct answers of the state machine under test. It receives the committed log and every answer that a
 * client gets, in the order in which they occur, and reports wrong answers. For one run; not thread safe.
 */
public interface Specification {
    /** The property that every answer is the one that the specification gives at its position in the log. */
    String AS_SPECIFIED = "AsSpecified";

    /** The model by which the clients' history is judged as a whole. */
    Model<?> model();

    /**
     * The history in the form in which the model judges it.
     *
     * @param indexOf for each operation, by its index in the history, the index of the log at which it took effect; for
     *     a read, the last one applied before it; {@link Long#MAX_VALUE} if that is unknown
     */
    default History placed(History history, IntToLongFunction indexOf) {
        return history;
    }

    /** The command at this index is about to be {@linkplain #executed executed}, at this cluster time. */
    default void timed(long index, long timeNanos) {
        // Most answers do not depend on the time.
    }

    /** A client begins an operation that belongs to the history. */
    void invoked(ClientOperation operation);

    /**
     * The command of an entry was executed for the first time on any replica. Indexes ascend.
     *
     * @param client the client that sent the command, from 1
     * @param number the number of the client's operation
     * @param command the input of the state machine
     * @param result the answer of the state machine
     */
    void executed(long index, int client, long number, byte[] command, byte[] result);

    /** A call of the application did this. Follows {@link #executed}, if the call is an operation. */
    default void called(HandlerCall call) {
        // Most specifications know only answers.
    }

    /** A client got an answer to a command that was executed at this index; 0 if no execution is known. */
    void answered(ClientOperation operation, long index, Object answer);

    /** A client got an answer to a read from a state that had applied the log up to {@code appliedIndex}. */
    void read(ClientOperation operation, long appliedIndex, Object answer);

    /**
     * Judges a state that no client can reach, by the queries of the run. An answer is null if the query has failed.
     */
    default void repeatQueries(long index, UnaryOperator<byte[]> state) {}
}
