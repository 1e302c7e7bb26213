package dev.seaworthy.sim.kernel;

/**
 * A clock with an initial offset and a constant rate that differs slightly from that of true time: {@code local =
 * offset + true · (1 + drift / 10⁶)}, rounded down to nanoseconds. Integer arithmetic keeps it exact; it never runs
 * backwards. A step yields a new clock. Immutable.
 */
public final class LocalClock {
    /** The wall clock when a run starts: five seconds before the year 2030, so that runs cross the end of a day. */
    public static final long START_EPOCH_MILLIS = 1_893_455_995_000L;

    private static final long MILLION = 1_000_000;

    private final long offsetNanos;
    private final long rate;

    /**
     * Creates a clock.
     *
     * @param offsetNanos the reading at true time 0
     * @param driftPpm how much faster (negative: slower) than true time the clock runs, in parts per million
     * @throws IllegalArgumentException unless {@code -10^6 < driftPpm < 10^6}: a clock neither stands still nor runs
     *     backwards
     */
    public LocalClock(long offsetNanos, int driftPpm) {
        if (driftPpm <= -MILLION || driftPpm >= MILLION) {
            throw new IllegalArgumentException("a drift lies between -1000000 and 1000000 ppm, not at " + driftPpm);
        }
        this.offsetNanos = offsetNanos;
        this.rate = MILLION + driftPpm;
    }

    /** This clock after a step forward by the given nanoseconds, or backward if negative. */
    public LocalClock stepped(long nanos) {
        return new LocalClock(offsetNanos + nanos, (int) (rate - MILLION));
    }

    /**
     * The clock's reading at a true time.
     *
     * @throws IllegalArgumentException if that is before the start of the run
     */
    public long localAt(long trueNanos) {
        if (trueNanos < 0) {
            throw new IllegalArgumentException("a run starts at 0 ns, there is no " + trueNanos + " ns");
        }
        // Divides first, so that no product overflows.
        return offsetNanos + trueNanos / MILLION * rate + trueNanos % MILLION * rate / MILLION;
    }

    /**
     * The earliest true time at which the clock shows at least {@code localNanos}: 0 if it does so from the start, and
     * {@link Long#MAX_VALUE} if the time does not fit a long.
     */
    public long trueAt(long localNanos) {
        if (localNanos <= offsetNanos) {
            return 0;
        }
        long shown = localNanos - offsetNanos;
        if (shown < 0 || shown / rate >= Long.MAX_VALUE / MILLION) {
            return Long.MAX_VALUE;
        }
        long rest = shown % rate * MILLION;
        return shown / rate * MILLION + (rest + rate - 1) / rate;
    }
}
