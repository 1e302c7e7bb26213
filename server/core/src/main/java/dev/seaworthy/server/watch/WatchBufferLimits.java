package dev.seaworthy.server.watch;

/**
 * The bounds on the events that all watch streams of a member have sent, and that their clients have not read yet.
 *
 * @param bytesMax from this sum on, no stream sends events. From half of it on, batches are small, and large responses
 *     wait
 * @param stallNanos for how long a client may leave its events unread while other streams wait for their memory. It
 *     gets that time again for each half of a full batch, so that a client on a slow link completes any response
 */
public record WatchBufferLimits(long bytesMax, long stallNanos) {
    /** @throws IllegalArgumentException if a value is not positive */
    public WatchBufferLimits {
        if (bytesMax < 1 || stallNanos < 1) {
            throw new IllegalArgumentException("need positive limits, got " + bytesMax + " and " + stallNanos);
        }
    }

    /** Returns the limits of production, with the value that an operator configures. */
    public static WatchBufferLimits of(long bytesMax) {
        return new WatchBufferLimits(bytesMax, 2_000_000_000L);
    }

    /** The half of {@link #bytesMax} that full batches and large responses may use; at least 1. */
    public long bulkBytesMax() {
        return bytesMax - bytesMax / 2;
    }
}
