package dev.seaworthy.server.watch;

import dev.seaworthy.kv.watch.WatcherRegistry;

/**
 * Every bound and interval of a watch core. All are positive.
 *
 * @param batchBytes the size of a watch's batch of events from which no further revision is added
 * @param fragmentBytes the size from which a batch is split, for watches that ask for fragments
 * @param turnBatchesMax how many batches a stream gets before other streams are served
 * @param buffer how much a watch buffers before it falls back to reading the store's history
 * @param progressIntervalNanos the time between two progress notifications of an idle watch that asks for them
 * @param lingerNanos how long a half-closed stream stays open without a watch. Patroni overlooks that a watch is
 *     cancelled, and opens the next stream as soon as this one ends, so the delay limits its rate of retries
 */
public record WatchLimits(
        long batchBytes,
        long fragmentBytes,
        int turnBatchesMax,
        WatcherRegistry.Buffer buffer,
        long progressIntervalNanos,
        long lingerNanos) {
    /** @throws IllegalArgumentException if a value is not positive */
    public WatchLimits {
        requirePositive("batchBytes", batchBytes);
        requirePositive("fragmentBytes", fragmentBytes);
        requirePositive("turnBatchesMax", turnBatchesMax);
        requirePositive("progressIntervalNanos", progressIntervalNanos);
        requirePositive("lingerNanos", lingerNanos);
    }

    /** Returns the limits of production, with the two values that an operator configures. */
    public static WatchLimits of(long fragmentBytes, long progressIntervalNanos) {
        return new WatchLimits(
                1 << 20, fragmentBytes, 128, WatcherRegistry.Buffer.DEFAULT, progressIntervalNanos, 500_000_000);
    }

    /** The size above which an unfragmented response counts as large: 4 MiB on a node. */
    public long largeResponseBytes() {
        return 4 * batchBytes;
    }

    private static void requirePositive(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be positive, not " + value);
        }
    }
}
