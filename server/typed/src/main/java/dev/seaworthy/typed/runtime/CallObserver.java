package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.CallFailure;

/** Gets the calls that a replica has run, for tests. An exception halts the replica. */
public interface CallObserver {
    /** Observes nothing. */
    CallObserver NONE = (execution, result) -> {};

    /** The rules have returned, thrown a declared exception, or exceeded a limit. */
    void onAnswered(Execution execution, Execution.Result result);

    /** An applied outcome has begun or ended the filling of an index. */
    default void onIndexChanged(String name, boolean isReady) {
        System.getLogger(CallObserver.class.getName())
                .log(System.Logger.Level.INFO, "the index " + name + (isReady ? " is ready" : " is being filled"));
    }

    /**
     * A call has failed, or a timer was rejected.
     *
     * @param isAnswered whether {@link #onAnswered} follows
     */
    default void onFailed(Invocation call, CallFailure failure, boolean isAnswered) {}
}
