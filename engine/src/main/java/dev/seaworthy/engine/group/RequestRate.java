package dev.seaworthy.engine.group;

/**
 * The average rate of requests in the current window of 10 seconds and the one before. It needs no timer, because the
 * time of each call shows which windows have ended. Not thread safe.
 */
final class RequestRate {
    private static final long WINDOW_NANOS = 10_000_000_000L;
    private static final double NANOS_PER_SECOND = 1e9;

    private long window;
    private int current;
    private int previous;

    void record(long now) {
        advance(now);
        current++;
    }

    double perSecond(long now) {
        advance(now);
        return (previous + current) * NANOS_PER_SECOND / (WINDOW_NANOS + Math.floorMod(now, WINDOW_NANOS));
    }

    private void advance(long now) {
        long next = Math.floorDiv(now, WINDOW_NANOS);
        if (next != window) {
            previous = next == window + 1 ? current : 0;
            current = 0;
            window = next;
        }
    }
}
