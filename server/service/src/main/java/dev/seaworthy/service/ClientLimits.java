package dev.seaworthy.service;

/**
 * How many connections and streams a server admits from clients. Start from {@link #DEFAULT}, which follows the heap,
 * and use the {@code with...} methods. Immutable.
 *
 * @param maxConnections the open connections, as far as the process may open enough files; at least 1
 * @param maxWatchStreams the open streams of watches on all connections, each with any number of watches; at least 1.
 *     Further ones fail with {@code UNAVAILABLE}, so that clients try another member. Hosts have no watches
 * @param maxConcurrentStreams the calls that one connection may have open, beyond which they wait in the client. With
 *     0, there is space for all watch streams and for 16,384 other calls
 * @param maxWatchBufferBytes the memory, outside the heap, for events that watchers have not read yet; at least 1. When
 *     it is used up, streams wait, and those whose clients read less than 256 KiB per second are ended
 */
public record ClientLimits(
        int maxConnections, int maxWatchStreams, int maxConcurrentStreams, long maxWatchBufferBytes) {
    /**
     * As many as our clients let be pending. With fewer, the calls of one slow group could make those of all others
     * wait in the client.
     */
    private static final int OTHER_CALLS = 16_384;

    /**
     * A connection for each 128 KiB of the heap, and at least 4,096. A watch stream for each 16 KiB, and at least
     * 16,384. A sixteenth of the heap for unread events, and at least 16 MiB.
     */
    public static final ClientLimits DEFAULT =
            new ClientLimits(perHeap(128 << 10, 4_096), perHeap(16 << 10, 16_384), 0, perHeap(16, 16 << 20));

    /** @throws IllegalArgumentException if a value is out of range; the message names the option */
    public ClientLimits {
        requireAtLeast("max-connections", maxConnections, 1);
        requireAtLeast("max-watch-streams", maxWatchStreams, 1);
        requireAtLeast("max-concurrent-streams", maxConcurrentStreams, 0);
        requireAtLeast("max-watch-buffer-bytes", maxWatchBufferBytes, 1);
    }

    private static int perHeap(long bytesEach, int min) {
        return (int)
                Math.max(min, Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / bytesEach));
    }

    private static void requireAtLeast(String option, long value, int min) {
        BuilderChecks.require(value >= min, option + " must be at least " + min + ", not " + value);
    }

    /** Returns a copy with another {@link #maxConnections}. */
    public ClientLimits withMaxConnections(int connections) {
        return new ClientLimits(connections, maxWatchStreams, maxConcurrentStreams, maxWatchBufferBytes);
    }

    /** Returns a copy with another {@link #maxWatchStreams}. */
    public ClientLimits withMaxWatchStreams(int streams) {
        return new ClientLimits(maxConnections, streams, maxConcurrentStreams, maxWatchBufferBytes);
    }

    /** Returns a copy with another {@link #maxConcurrentStreams}. */
    public ClientLimits withMaxConcurrentStreams(int streams) {
        return new ClientLimits(maxConnections, maxWatchStreams, streams, maxWatchBufferBytes);
    }

    /** Returns a copy with another {@link #maxWatchBufferBytes}. */
    public ClientLimits withMaxWatchBufferBytes(long bytes) {
        return new ClientLimits(maxConnections, maxWatchStreams, maxConcurrentStreams, bytes);
    }

    /** A client that has too many watches must get a refusal, and its other calls must not wait behind them. */
    int callsPerConnection() {
        return maxConcurrentStreams > 0
                ? maxConcurrentStreams
                : (int) Math.min(Integer.MAX_VALUE, (long) maxWatchStreams + OTHER_CALLS);
    }
}
