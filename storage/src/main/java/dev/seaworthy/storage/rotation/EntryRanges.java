package dev.seaworthy.storage.rotation;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.RecordChecksum;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which database holds which log entries. Immutable.
 *
 * @param ranges ascending, disjoint and not empty each
 */
record EntryRanges(List<Range> ranges) {
    static final EntryRanges NONE = new EntryRanges(List.of());

    /** Sorts after {@link KeyLayout#AFTER_ALL}, so it is no key of a log. */
    static final byte[] KEY = {(byte) 0xFF, 'R'};

    private static final byte VERSION = 1;
    private static final int RANGE_BYTES = 3 * Long.BYTES;

    /** The entries from {@code first} up to {@code end}, exclusive. */
    record Range(long first, long end, long database) {}

    EntryRanges without(long first, long end) {
        List<Range> rest = new ArrayList<>(ranges.size() + 1);
        for (Range range : ranges) {
            if (range.first < first) {
                rest.add(new Range(range.first, Math.min(range.end, first), range.database));
            }
            if (range.end > end) {
                rest.add(new Range(Math.max(range.first, end), range.end, range.database));
            }
        }
        return new EntryRanges(rest);
    }

    EntryRanges with(Range added) {
        List<Range> all = new ArrayList<>(without(added.first, added.end).ranges);
        int place = all.size();
        while (place > 0 && all.get(place - 1).first > added.first) {
            place--;
        }
        Range before = place == 0 ? null : all.get(place - 1);
        if (before != null && before.end == added.first && before.database == added.database) {
            all.set(place - 1, new Range(before.first, added.end, added.database));
        } else {
            all.add(place, added);
        }
        return new EntryRanges(all);
    }

    /** The ranges after a batch has been written to a database. */
    EntryRanges after(WriteBatch batch, long database) {
        EntryRanges result = this;
        long first = 0;
        long end = 0;
        boolean puts = false;
        for (WriteBatch.Change change : batch.changes()) {
            if (KeyLayout.isEntryKey(change.key())) {
                long index = KeyLayout.indexOf(change.key());
                if (index != end || puts != (change.value() != null)) {
                    result = result.changed(new Range(first, end, database), puts);
                    first = index;
                    puts = change.value() != null;
                }
                end = index + 1;
            }
        }
        return result.changed(new Range(first, end, database), puts);
    }

    private EntryRanges changed(Range range, boolean puts) {
        if (range.first == range.end) {
            return this;
        }
        return puts ? with(range) : without(range.first, range.end);
    }

    /** Those of all other databases. */
    EntryRanges outside(long database) {
        List<Range> others = new ArrayList<>(ranges);
        others.removeIf(range -> range.database == database);
        return new EntryRanges(others);
    }

    /** The range with this entry; null if there is none. */
    Range find(long index) {
        for (Range range : ranges) {
            if (index < range.end) {
                return index >= range.first ? range : null;
            }
        }
        return null;
    }

    NavigableSet<Long> databases() {
        return ranges.stream().map(Range::database).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The version, the three numbers of each range, and a checksum. */
    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(1 + RANGE_BYTES * ranges.size() + RecordChecksum.BYTES)
                .put(VERSION);
        ranges.forEach(range -> out.putLong(range.first).putLong(range.end).putLong(range.database));
        RecordChecksum.close(KEY, out.array());
        return out.array();
    }

    /** @throws StoreException if the record is damaged */
    static EntryRanges decode(byte[] record) {
        RecordChecksum.check(KEY, record, VERSION, 1 + RecordChecksum.BYTES);
        ByteBuffer in = ByteBuffer.wrap(record).position(1);
        List<Range> ranges = new ArrayList<>();
        while (in.remaining() > RANGE_BYTES) {
            ranges.add(new Range(in.getLong(), in.getLong(), in.getLong()));
        }
        return new EntryRanges(ranges);
    }
}
