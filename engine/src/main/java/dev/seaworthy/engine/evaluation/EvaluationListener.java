package dev.seaworthy.engine.evaluation;

import java.util.function.Consumer;

/** Gets the calls that an {@link Evaluator} runs, for the log and the metrics. Called on any thread. */
@FunctionalInterface
public interface EvaluationListener {
    /** How a call has ended. */
    enum Ending {
        OK,
        /** With a business error. */
        REJECTED,
        /** Before its rules have run. */
        REFUSED,
        /** Without an effect, for a reason that will pass. */
        POSTPONED,
        /** With a bug, a timeout or a limit. */
        FAILED
    }

    void onFailure(CallFailure failure);

    /** A call has ended as {@link Ending#POSTPONED}. A timer fires again by itself. */
    default void onPostponed(String method, String reason) {}

    /**
     * Returns what is notified when this call ends.
     *
     * @param method empty if the request names none
     */
    default Consumer<Ending> onCall(String method) {
        return ending -> {};
    }
}
