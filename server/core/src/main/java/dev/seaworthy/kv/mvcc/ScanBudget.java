package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.tree.CountedTree;

/**
 * How many pairs one step of a command may still examine without returning them. Those that it returns are bounded by
 * the size of a reply. Not thread safe.
 */
public final class ScanBudget {
    private long pairsLeft;

    /** @param pairs {@link Long#MAX_VALUE} for no limit */
    public ScanBudget(long pairs) {
        pairsLeft = pairs;
    }

    public boolean tryTake(long pairs) {
        boolean fits = pairs <= pairsLeft;
        if (fits && pairsLeft != Long.MAX_VALUE) {
            pairsLeft -= pairs;
        }
        return fits;
    }

    /** Takes what a whole range can cost at most, in logarithmic time. */
    public boolean tryTake(Range range, CountedTree<StoredPair> live, Versions versions) {
        boolean isPlain = range.form() == Range.Form.COUNT
                || range.order().isByKey() && range.filter().isNone();
        if (pairsLeft == Long.MAX_VALUE || range.keys().isSingle() || isPlain && range.revision() == 0) {
            return true;
        }
        if (range.revision() == 0) {
            return tryTake(LivePairs.count(live, range.keys()));
        }
        long indexed = versions.past().indexed(range.keys()).size();
        long pairs = LivePairs.count(versions.live(), range.keys()) + indexed;
        long scan = pairs + versions.past().walkStepsMax(pairs, range.revision());
        // A plain range skips only keys that have changed, and its count follows from the changes.
        return tryTake(isPlain ? Math.min(scan, indexed + versions.past().changesAfter(range.revision())) : scan);
    }
}
