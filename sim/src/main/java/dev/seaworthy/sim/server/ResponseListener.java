package dev.seaworthy.sim.server;

import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;

/** The client's end of a call. Gets at most one outcome or loss, and nothing after the call is cancelled. */
public interface ResponseListener<R> {
    void onOutcome(Outcome<R> outcome);

    /**
     * By default, the outcome counts as unknown.
     *
     * @param sent false if the connection was never established, so that the member has not got the call
     */
    default void onConnectionLost(boolean sent) {
        onOutcome(new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN));
    }

    /** The member has admitted the stream. */
    default void onOpened() {}

    /** A listener for a call whose outcome does not matter. */
    static <R> ResponseListener<R> ignoring() {
        return outcome -> {};
    }
}
