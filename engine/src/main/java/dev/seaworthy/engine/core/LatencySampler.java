package dev.seaworthy.engine.core;

/** Measures how long numbered operations take that complete in order. It follows one operation at a time. */
final class LatencySampler {
    /** The number of the operation being followed; 0 if there is none. */
    private long sample;

    private long startedNanos;
    private long lastNanos;
    private long previousNanos;

    void onStarted(long number, long nowNanos) {
        if (sample == 0) {
            sample = number;
            startedNanos = nowNanos;
        }
    }

    /** Every operation up to {@code number} (inclusive) is complete. */
    void onCompleted(long number, long nowNanos) {
        if (sample != 0 && sample <= number) {
            sample = 0;
            previousNanos = lastNanos;
            lastNanos = nowNanos - startedNanos;
        }
    }

    /** The duration of the last completed sample; 0 before the first one. */
    long lastNanos() {
        return lastNanos;
    }

    /** The shorter of the last two samples, which a single stall does not raise; 0 before the second one. */
    long lastingNanos() {
        return Math.min(lastNanos, previousNanos);
    }

    /** Abandons the current sample. See {@link ClocklessCore#encode}. */
    void abandon() {
        sample = 0;
    }

    void encode(StateWriter out) {
        out.writeLong(sample).writeLong(startedNanos).writeLong(lastNanos).writeLong(previousNanos);
    }

    void decode(StateReader in) {
        sample = in.readLong();
        startedNanos = in.readLong();
        lastNanos = in.readLong();
        previousNanos = in.readLong();
    }
}
