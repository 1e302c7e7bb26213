package dev.seaworthy.service.http;

import io.grpc.Attributes;
import io.grpc.Metadata;

/**
 * Cancels a call from the server's side, and frees the responses that its client has not read. Closing the call would
 * only queue the trailers behind them. Thread-safe.
 */
@FunctionalInterface
public interface CallReset {
    /** The attribute of a call. One within the process has none. */
    Attributes.Key<CallReset> KEY = Attributes.Key.create("call-reset");

    /** @param headers those of the request */
    void reset(Metadata headers);
}
