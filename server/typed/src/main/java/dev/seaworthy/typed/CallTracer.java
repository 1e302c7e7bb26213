package dev.seaworthy.typed;

import java.util.Map;

/**
 * The hook through which a tracing or metrics library sees the calls of a service, and passes its headers from the
 * client to the server. Give it to {@link ServiceClient#withTracer} and {@link Service#withTracer}.
 *
 * <p>It must be thread-safe, and should not block. An exception that it throws is logged, and does not affect the call.
 */
@FunctionalInterface
public interface CallTracer {
    /** Where a call is seen. */
    enum Side {
        /** Around the whole call with its retries. It begins on the caller's thread, and ends on any. */
        CLIENT,

        /**
         * Around one run of the rules, for a command, query or timer. It begins and ends on their thread, before the
         * outcome is committed. After a failover, the rules may run again for the same call.
         */
        SERVER
    }

    /** One call that has begun. */
    @FunctionalInterface
    interface Span {
        /** @param failure a business error or any other; null if the call has succeeded */
        void end(Throwable failure);
    }

    /**
     * A call begins.
     *
     * @param method its name in the interface
     * @param headers at the client an empty map, to which this may add; at the server those entries, unmodifiable. Any
     *     client can set them. They are not stored, and a timer has none
     */
    Span begin(Side side, String method, Map<String, String> headers);
}
