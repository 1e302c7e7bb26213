package dev.seaworthy.bench.checker;

import java.util.Locale;

/**
 * The results of two checkers for one history.
 *
 * @param subject the history
 * @param own our checker's time
 * @param other the other checker's time
 */
record CheckerComparison(BenchHistory subject, TimedVerdict own, TimedVerdict other) {
    /** Whether both reached a verdict. */
    boolean isComparable() {
        return own.decided() && other.decided();
    }

    /** The other checker's time divided by ours. */
    double ratio() {
        return (double) other.nanos() / own.nanos();
    }

    /** The ratio, a lower bound if the other checker gave up, or a hyphen. */
    String shownRatio() {
        if (!own.decided() || other.nanos() == 0) {
            return "-";
        }
        return String.format(Locale.ROOT, other.decided() ? "%.1f" : "> %.1f", ratio());
    }

    /** Whether both reached a verdict, but different ones. */
    boolean disagrees() {
        return isComparable()
                && own.verdict().equals("LINEARIZABLE") != other.verdict().equals("Ok");
    }
}
