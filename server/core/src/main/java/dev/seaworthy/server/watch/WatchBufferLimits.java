package dev.seaworthy.server.watch;

import java.util.List;

/**
 * The bounds on the events that all watch streams of a member have sent, and that their clients have not read yet.
 *
 * @param bytesMax the sum for all streams. The last batch outside the reserves may exceed it, and so may the last large
 *     response
 * @param stallNanos for how long a client may leave its events unread while other streams wait for their memory. It
 *     gets that time again for each half of a full batch, so that a client on a slow link completes any response
 * @param reserves in the order in which a batch tries them
 */
public record WatchBufferLimits(long bytesMax, long stallNanos, List<Reserve> reserves) {
    /**
     * A part of the memory that only some batches may use, so that they do not wait for the others. A response above
     * {@link WatchLimits#largeResponseBytes} uses no reserve.
     *
     * @param batchBytesMax the size of the largest batch that may use it; at most {@code bytes}
     * @param readBytesMin how much the batch's client must have read before
     */
    public record Reserve(long bytes, long batchBytesMax, long readBytesMin) {}

    /** @throws IllegalArgumentException if a value is not positive */
    public WatchBufferLimits {
        if (bytesMax < 1 || stallNanos < 1) {
            throw new IllegalArgumentException("need positive limits, got " + bytesMax + " and " + stallNanos);
        }
        reserves = List.copyOf(reserves);
    }

    /**
     * Returns the limits of production, with the value that an operator configures. The buffers of sockets take some
     * mebibytes from a client that never reads, so less than 8 MiB does not show that it reads.
     */
    public static WatchBufferLimits of(long bytesMax) {
        return of(bytesMax, 2_000_000_000L, 2 << 10, 8 << 20);
    }

    /**
     * Reserves an eighth for batches of {@code tinyBytes}, an eighth for those of 32 times that size, and a quarter for
     * clients that have read {@code readBytes}.
     */
    public static WatchBufferLimits of(long bytesMax, long stallNanos, long tinyBytes, long readBytes) {
        long eighth = bytesMax / 8;
        return new WatchBufferLimits(
                bytesMax,
                stallNanos,
                List.of(
                        new Reserve(eighth, Math.min(tinyBytes, eighth / 2), 0),
                        new Reserve(eighth, Math.min(32 * tinyBytes, eighth / 2), 0),
                        new Reserve(2 * eighth, eighth, readBytes)));
    }

    /** The part of {@link #bytesMax} that is not reserved. */
    public long bulkBytesMax() {
        return bytesMax - reserves.stream().mapToLong(Reserve::bytes).sum();
    }
}
