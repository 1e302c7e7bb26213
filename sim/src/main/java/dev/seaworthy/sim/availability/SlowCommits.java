package dev.seaworthy.sim.availability;

/** The two longest times for which the leaders of one group have waited for a commit, by their own clocks. */
final class SlowCommits {
    private long longestNanos;
    private long secondLongestNanos;

    void onCommit(long waitedNanos) {
        secondLongestNanos = Math.max(secondLongestNanos, Math.min(longestNanos, waitedNanos));
        longestNanos = Math.max(longestNanos, waitedNanos);
    }

    /** The highest latency that was more than a single stall. */
    long repeatedNanos() {
        return secondLongestNanos;
    }
}
