package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.ComputedList;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.tree.BinarySearch;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * An immutable queue of changes in order of revisions. Versions share their memory, so that a reader can go through one
 * while the store appends to the newest; only that one may be appended to. Indexes are valid for one version and those
 * made from it by appending. Thread-safe.
 */
public final class ChangeQueue {
    /**
     * @param firstRevision the revision of the first slot, even if that change has been dropped
     * @param endedBefore the running totals of ended pairs before this chunk's first change
     */
    private record Chunk(Change[] changes, long firstRevision, Totals endedBefore) {
        Chunk copy() {
            return new Chunk(changes.clone(), firstRevision, endedBefore);
        }
    }

    private final int chunkLength;

    /** Has spare capacity. No slot beyond the end of this version is ever read. */
    private final Chunk[] chunks;

    private final int start;
    private final int end;

    /** The running totals of ended pairs after the last change. */
    private final Totals ended;

    private ChangeQueue(int chunkLength, Chunk[] chunks, int start, int end, Totals ended) {
        this.chunkLength = chunkLength;
        this.chunks = chunks;
        this.start = start;
        this.end = end;
        this.ended = ended;
    }

    static ChangeQueue empty(int chunkLength) {
        return new ChangeQueue(chunkLength, new Chunk[0], 0, 0, Totals.ZERO);
    }

    ChangeQueue withAll(List<Change> appended) {
        return withAll(appended, (change, sum) -> sum.addEndedBy(change));
    }

    /** @param addEnded must have the effect of {@link RunningTotals#addEndedBy} on its second argument */
    ChangeQueue withAll(List<Change> appended, BiConsumer<Change, RunningTotals> addEnded) {
        int chunkCount = (Math.addExact(end, appended.size()) + chunkLength - 1) / chunkLength;
        Chunk[] grown = chunkCount > chunks.length ? Arrays.copyOf(chunks, chunkCount + chunkCount / 8) : chunks;
        int index = end;
        RunningTotals sum = new RunningTotals(ended);
        for (Change change : appended) {
            if (index % chunkLength == 0) {
                grown[index / chunkLength] = new Chunk(new Change[chunkLength], change.revision(), sum.value());
            }
            grown[index / chunkLength].changes[index++ % chunkLength] = change;
            addEnded.accept(change, sum);
        }
        return new ChangeQueue(chunkLength, grown, start, index, sum.value());
    }

    /** Returns the queue from an index on. This lowers all indexes by the same amount. */
    ChangeQueue from(int index) {
        if (index == start) {
            return this;
        }
        int dropped = index / chunkLength;
        int slot = index % chunkLength;
        Chunk[] kept = Arrays.copyOfRange(chunks, dropped, chunks.length);
        if (slot > 0) {
            // Earlier versions still need the dropped changes; this one must not keep them in memory.
            kept[0] = kept[0].copy();
            Arrays.fill(kept[0].changes, 0, slot, null);
        }
        return new ChangeQueue(chunkLength, kept, slot, end - dropped * chunkLength, ended);
    }

    /** Returns the queue in which the changes at indexes {@code from} to {@code to} have no previous values. */
    ChangeQueue withoutPreviousValues(int from, int to) {
        if (from >= to) {
            return this;
        }
        Chunk[] copied = chunks.clone();
        for (int i = from; i < to; i++) {
            if (i == from || i % chunkLength == 0) {
                copied[i / chunkLength] = copied[i / chunkLength].copy();
            }
            copied[i / chunkLength].changes[i % chunkLength] = get(i).withoutPreviousValue();
        }
        return new ChangeQueue(chunkLength, copied, start, end, ended);
    }

    /** The running totals of all pairs that were ended. Only differences between two versions are meaningful. */
    Totals ended() {
        return ended;
    }

    /** The totals of the pairs ended by the changes from an index on. Reads at most one chunk. */
    Totals endedFrom(int index) {
        int nextChunk = index / chunkLength + 1;
        RunningTotals sum = new RunningTotals(
                nextChunk * chunkLength < end ? ended.minus(chunks[nextChunk].endedBefore) : Totals.ZERO);
        for (int i = index; i < Math.min(end, nextChunk * chunkLength); i++) {
            sum.addEndedBy(get(i));
        }
        return sum.value();
    }

    /** The index of the first change at this revision or a later one; {@link #end} if there is none. */
    public int indexOf(long revision) {
        return search(start, end, change -> change.revision() < revision);
    }

    /** Returns the change that wrote a pair, which must be in the queue. */
    Change thatWrote(StoredPair pair) {
        long revision = pair.modRevision();
        int chunk = lastChunkStartingBy(revision);
        int chunkStart = chunk * chunkLength;
        int to = Math.min(end, chunkStart + chunkLength);
        // Each comparison is a cache miss. Where revisions change one key each, this one is enough.
        long guess = chunkStart + (revision - chunks[chunk].firstRevision);
        if (guess >= start && guess < to && Change.ORDER.compare(get((int) guess), pair) == 0) {
            return get((int) guess);
        }
        int from = chunks[chunk].firstRevision == revision ? start : Math.max(start, chunkStart);
        Change found = get(search(from, to, change -> Change.ORDER.compare(change, pair) < 0));
        assert Change.ORDER.compare(found, pair) == 0 : pair.pair();
        return found;
    }

    private int lastChunkStartingBy(long revision) {
        int chunkCount = (end - 1) / chunkLength + 1;
        return BinarySearch.partitionPoint(1, chunkCount, i -> chunks[i].firstRevision <= revision) - 1;
    }

    /** Returns a view of the changes of some keys among those at these indexes, which must be of one revision. */
    public List<Change> slice(int from, int to, KeyRange keys) {
        int first = search(from, to, change -> change.keyHolder().compareKey(keys.first()) < 0);
        int last = search(first, to, change -> keys.contains(change.keyHolder()));
        return new ComputedList<>(last - first, i -> get(first + i));
    }

    private int search(int from, int to, Predicate<Change> isBefore) {
        return BinarySearch.partitionPoint(from, to, i -> isBefore.test(get(i)));
    }

    public Change get(int index) {
        return chunks[index / chunkLength].changes[index % chunkLength];
    }

    public int end() {
        return end;
    }
}
