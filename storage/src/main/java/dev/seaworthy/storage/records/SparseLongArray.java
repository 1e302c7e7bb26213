package dev.seaworthy.storage.records;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * A map from indexes, which are not negative, to numbers other than 0. Consecutive indexes take about 11 bytes each.
 * Not thread safe, and not part of the supported API.
 */
public final class SparseLongArray {
    private static final int PAGE_LENGTH = 32;

    /** By their first index. After its values, a page has their number. */
    private final TreeMap<Long, long[]> pages = new TreeMap<>();

    /** The page that was used last; null if it does not exist. */
    private long[] page;

    private long pageStart = -1;

    /** 0 if the index has no value. */
    public long get(long index) {
        seek(index);
        return page == null ? 0 : page[(int) (index - pageStart)];
    }

    /** Sets a value, or removes it if that is 0. Returns the previous one. */
    public long set(long index, long value) {
        long previous = get(index);
        if (value == previous) {
            return previous;
        }
        if (page == null) {
            page = new long[PAGE_LENGTH + 1];
            pages.put(pageStart, page);
        }
        page[(int) (index - pageStart)] = value;
        page[PAGE_LENGTH] += (value == 0 ? 0 : 1) - (previous == 0 ? 0 : 1);
        if (page[PAGE_LENGTH] == 0) {
            pages.remove(pageStart);
            page = null;
        }
        return previous;
    }

    /** Removes the values from {@code first} up to {@code end}, exclusive, and passes each on. */
    public void remove(long first, long end, LongConsumer removed) {
        for (long index = next(first); index < end; index = next(index + 1)) {
            removed.accept(set(index, 0));
        }
    }

    /** The lowest index with a value from this one on; {@link Long#MAX_VALUE} if there is none. */
    public long next(long from) {
        long index = from;
        while (index < Long.MAX_VALUE && get(index) == 0) {
            if (page == null) {
                Map.Entry<Long, long[]> later = pages.higherEntry(pageStart);
                index = later == null ? Long.MAX_VALUE : later.getKey();
            } else {
                index++;
            }
        }
        return index;
    }

    public boolean isEmpty() {
        return pages.isEmpty();
    }

    private void seek(long index) {
        long start = index & -PAGE_LENGTH;
        if (start != pageStart) {
            pageStart = start;
            page = pages.get(start);
        }
    }
}
