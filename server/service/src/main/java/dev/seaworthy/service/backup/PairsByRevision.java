package dev.seaworthy.service.backup;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.mvcc.StoreView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Visits the pairs that a store had at one revision in etcd's order: by modRevision, then by key. The store has them in
 * order of keys, and the heap may be too small for a sorted copy. So the revisions are divided into ranges whose pairs
 * have about the same size, and the store is scanned once for each range. Stateless.
 */
final class PairsByRevision {
    /** A pair's objects and its place in a list. */
    private static final long PAIR_OVERHEAD_BYTES = 112;

    private static final int SAMPLES_PER_BATCH = 64;

    private PairsByRevision() {}

    /** @param batchBytes about how much memory the pairs that are sorted at once may take */
    static void visit(StoreView store, long revision, long batchBytes, Consumer<KeyValue> visitor) {
        long previousEnd = 0;
        for (long end : rangeEnds(store, revision, batchBytes)) {
            long after = previousEnd;
            List<KeyValue> batch = new ArrayList<>();
            store.visit(KeyRange.all(), revision, pair -> {
                if (pair.modRevision() > after && pair.modRevision() <= end) {
                    batch.add(pair);
                }
            });
            // The sort is stable, so the pairs of a revision stay in order of keys.
            batch.sort(Comparator.comparingLong(KeyValue::modRevision));
            batch.forEach(visitor);
            previousEnd = end;
        }
    }

    /** Estimates the last revision of each range from a sample in which pairs are weighted by size. */
    private static SortedSet<Long> rangeEnds(StoreView store, long revision, long batchBytes) {
        long sampleBytes = Math.max(1, batchBytes / SAMPLES_PER_BATCH);
        List<Long> samples = new ArrayList<>();
        long[] bytes = {0};
        store.visit(KeyRange.all(), revision, pair -> {
            bytes[0] += PAIR_OVERHEAD_BYTES + pair.key().length + pair.value().length;
            for (; bytes[0] >= sampleBytes; bytes[0] -= sampleBytes) {
                samples.add(pair.modRevision());
            }
        });
        samples.sort(null);
        SortedSet<Long> ends = new TreeSet<>(List.of(revision));
        for (int i = SAMPLES_PER_BATCH; i < samples.size(); i += SAMPLES_PER_BATCH) {
            ends.add(samples.get(i));
        }
        return ends;
    }
}
