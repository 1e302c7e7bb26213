package dev.seaworthy.kv.mvcc;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;

/** {@link Totals} that are updated in place, because one revision can change millions of pairs. Not thread-safe. */
final class RunningTotals {
    private long count;
    private long high;
    private long low;
    private long footprint;

    RunningTotals(Totals start) {
        add(start.count(), start.high(), start.low(), start.footprint());
    }

    /** Applies a change to these totals of current pairs, and adds the pair that it ends to {@code ended}. */
    void apply(Change change, RunningTotals ended) {
        StoredPair before = change.before();
        if (before != null) {
            StateDigest digest = before.digest();
            long bytes = before.footprint();
            add(-1, -digest.high(), -digest.low(), -bytes);
            ended.addPast(digest, bytes, change.revision());
        }
        StoredPair after = change.after();
        if (after != null) {
            StateDigest digest = after.digest();
            add(1, digest.high(), digest.low(), after.footprint());
        }
    }

    /** Adds the past pair that a change has ended, if there is one. */
    void addEndedBy(Change change) {
        StoredPair before = change.before();
        if (before != null) {
            addPast(before.digest(), before.footprint(), change.revision());
        }
    }

    private void addPast(StateDigest current, long bytes, long end) {
        Digest digest = new Digest(current.high(), current.low()).add(end);
        add(1, digest.high(), digest.low(), bytes + HistoricalVersion.OVERHEAD_BYTES);
    }

    private void add(long pairs, long highs, long lows, long bytes) {
        count += pairs;
        high += highs;
        low += lows;
        footprint += bytes;
    }

    Totals value() {
        return new Totals(count, high, low, footprint);
    }
}
