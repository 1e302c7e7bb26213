package dev.seaworthy.service;

import java.time.Duration;

/**
 * Limits for clients' requests. Mutations and linearizable reads are counted separately, each up to the same limits.
 *
 * @param timeout how long a request may take, including the time it waits for a leader
 * @param waitingMax how many requests may wait for their outcome
 * @param waitingBytesMax their total size; the memory they use is a few times that
 */
record RequestLimits(Duration timeout, int waitingMax, long waitingBytesMax) {
    /** How many mutations, and as many reads, may wait in one member. */
    static final int WAITING_MAX = 8192;

    /** Waiting requests get a sixteenth of the heap, but enough for one of the maximum size and a few others. */
    static RequestLimits of(Duration timeout, ApiOptions api) {
        long least = api.maxRequestBytes() + 3L * ApiOptions.DEFAULT.maxRequestBytes();
        return new RequestLimits(
                timeout, WAITING_MAX, Math.max(least, Runtime.getRuntime().maxMemory() / 16));
    }
}
