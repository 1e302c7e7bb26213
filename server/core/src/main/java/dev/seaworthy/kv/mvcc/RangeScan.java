package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.Iterator;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Counts, filters and sorts the pairs of a large range in steps. Not thread safe. */
public final class RangeScan {
    private final Range range;
    private final BooleanSupplier hasMoreKeys;

    /** Yields null for a key that was not present at the range's revision. */
    private final Supplier<StoredPair> next;

    /** At most one more than the limit, which shows that the limit has excluded pairs. */
    private final TreeSet<StoredPair> selected;

    private long count;

    /** @param live the current pairs, with the earlier writes of the transaction */
    public RangeScan(Range range, CountedTree<StoredPair> live, Versions versions) {
        this.range = range;
        selected = new TreeSet<>(RangeSelector.comparator(range.order()).thenComparing((a, b) -> a.compareKey(b)));
        if (range.revision() == 0) {
            Iterator<StoredPair> pairs = LivePairs.iterator(live, range.keys());
            hasMoreKeys = pairs::hasNext;
            next = pairs::next;
        } else {
            RevisionCursor cursor = new RevisionCursor(versions, range.keys(), range.revision());
            hasMoreKeys = cursor::hasMoreKeys;
            next = cursor::advance;
        }
    }

    /** Returns whether the scan is complete. */
    public boolean step(ScanBudget budget) {
        while (hasMoreKeys.getAsBoolean() && budget.tryTake(1)) {
            StoredPair pair = next.get();
            if (pair != null) {
                add(pair);
            }
        }
        return !hasMoreKeys.getAsBoolean();
    }

    private void add(StoredPair pair) {
        count++;
        if (range.form() != Range.Form.COUNT && range.filter().matches(pair)) {
            selected.add(pair);
            if (range.limit() > 0 && selected.size() - 1 > range.limit()) {
                selected.pollLast();
            }
        }
    }

    /** The number of keys in the range, whatever its filter. */
    public long count() {
        return count;
    }

    /** Applies the range's limit and form to the result. */
    public RangeSelector selector() {
        return new RangeSelector(
                new Range(
                        range.keys(),
                        range.revision(),
                        range.limit(),
                        range.form(),
                        Range.Filter.NONE,
                        Range.Order.BY_KEY),
                selected.iterator());
    }
}
