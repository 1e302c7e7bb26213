package dev.seaworthy.bench.checker;

import java.util.Locale;

/**
 * The result and time of a decision.
 *
 * @param verdict the verdict, or why there is none
 * @param decided whether there is a verdict
 * @param nanos the time of the fastest round
 */
record TimedVerdict(String verdict, boolean decided, long nanos) {
    private static final double NANOS_PER_MILLI = 1e6;

    /** The time in milliseconds, or why there is no verdict. */
    String format() {
        return decided ? String.format(Locale.ROOT, "%.3f", nanos / NANOS_PER_MILLI) : verdict.toLowerCase(Locale.ROOT);
    }
}
