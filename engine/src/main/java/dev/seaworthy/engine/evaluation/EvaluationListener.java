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
        /** With a bug, a timeout or a limit. */
        FAILED
    }

    void onFailure(CallFailure failure);

    /**
     * Returns what is notified when this call ends.
     *
     * @param method empty if the request names none
     */
    default Consumer<Ending> onCall(String method) {
        return ending -> {};
    }
}
