package dev.seaworthy.storage.segment;

import dev.seaworthy.storage.records.SparseLongArray;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What a {@link SegmentStore} keeps in memory: where its log entries are, and all other records themselves. Batches are
 * applied in the same way when they are written and when they are found on opening. Not thread safe.
 */
public final class SegmentIndex {
    /** Batches share an extent up to this size, so the index is small however small the batches are. */
    private static final int EXTENT_BYTES = 64 << 10;

    /**
     * Consecutive entries, and the consecutive batches of one file that hold them. If these put an entry several times,
     * the last one counts.
     *
     * @param first the index of the first entry
     * @param end the index after the last entry
     * @param from the offset of the first batch, in bytes
     * @param to the offset after the last batch
     */
    public record Extent(long first, long end, long segment, int from, int to) {
        private Extent narrowed(long newFirst, long newEnd) {
            return new Extent(newFirst, newEnd, segment, from, to);
        }
    }

    private final TreeMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);
    private final TreeMap<Long, Extent> byEnd = new TreeMap<>();
    private final TreeMap<Long, Integer> extentsBySegment = new TreeMap<>();

    /** For each entry, the offset of its value in its file, and then its size; null unless the index is shared. */
    private final SparseLongArray values;

    /** @param isShared whether the store has the logs of a host, whose entries are read one by one, in no order */
    public SegmentIndex(boolean isShared) {
        values = isShared ? new SparseLongArray() : null;
    }

    public void apply(SegmentBatch batch) {
        if (batch.offset() == 0) {
            // The first batch of a file repeats all of them.
            records.clear();
        }
        batch.replay(new SegmentBatch.Changes() {
            @Override
            public void record(byte[] key, byte[] value) {
                records.compute(key, (same, old) -> value);
            }

            @Override
            public void value(long index, byte[] bytes, int from, int to) {
                if (isShared()) {
                    values.set(index, (long) Sectors.offsetOf(batch.offset(), from) << Integer.SIZE | (to - from));
                }
            }

            @Override
            public void entries(long first, long end, boolean put) {
                delete(first, end);
                if (put) {
                    append(new Extent(first, end, batch.segment(), batch.offset(), batch.end()));
                } else if (isShared()) {
                    values.remove(first, end, location -> {});
                }
            }
        });
    }

    public boolean isShared() {
        return values != null;
    }

    /** Where the value of an entry is in its file. */
    public record Location(long segment, int offset, int bytes) {}

    /** For a shared index; null if there is no such entry. */
    public Location locate(long index) {
        long value = values.get(index);
        return value == 0
                ? null
                : new Location(extentFrom(index).segment(), (int) (value >>> Integer.SIZE), (int) value);
    }

    /** The records that are no log entries; must not be modified. */
    public NavigableMap<byte[], byte[]> records() {
        return records;
    }

    /** The extent with this entry, or else the next one; null if there is none. */
    public Extent extentFrom(long index) {
        Map.Entry<Long, Extent> found = byEnd.higherEntry(index);
        return found == null ? null : found.getValue();
    }

    /** The lowest index of an entry; {@link Long#MAX_VALUE} if there is none. */
    long firstIndex() {
        return byEnd.isEmpty() ? Long.MAX_VALUE : byEnd.firstEntry().getValue().first();
    }

    /** The oldest segment with an entry; {@link Long#MAX_VALUE} if there is none. */
    public long firstSegment() {
        return extentsBySegment.isEmpty() ? Long.MAX_VALUE : extentsBySegment.firstKey();
    }

    private void append(Extent next) {
        Extent before = byEnd.get(next.first());
        if (before != null
                && before.segment() == next.segment()
                && before.to() >= next.from()
                && next.to() - before.from() <= EXTENT_BYTES) {
            remove(before);
            add(new Extent(before.first(), next.end(), next.segment(), before.from(), next.to()));
        } else {
            add(next);
        }
    }

    private void delete(long first, long end) {
        for (Extent hit = extentFrom(first); hit != null && hit.first() < end; hit = extentFrom(first)) {
            remove(hit);
            if (hit.first() < first) {
                add(hit.narrowed(hit.first(), first));
            }
            if (hit.end() > end) {
                add(hit.narrowed(end, hit.end()));
            }
        }
    }

    private void add(Extent extent) {
        byEnd.put(extent.end(), extent);
        extentsBySegment.merge(extent.segment(), 1, Integer::sum);
    }

    private void remove(Extent extent) {
        byEnd.remove(extent.end());
        extentsBySegment.compute(extent.segment(), (segment, count) -> count == 1 ? null : count - 1);
    }
}
