package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * Finds the past versions of keys. Immutable.
 *
 * <p>All versions are in the queue of changes. An insert into a tree by key would be the largest cost of a put, so the
 * index has only the versions that a deletion ended, and every {@code stride}-th of the others. The rest are found by
 * walking back from an indexed or a current pair: its modRevision names the change that wrote it, and that change has
 * the pair before it. A walk takes fewer than {@code stride} steps.
 *
 * @param index by key and end; includes compacted versions until they are swept
 * @param compacted the revision of the last compaction
 */
public record PastVersions(CountedTree<HistoricalVersion> index, ChangeQueue changes, long compacted, int stride) {
    /** Whether a version belongs in the index. */
    static boolean isIndexed(HistoricalVersion version, int stride) {
        return version.after() == null || beginsStride(version.after(), stride);
    }

    private static boolean beginsStride(StoredPair pair, int stride) {
        return (pair.version() - 1) % stride == 0;
    }

    /** Returns the indexed versions of these keys. */
    CountedTree.Slice<HistoricalVersion> indexed(KeyRange keys) {
        return index.slice(it -> it.before().compareKey(keys.first()), it -> keys.endsAfter(it.before()) ? -1 : 1);
    }

    /** Returns the version that a pair replaced; null if there is none, or it is indexed or compacted. */
    HistoricalVersion unindexedBefore(StoredPair pair) {
        if (beginsStride(pair, stride) || pair.modRevision() <= compacted) {
            return null;
        }
        return changes.thatWrote(pair) instanceof HistoricalVersion version ? version : null;
    }

    /** Bounds the steps that the walks from so many pairs take to reach a revision. Takes logarithmic time. */
    long walkStepsMax(long pairs, long at) {
        return Math.min(pairs * (stride - 1), changesAfter(at));
    }

    int changesAfter(long at) {
        return changes.end() - changes.indexOf(at + 1);
    }

    /** Returns all versions since the compaction by key and end, given all current pairs. */
    Iterator<HistoricalVersion> inKeyOrder(Iterable<StoredPair> live) {
        return Iterators.untilNull(new KeyOrderCursor(live.iterator())::next);
    }

    private final class KeyOrderCursor {
        private final Iterator<StoredPair> live;
        private final Iterator<HistoricalVersion> indexed = index.iterator();
        private final ArrayDeque<HistoricalVersion> ready = new ArrayDeque<>();
        private StoredPair nextLive;
        private HistoricalVersion nextIndexed = Iterators.nextOrNull(indexed);

        KeyOrderCursor(Iterator<StoredPair> live) {
            this.live = live;
            nextLive = Iterators.nextOrNull(live);
        }

        HistoricalVersion next() {
            while (ready.isEmpty() && (nextLive != null || nextIndexed != null)) {
                if (nextIndexed == null || nextLive != null && nextLive.compareKey(nextIndexed.before()) < 0) {
                    pushWithPredecessors(unindexedBefore(nextLive));
                    nextLive = Iterators.nextOrNull(live);
                } else {
                    if (nextIndexed.revision() > compacted) {
                        pushWithPredecessors(nextIndexed);
                    }
                    nextIndexed = Iterators.nextOrNull(indexed);
                }
            }
            return ready.poll();
        }

        private void pushWithPredecessors(HistoricalVersion newest) {
            for (HistoricalVersion version = newest; version != null; version = unindexedBefore(version.before())) {
                ready.push(version);
            }
        }
    }
}
