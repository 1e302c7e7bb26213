package dev.seaworthy.kv.mvcc;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.Iterator;

/**
 * All versions of all keys at one moment. A read at revision r sees the pairs with modRevision &lt;= r &lt; end.
 * Immutable.
 *
 * <p>A compaction is swept in the background. Until then, {@code past} still has entries from before it, which every
 * reader must ignore. The totals never include them.
 *
 * @param revision the newest revision
 * @param compacted the revision of the last compaction; 0 if there was none
 * @param eventsSince all changes from this revision on are known
 * @param live the current pairs, by key
 * @param past the past pairs
 */
public record Versions(
        long revision,
        long compacted,
        long eventsSince,
        CountedTree<StoredPair> live,
        Totals liveTotals,
        PastVersions past,
        Totals pastTotals) {

    /** The changes, by revision and key. */
    public ChangeQueue changes() {
        return past.changes();
    }

    /** Returns the pairs that were present at a revision, not before the compacted one, in order of keys. */
    public Iterator<StoredPair> pairs(KeyRange keys, long at) {
        return at == revision
                ? LivePairs.iterator(live, keys)
                : Iterators.untilNull(new RevisionCursor(this, keys, at)::next);
    }

    /**
     * Counts the keys that were present at a revision. Takes logarithmic time, plus the smaller of two numbers: the
     * changes since that revision, and the keys in the range.
     */
    public long count(KeyRange keys, long at) {
        ChangeQueue changes = changes();
        long count = LivePairs.count(live, keys);
        int first = changes.indexOf(at + 1);
        if (changes.end() - first > count + past.indexed(keys).size()) {
            count = 0;
            for (Iterator<StoredPair> pairs = pairs(keys, at); pairs.hasNext(); pairs.next()) {
                count++;
            }
            return count;
        }
        for (int i = first; i < changes.end(); i++) {
            Change change = changes.get(i);
            boolean changesCount = change.before() == null || change.after() == null;
            if (changesCount && keys.contains(change.keyHolder())) {
                count += change.before() == null ? -1 : 1;
            }
        }
        return count;
    }

    /** Adds the digest of the whole history, including its revisions, in constant time. */
    public Digest addTo(Digest larger) {
        return pastTotals.addTo(liveTotals.addTo(larger.add(revision).add(compacted)));
    }

    /**
     * Returns the digest that the history had at a revision, if it had already been compacted where it is now. Takes
     * time proportional to the changes since that revision.
     */
    public StateDigest digestAt(long at) {
        ChangeQueue changes = changes();
        Totals present = liveTotals;
        int first = changes.indexOf(at + 1);
        for (int i = first; i < changes.end(); i++) {
            Change change = changes.get(i);
            present = present.minus(Totals.ofLive(change.after())).plus(Totals.ofLive(change.before()));
        }
        Totals ended = pastTotals.minus(changes.endedFrom(first));
        return StateDigest.of(ended.addTo(present.addTo(new Digest().add(at).add(compacted))));
    }
}
