package dev.seaworthy.sim.server;

import dev.seaworthy.server.api.Outcome;

/** The client's end of a call. Gets at most one outcome or loss, and nothing after the call is cancelled. */
public interface ResponseListener<R> {
    void onOutcome(Outcome<R> outcome);

    /** @param sent false if the connection was never established, so that the member has not got the call */
    void onConnectionLost(boolean sent);

    /** The member has admitted the stream. */
    default void onOpened() {}

    /** A listener for a call whose outcome does not matter. */
    static <R> ResponseListener<R> ignoring() {
        return new ResponseListener<>() {
            @Override
            public void onOutcome(Outcome<R> outcome) {}

            @Override
            public void onConnectionLost(boolean sent) {}
        };
    }
}
