package dev.seaworthy.storage.repair;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.log.LogScan;
import dev.seaworthy.storage.records.EntryRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogChain;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Every sound version of the entries of one log, wherever it lies, and the logs that they form.
 *
 * <p>The files also have entries that were truncated, and the records that say so may be lost. But by §5.3, consecutive
 * entries of one term always follow each other. So only the first entry of each term needs its hash to find its
 * predecessor. Of the resulting branches, the one with the latest term is the most recent (§5.4.1). Not thread safe.
 */
final class FoundEntries {
    private static final int BATCH_BYTES = 1 << 20;

    /** Reads records of entries again, by index. */
    interface Source {
        SortedMap<Long, byte[]> read() throws IOException;
    }

    private record Extent(long term, long first, long last, Source source) {}

    /** By term and first index. No extent lies within another one. */
    private final TreeMap<Long, TreeMap<Long, Extent>> terms = new TreeMap<>();

    /** Those that do. They can have other hashes, because an installed snapshot begins a new chain. */
    private final List<Extent> covered = new ArrayList<>();

    /** Adds the sound ones among the records that a source has. */
    void add(SortedMap<Long, byte[]> records, Source source) {
        LogEntry first = null;
        long last = 0;
        for (Map.Entry<Long, byte[]> record : records.entrySet()) {
            LogEntry entry = LogScan.soundOrNull(KeyLayout.entryKey(record.getKey()), record.getValue());
            if (first == null || entry == null || entry.term() != first.term() || entry.index() != last + 1) {
                addExtent(first, last, source);
                first = entry;
            }
            last = record.getKey();
        }
        addExtent(first, last, source);
    }

    /**
     * Adds the entries of another replica of the same log.
     *
     * @throws StoreException if the two have different entries with the same term and index
     */
    void addAll(FoundEntries other) {
        List<Extent> extents = other.terms.values().stream()
                .flatMap(it -> it.values().stream())
                .toList();
        for (Extent extent : extents) {
            Map.Entry<Long, Extent> own =
                    terms.getOrDefault(extent.term(), new TreeMap<>()).floorEntry(extent.last());
            if (own != null && own.getValue().last() >= extent.first()) {
                requireSame(own.getValue(), extent, Math.min(own.getValue().last(), extent.last()));
            }
        }
        extents.forEach(this::add);
        covered.addAll(other.covered);
    }

    private static void requireSame(Extent one, Extent other, long index) {
        LogEntry first = EntryRecord.decode(index, records(one, index).get(index));
        LogEntry second = EntryRecord.decode(index, records(other, index).get(index));
        if (first.timeNanos() != second.timeNanos() || !Arrays.equals(first.payload(), second.payload())) {
            throw new StoreException("the directories have different histories, which differ in entry " + index
                    + " of term " + one.term() + ": use only one of them");
        }
    }

    private void addExtent(LogEntry first, long last, Source source) {
        if (first != null) {
            add(new Extent(first.term(), first.index(), last, source));
        }
    }

    private void add(Extent extent) {
        long last = extent.last();
        TreeMap<Long, Extent> extents = terms.computeIfAbsent(extent.term(), term -> new TreeMap<>());
        Map.Entry<Long, Extent> before = extents.floorEntry(extent.first());
        if (before == null || before.getValue().last() < last) {
            extents.subMap(extent.first(), last + 1).values().removeIf(it -> it.last() <= last && covered.add(it));
            extents.put(extent.first(), extent);
        } else {
            covered.add(extent);
        }
    }

    private Optional<Map.Entry<Long, Extent>> find(long term, long index) {
        return Optional.ofNullable(terms.get(term))
                .map(it -> it.floorEntry(index))
                .filter(it -> it.getValue().last() >= index);
    }

    /** The last of the consecutive entries of a term from this index on. */
    private long endOf(long term, long index) {
        long end = index - 1;
        while (find(term, end + 1).isPresent()) {
            end = find(term, end + 1).orElseThrow().getValue().last();
        }
        return end;
    }

    /**
     * The most recent entries that follow one without a gap.
     *
     * @param limit later entries are known to have been truncated
     */
    EntryRun after(EntryId base, EntryId limit) {
        // For each branch, the term that begins at each index.
        TreeMap<EntryId, TreeMap<Long, Long>> branches = new TreeMap<>();
        for (long term : terms.tailMap(base.term()).keySet()) {
            long first = Math.max(base.index() + 1, terms.get(term).firstKey());
            long end = Math.min(endOf(term, first), term == limit.term() ? limit.index() : Long.MAX_VALUE);
            if (term <= limit.term() && first <= end && !contradicts(term, base)) {
                Optional<TreeMap<Long, Long>> path =
                        first == base.index() + 1 ? Optional.of(new TreeMap<>()) : pathTo(term, first, branches);
                path.ifPresent(it -> it.put(first, term));
                path.ifPresent(it -> branches.put(new EntryId(term, end), it));
            }
        }
        EntryId last = branches.isEmpty() ? base : branches.lastKey();
        TreeMap<Long, Long> path = branches.get(last);
        return new EntryRun(base, last, first -> read(path, first, last.index()));
    }

    /** Whether the leader of a term had another entry in the place of a committed one. Its entries are then void. */
    private boolean contradicts(long term, EntryId committed) {
        if (committed.term() == 0 || term == committed.term()) {
            return false;
        }
        List<Long> hashes =
                versions(term, committed.index() + 1).map(EntryRecord::beforeOf).toList();
        return terms.get(term).firstKey() <= committed.index()
                || !hashes.isEmpty()
                        && terms.keySet().stream()
                                .filter(it -> it != committed.term())
                                .flatMap(it -> versions(it, committed.index()))
                                .map(EntryRecord::chainOf)
                                .anyMatch(hashes::contains);
    }

    /** Whether a log has begun with a snapshot of this entry, and still has the next one. */
    boolean hasSuccessorOfSnapshot(EntryId base) {
        return terms.keySet().stream()
                .flatMap(term -> versions(term, base.index() + 1))
                .anyMatch(it -> EntryRecord.beforeOf(it) == LogChain.beginning(base));
    }

    /** A copy of the branch that has the predecessor of an entry. */
    private Optional<TreeMap<Long, Long>> pathTo(
            long term, long index, TreeMap<EntryId, TreeMap<Long, Long>> branches) {
        List<Long> hashes = versions(term, index).map(EntryRecord::beforeOf).toList();
        return branches.descendingMap().entrySet().stream()
                .filter(it -> it.getValue().lastKey() < index
                        && index - 1 <= it.getKey().index())
                .filter(it -> versions(it.getKey().term(), index - 1)
                        .map(EntryRecord::chainOf)
                        .anyMatch(hashes::contains))
                .findFirst()
                .map(it -> new TreeMap<>(it.getValue()));
    }

    /** All records of one entry. */
    private Stream<byte[]> versions(long term, long index) {
        if (find(term, index).isEmpty()) {
            return Stream.empty();
        }
        return Stream.concat(terms.get(term).headMap(index, true).values().stream(), covered.stream())
                .filter(it -> it.term() == term && it.first() <= index && index <= it.last())
                .map(it -> records(it, index).get(index));
    }

    /** The entries after the last gap. The term of their base is unknown, and 0. */
    EntryRun afterLastGap(EntryId limit) {
        long first = Math.min(limit.index(), last().index()) + 1;
        for (long term : terms.descendingKeySet()) {
            while (find(term, first - 1).isPresent()) {
                first = find(term, first - 1).orElseThrow().getKey();
            }
        }
        return after(new EntryId(0, first - 1), limit);
    }

    /** The most recent entry of all. */
    EntryId last() {
        return terms.isEmpty()
                ? EntryId.ZERO
                : new EntryId(
                        terms.lastKey(),
                        terms.lastEntry().getValue().lastEntry().getValue().last());
    }

    private List<LogEntry> read(TreeMap<Long, Long> path, long first, long last) {
        long term = path.floorEntry(first).getValue();
        long end = Objects.requireNonNullElse(path.higherKey(first), last + 1);
        List<LogEntry> entries = new ArrayList<>();
        for (long bytes = 0; bytes < BATCH_BYTES && first + entries.size() < end; ) {
            for (Map.Entry<Long, byte[]> record : records(
                            find(term, first + entries.size()).orElseThrow().getValue(), first + entries.size())
                    .headMap(end)
                    .entrySet()) {
                entries.add(EntryRecord.decode(record.getKey(), record.getValue()));
                bytes += record.getValue().length;
            }
        }
        return entries;
    }

    /** The records from this entry to the end of its extent. */
    private static SortedMap<Long, byte[]> records(Extent extent, long index) {
        try {
            SortedMap<Long, byte[]> records =
                    new TreeMap<>(extent.source().read().subMap(index, extent.last() + 1));
            if (records.size() != extent.last() + 1 - index) {
                throw new IOException("its file has changed");
            }
            return records;
        } catch (IOException e) {
            throw new StoreException("entry " + index + " could not be read again; repeat the command", e);
        }
    }
}
