package dev.seaworthy.server.api;

/**
 * A client's request, with what the transport knows about it.
 *
 * @param connection identifies the client's connection, whose responses share a budget
 * @param bytes the size of the client's message, which is kept in memory until the call ends
 * @param timeoutNanos how long the client waits; {@link #NO_TIMEOUT} if it has set no timeout
 * @param requiresLeader whether the call is to end when this member knows no leader
 * @param <R> the value of a successful outcome
 */
public record Call<R>(
        Request<R> request,
        Credentials credentials,
        long connection,
        long bytes,
        long timeoutNanos,
        boolean requiresLeader) {
    /** The timeout of a client that waits indefinitely. */
    public static final long NO_TIMEOUT = Long.MAX_VALUE;

    /** This call with another timeout. */
    public Call<R> withTimeout(long nanos) {
        return new Call<>(request, credentials, connection, bytes, nanos, requiresLeader);
    }

    /** A small call without timeout, such as a message on an open stream. */
    public static <R> Call<R> of(Request<R> request, Credentials credentials, long connection) {
        return new Call<>(request, credentials, connection, 0, NO_TIMEOUT, false);
    }
}
