package dev.seaworthy.bench.storage;

import java.util.Arrays;

/** Measures the duration of each append to a log. Not thread-safe. */
final class AppendTimes {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;

    private final SyncedLog log;
    private final int group;
    private long[] nanos = new long[1024];
    private int appends;
    private long total;

    AppendTimes(SyncedLog log, int group) {
        this.log = log;
        this.group = group;
    }

    /** Appends groups for this long. */
    void run(long forNanos) {
        long begin = System.nanoTime();
        long before = begin;
        while (before - begin < forNanos) {
            log.append(group);
            long after = System.nanoTime();
            if (appends == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * appends);
            }
            nanos[appends++] = after - before;
            total += after - before;
            before = after;
        }
    }

    /** Resets the measurement. */
    void reset() {
        appends = 0;
        total = 0;
    }

    /** The number of appended groups. */
    int appends() {
        return appends;
    }

    double perSecond() {
        return appends / (total / NANOS_PER_SECOND);
    }

    /** A percentile of the append durations, in milliseconds; 1 for the longest. */
    double millisAt(double fraction) {
        long[] sorted = Arrays.copyOf(nanos, appends);
        Arrays.sort(sorted);
        return sorted[(int) Math.min(appends - 1L, (long) (appends * fraction))] / NANOS_PER_MILLI;
    }
}
