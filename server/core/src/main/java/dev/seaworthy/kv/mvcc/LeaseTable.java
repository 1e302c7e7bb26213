package dev.seaworthy.kv.mvcc;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.SortedTree;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.tree.CountedTree;
import dev.seaworthy.kv.tree.TreeBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The leases of a store and the keys attached to them. Immutable, so that views can share it with the store.
 *
 * @param enabled whether commands may mention leases
 * @param byId every lease by its id
 * @param byDeadline the same leases, the next one to expire first
 * @param attached the pairs that have a lease, in order of leases and keys
 * @param totals the digest of all leases
 */
public record LeaseTable(
        boolean enabled,
        SortedTree<Long, Lease> byId,
        SortedTree<Lease, Lease> byDeadline,
        CountedTree<StoredPair> attached,
        Totals totals) {
    /** By deadline, then by id. */
    static final Comparator<Lease> ORDER =
            Comparator.comparingLong(Lease::deadlineNanos).thenComparingLong(Lease::id);

    private static final Comparator<StoredPair> BY_LEASE =
            Comparator.comparingLong(StoredPair::lease).thenComparing(StoredPair::compareKey);

    public static final LeaseTable DISABLED = new LeaseTable(
            false,
            SortedTree.empty(Long::compare),
            SortedTree.empty(ORDER),
            CountedTree.empty(BY_LEASE, StoreLimits.DEFAULT.nodeCapacity()),
            Totals.ZERO);

    public LeaseTable enable() {
        return new LeaseTable(true, byId, byDeadline, attached, totals);
    }

    public Lease get(long id) {
        return byId.get(id);
    }

    /** Returns the lease that expires next, or null if there is none. */
    public Lease next() {
        return byDeadline.size() == 0 ? null : byDeadline.first().value();
    }

    /** Adds a lease, or replaces the one with the same id. */
    public LeaseTable with(Lease lease) {
        Lease before = byId.get(lease.id());
        SortedTree<Lease, Lease> others = before == null ? byDeadline : byDeadline.without(before);
        return new LeaseTable(
                enabled,
                byId.with(lease.id(), lease),
                others.with(lease, lease),
                attached,
                totals.minus(totalsOf(before)).plus(totalsOf(lease)));
    }

    /** Removes a lease, and detaches its keys. */
    public LeaseTable without(Lease lease) {
        return new LeaseTable(
                enabled,
                byId.without(lease.id()),
                byDeadline.without(lease),
                pairsOf(lease.id()).remainder(),
                totals.minus(totalsOf(byId.get(lease.id()))));
    }

    private static Totals totalsOf(Lease lease) {
        return lease == null ? Totals.ZERO : Totals.of(lease.digest(), 0);
    }

    /** Detaches the pairs that these changes end, and attaches those that they make. Each key occurs once. */
    public LeaseTable withChanges(List<? extends Change> changes) {
        List<StoredPair> ended = new ArrayList<>();
        List<StoredPair> made = new ArrayList<>();
        for (Change change : changes) {
            addIfLeased(change.before(), ended);
            addIfLeased(change.after(), made);
        }
        if (ended.isEmpty() && made.isEmpty()) {
            return this;
        }
        ended.sort(BY_LEASE);
        made.sort(BY_LEASE);
        return new LeaseTable(
                enabled, byId, byDeadline, attached.withoutAll(ended).withAll(made), totals);
    }

    /** Attaches pairs to their leases. Sorts the list in place, because it may be too large to copy. */
    LeaseTable withAttached(List<StoredPair> leased) {
        leased.sort(BY_LEASE);
        TreeBuilder<StoredPair> all = new TreeBuilder<>(attached);
        leased.forEach(all::add);
        return new LeaseTable(enabled, byId, byDeadline, all.build(), totals);
    }

    private static void addIfLeased(StoredPair pair, List<StoredPair> leased) {
        if (pair != null && pair.lease() != 0) {
            leased.add(pair);
        }
    }

    /** Returns the pairs attached to a lease, in order of keys. */
    public CountedTree.Slice<StoredPair> pairsOf(long id) {
        return attached.slice(pair -> Long.compare(pair.lease(), id), pair -> pair.lease() <= id ? -1 : 1);
    }

    /** Returns the keys attached to a lease, in order. */
    public List<byte[]> keysOf(long id) {
        List<byte[]> keys = new ArrayList<>();
        pairsOf(id).forEach(pair -> keys.add(pair.key()));
        return keys;
    }

    /** Adds the leases to the digest of something larger, which does not change as long as leases are disabled. */
    public Digest addTo(Digest larger) {
        if (!enabled) {
            return larger;
        }
        return totals.addTo(new Digest(larger.high(), larger.low()));
    }
}
