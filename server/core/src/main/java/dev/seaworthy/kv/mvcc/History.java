package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.ComputedList;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The mutable state of a store: the current pairs, the past pairs since the last compaction, and the changes that led
 * from one to the other. Work that grows with the number of keys is done in steps of at most
 * {@link StoreLimits#changesPerBatch} changes:
 *
 * <ul>
 *   <li>A new revision is {@linkplain #recordBatch recorded} in steps. No {@link #view} may be taken in between.
 *   <li>A compaction at c takes effect at once. The pairs that ended at or before c, which no read can see any more,
 *       are {@linkplain #sweepBatch swept} later. Sweeping changes no result, so members need not agree on its
 *       progress.
 * </ul>
 *
 * <p>Not thread-safe; a {@link #view} is.
 */
public final class History {
    /** @param removesPairs whether the pairs are still current, but detached from their lease */
    private record Unrecorded(Iterator<Change> changes, boolean removesPairs) {}

    private final StoreLimits limits;
    private final ArrayDeque<Unrecorded> unrecorded = new ArrayDeque<>(1);
    private long revision = 1;
    private long compacted;
    private long eventsSince = 1;
    private CountedTree<StoredPair> live;
    private Totals liveTotals = Totals.ZERO;
    private CountedTree<HistoricalVersion> pastIndex;
    private Totals pastTotals = Totals.ZERO;
    private ChangeQueue changes;
    private LeaseTable leases = LeaseTable.DISABLED;
    private AuthState auth = AuthState.NONE;

    /** The indexes of the compacted changes that have not been swept: from the first to the second, exclusive. */
    private int sweepStart;

    private int sweepEnd;

    /** Creates an empty history at revision 1, like etcd's. */
    public History(StoreLimits limits) {
        this.limits = limits;
        live = LivePairs.empty(limits);
        pastIndex = CountedTree.empty(HistoricalVersion.BY_KEY, limits.nodeCapacity());
        changes = ChangeQueue.empty(limits.changesPerChunk());
    }

    /**
     * Restores a captured history. The arguments must be consistent with each other.
     *
     * @param past the past pairs, by key and end
     * @param known the changes since the compaction, by revision and key
     */
    public History(
            long revision,
            long compacted,
            CountedTree<StoredPair> live,
            List<HistoricalVersion> past,
            List<Change> known,
            StoreLimits limits) {
        this(limits);
        this.revision = revision;
        this.compacted = compacted;
        eventsSince = compacted + 1;
        this.live = live;
        pastIndex = pastIndex.withAll(indexedAmong(past));
        changes = changes.withAll(known);
        pastTotals = changes.ended();
        for (StoredPair pair : live) {
            liveTotals = liveTotals.plus(Totals.ofLive(pair));
        }
    }

    /** Returns the current state. */
    public StoreView view() {
        assert isRecorded() : "revision " + revision + " is incomplete";
        PastVersions past = new PastVersions(pastIndex, changes, compacted, limits.indexStride());
        Versions versions = new Versions(revision, compacted, eventsSince, live, liveTotals, past, pastTotals);
        return new StoreView(versions, leases, auth, limits);
    }

    public StoreLimits limits() {
        return limits;
    }

    public long revision() {
        return revision;
    }

    public long compacted() {
        return compacted;
    }

    public LeaseTable leases() {
        return leases;
    }

    /** Replaces the leases. Keys are attached and detached when their changes are recorded. */
    public void setLeases(LeaseTable next) {
        leases = next;
    }

    public AuthState auth() {
        return auth;
    }

    public void setAuth(AuthState next) {
        auth = next;
    }

    /**
     * Begins the next revision.
     *
     * @param made changes of different keys that lead to {@code pairs}. They must be in order of keys, because a
     *     snapshot does not preserve any other order
     */
    public void advance(CountedTree<StoredPair> pairs, Iterator<Change> made) {
        revision++;
        live = pairs;
        unrecorded.add(new Unrecorded(made, false));
    }

    /** Begins the next revision, which removes the pairs of a lease that has ended. They must be in order of keys. */
    public void advanceByRemoving(Iterator<StoredPair> pairs) {
        long next = ++revision;
        unrecorded.add(new Unrecorded(Iterators.map(pairs, pair -> Change.of(next, pair, null)), true));
    }

    /** Whether all revisions that were begun are complete. */
    public boolean isRecorded() {
        return unrecorded.isEmpty();
    }

    /** Records the next changes of the revisions that were begun. */
    public void recordBatch() {
        int remaining = limits.changesPerBatch();
        while (remaining > 0 && !unrecorded.isEmpty()) {
            Unrecorded first = unrecorded.peek();
            List<Change> batch = new ArrayList<>(1);
            for (; remaining > 0 && first.changes().hasNext(); remaining--) {
                batch.add(first.changes().next());
            }
            if (first.removesPairs()) {
                live = live.withoutAll(batch.stream().map(Change::before).toList());
            } else {
                leases = leases.withChanges(batch);
            }
            record(batch);
            if (!first.changes().hasNext()) {
                unrecorded.remove();
            }
        }
    }

    private void record(List<Change> batch) {
        pastIndex = pastIndex.withAll(indexedAmong(batch));
        RunningTotals totals = new RunningTotals(liveTotals);
        ChangeQueue appended = changes.withAll(batch, totals::apply);
        liveTotals = totals.value();
        pastTotals = pastTotals.plus(appended.ended().minus(changes.ended()));
        changes = appended;
    }

    private List<HistoricalVersion> indexedAmong(List<? extends Change> candidates) {
        List<HistoricalVersion> indexed = new ArrayList<>();
        for (Change change : candidates) {
            if (change instanceof HistoricalVersion version && PastVersions.isIndexed(version, limits.indexStride())) {
                indexed.add(version);
            }
        }
        return indexed;
    }

    /** Discards the pairs that ended at or before this revision, in logarithmic time. */
    public void compact(long at) {
        assert at > compacted && at <= revision : "compacted at " + at + " of " + compacted + " to " + revision;
        compacted = at;
        eventsSince = at;
        sweepEnd = changes.indexOf(at + 1);
        pastTotals = changes.endedFrom(sweepEnd);
    }

    /** Whether all compacted pairs have been released. */
    public boolean isSwept() {
        return sweepStart == sweepEnd;
    }

    /** Releases the next compacted pairs. The changes of the compacted revision stay, because it can be watched. */
    public void sweepBatch() {
        int end = sweepStart + Math.min(sweepEnd - sweepStart, limits.changesPerBatch());
        List<HistoricalVersion> ended =
                indexedAmong(new ComputedList<>(end - sweepStart, i -> changes.get(sweepStart + i)));
        // The changes of one revision are in order of keys already.
        if (!ended.isEmpty()
                && ended.get(0).revision() != ended.get(ended.size() - 1).revision()) {
            ended.sort(HistoricalVersion.BY_KEY);
        }
        pastIndex = pastIndex.withoutAll(ended);

        int firstKept = Math.min(end, changes.indexOf(compacted));
        ChangeQueue swept = changes.withoutPreviousValues(Math.max(sweepStart, firstKept), end)
                .from(firstKept);
        int shift = changes.end() - swept.end();
        changes = swept;
        sweepStart = end - shift;
        sweepEnd -= shift;
    }
}
