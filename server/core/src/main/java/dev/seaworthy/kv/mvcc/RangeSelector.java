package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.Range;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** Applies the filter, order and limit of a {@link Range} to the pairs in its keys. Not thread-safe. */
public final class RangeSelector {
    private final Range range;
    private final Iterator<StoredPair> matching;
    private long remaining;

    /** @param inKeys in order of keys; read only as far as needed, unless the pairs have to be sorted */
    public RangeSelector(Range range, Iterator<StoredPair> inKeys) {
        this.range = range;
        remaining = range.limit() > 0 ? range.limit() : Long.MAX_VALUE;
        if (range.form() == Range.Form.COUNT) {
            matching = Collections.emptyIterator();
        } else {
            Iterator<StoredPair> filtered =
                    range.filter().isNone() ? inKeys : Iterators.untilNull(() -> nextMatch(range.filter(), inKeys));
            matching = range.order().isByKey() ? filtered : sorted(filtered, range.order());
        }
    }

    /** Returns the next selected pair, or null if there is none. */
    public StoredPair next() {
        if (remaining == 0 || !matching.hasNext()) {
            return null;
        }
        remaining--;
        return matching.next();
    }

    /** Whether the limit has excluded pairs. Valid once {@link #next} has returned null. */
    public boolean hasMore() {
        return matching.hasNext();
    }

    /** Returns a selected pair in the form that the range asks for. */
    public KeyValue copy(StoredPair pair) {
        return range.form() == Range.Form.KEYS ? pair.pairWithoutValue() : pair.pair();
    }

    private static StoredPair nextMatch(Range.Filter filter, Iterator<StoredPair> pairs) {
        while (pairs.hasNext()) {
            StoredPair pair = pairs.next();
            if (filter.matches(pair)) {
                return pair;
            }
        }
        return null;
    }

    /** Pairs that it takes for equal stay in ascending order of keys. */
    static Comparator<StoredPair> comparator(Range.Order order) {
        Comparator<StoredPair> ascending = switch (order.target()) {
            case KEY -> StoredPair::compareKey;
            case VERSION -> Comparator.comparingLong(StoredPair::version);
            case CREATE_REVISION -> Comparator.comparingLong(StoredPair::createRevision);
            case MOD_REVISION -> Comparator.comparingLong(StoredPair::modRevision);
            case VALUE -> (a, b) -> a.compareValue(b.valueArray(), b.valueOffset());
        };
        return order.descending() ? ascending.reversed() : ascending;
    }

    private static Iterator<StoredPair> sorted(Iterator<StoredPair> pairs, Range.Order order) {
        List<StoredPair> all = new ArrayList<>();
        pairs.forEachRemaining(all::add);
        all.sort(comparator(order));
        return all.iterator();
    }
}
