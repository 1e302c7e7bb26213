package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.ComputedList;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.EventBatch;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Reads a batch of past events for a watcher that catches up. If its keys have few versions, it looks them up in the
 * trees, so that a watcher of quiet keys does not pay for the changes of all others. Otherwise it scans the changes.
 *
 * @param changesMax how many changes one batch looks at, and then the rest of a revision
 */
public record EventReader(Versions versions, int changesMax) {
    /** See {@link StoreView#events}. */
    public EventBatch read(KeyRange keys, long from, long bytesMax) {
        ChangeQueue changes = versions.changes();
        int first = changes.indexOf(Math.max(from, versions.eventsSince()));
        int count = changes.end() - first;
        // Only the queue has the changes of the compacted revision itself.
        if (from > versions.compacted()) {
            CountedTree.Slice<StoredPair> live = LivePairs.slice(versions.live(), keys);
            CountedTree.Slice<HistoricalVersion> past = versions.past().indexed(keys);
            if ((long) live.size() + past.size() < Math.min(count, changesMax)) {
                List<Change> found = changesOf(live, past, from);
                return batch(keys, from, bytesMax, found::get, found.size());
            }
        }
        return batch(keys, from, bytesMax, i -> changes.get(first + i), count);
    }

    /** Returns the changes from a revision on of the keys of these pairs, by revision and key. */
    private List<Change> changesOf(Iterable<StoredPair> live, Iterable<HistoricalVersion> indexed, long from) {
        List<Change> candidates = new ArrayList<>();
        indexed.forEach(candidates::add);
        indexed.forEach(version -> addWithPredecessors(version.before(), from, candidates));
        live.forEach(pair -> addWithPredecessors(pair, from, candidates));
        candidates.removeIf(change -> change.revision() < from);
        candidates.sort(Change.ORDER);
        // A pair that replaced an indexed one is no creation. The sort is stable, so it follows that replacement.
        List<Change> changes = new ArrayList<>(candidates.size());
        for (Change change : candidates) {
            if (changes.isEmpty() || Change.ORDER.compare(changes.get(changes.size() - 1), change) != 0) {
                changes.add(change);
            }
        }
        return changes;
    }

    /** Adds the unindexed changes that led to a pair, and the pair before the first of them. */
    private void addWithPredecessors(StoredPair newest, long from, List<Change> candidates) {
        StoredPair pair = newest;
        while (pair != null && pair.modRevision() >= from) {
            HistoricalVersion replaced = versions.past().unindexedBefore(pair);
            candidates.add(replaced == null ? pair : replaced);
            pair = replaced == null ? null : replaced.before();
        }
    }

    private EventBatch batch(KeyRange keys, long from, long bytesMax, IntFunction<Change> changes, int count) {
        List<Change> taken = new ArrayList<>();
        long next = Math.max(from, versions.revision() + 1);
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            Change change = changes.apply(i);
            boolean enough = i > 0 && (bytes >= bytesMax || i >= changesMax);
            if (enough && change.revision() != changes.apply(i - 1).revision()) {
                next = change.revision();
                break;
            }
            if (i >= changesMax) {
                return withRestOfRevision(taken, keys, change.revision());
            }
            if (keys.contains(change.keyHolder())) {
                bytes += change.eventFootprint(versions.compacted());
                taken.add(change);
            }
        }
        return new EventBatch(new EventList(taken, versions.compacted()), next);
    }

    /** Ends a batch with a whole revision, in logarithmic time and without a copy of its changes. */
    private EventBatch withRestOfRevision(List<Change> taken, KeyRange keys, long revision) {
        taken.removeIf(change -> change.revision() == revision);
        ChangeQueue queue = versions.changes();
        List<Change> last = queue.slice(queue.indexOf(revision), queue.indexOf(revision + 1), keys);
        List<Change> all = new ComputedList<>(
                taken.size() + last.size(), i -> i < taken.size() ? taken.get(i) : last.get(i - taken.size()));
        return new EventBatch(new EventList(all, versions.compacted()), revision + 1);
    }

    /** See {@link StoreView#visitEvents(long, Consumer, Consumer)}. */
    public void visit(long from, Consumer<Event> visitor, Consumer<LargeRevision> largeVisitor) {
        ChangeQueue queue = versions.changes();
        int index = queue.indexOf(Math.max(from, versions.eventsSince()));
        while (index < queue.end()) {
            long revision = queue.get(index).revision();
            if (queue.end() - index > changesMax
                    && queue.get(index + changesMax).revision() == revision) {
                int end = queue.indexOf(revision + 1);
                largeVisitor.accept(new LargeRevision(versions, index, end));
                index = end;
            } else {
                visitor.accept(queue.get(index++).event(versions.compacted()));
            }
        }
    }
}
