package dev.seaworthy.kv.store;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.ByteText;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.mvcc.Change;
import dev.seaworthy.kv.mvcc.HistoricalVersion;
import dev.seaworthy.kv.mvcc.History;
import dev.seaworthy.kv.mvcc.LeaseTable;
import dev.seaworthy.kv.mvcc.LivePairs;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.mvcc.StoredPair;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a store from the history of another one, and keeps its revisions. The changes are added in order of revisions,
 * each key at most once per revision. Changes up to the last compaction only determine the pairs that were present
 * then.
 *
 * <p>Every method throws an {@link IllegalArgumentException} if the history is not possible. Not thread safe.
 */
public final class StoreBuilder {
    /** Leaves more revisions than a cluster can use before they overflow. */
    private static final long BUMPED_REVISION_MAX = 1L << 62;

    private final long compacted;
    private final List<Change> changes = new ArrayList<>();
    private final List<HistoricalVersion> past = new ArrayList<>();
    private CountedTree<StoredPair> live = LivePairs.empty(StoreLimits.DEFAULT);
    private LeaseTable leases = LeaseTable.DISABLED;
    private boolean mentionsLeases;
    private AuthState auth = AuthState.NONE;
    private long revision;

    /** @param compacted the revision of the last compaction; 0 if there was none */
    public StoreBuilder(long compacted) {
        this.compacted = compacted;
        revision = Math.max(1, compacted);
    }

    /** Adds a lease with its full time to live, counted from cluster time 0. Leases come before the pairs. */
    public void addLease(long id, long ttlSeconds) {
        if (leases.get(id) != null) {
            throw new IllegalArgumentException("lease " + id + " twice");
        }
        LeaseCommand.Grant grant = new LeaseCommand.Grant(id, ttlSeconds);
        leases = leases.with(Lease.renewed(grant.id(), grant.ttlSeconds(), 0));
        mentionsLeases = true;
    }

    /** Executes a command about users and roles. */
    public void add(AuthCommand command) {
        KvReply.Reason objection = auth.rejectionReason(command);
        if (objection != null) {
            throw new IllegalArgumentException(command + ": " + objection);
        }
        auth = auth.apply(command);
    }

    /** Adds the pair that its {@code modRevision} left. */
    public void put(KeyValue pair) {
        KeyRange.checkKey(pair.key());
        long since = pair.modRevision() - pair.createRevision();
        if (pair.createRevision() < 2
                || since < 0
                || pair.version() < (since == 0 ? 1 : 2)
                || pair.version() > since + 1) {
            throw new IllegalArgumentException("impossible revisions: " + pair);
        }
        mentionsLeases |= pair.lease() != 0;
        change(pair.modRevision(), pair.key(), StoredPair.of(pair));
    }

    /** Adds the removal of a key. If the key is absent, only the revision counts. */
    public void delete(byte[] key, long at) {
        if (LivePairs.get(live, key) == null) {
            revision = Math.max(revision, at);
        } else {
            change(at, key, null);
        }
    }

    /**
     * Returns a store with the current pairs, leases and users of another one, at a revision that is higher by
     * {@code amount}, and compacted at that revision. Pairs keep their own revisions. If authentication is enabled, its
     * revision rises as far, so that no token for a lost password fits a new one.
     *
     * @throws IllegalArgumentException if the amount is negative, or the revision would exceed 2^62
     */
    public static KvStateMachine withBumpedRevision(StoreView store, long amount) {
        requireBumpable(store, amount);
        long bumped = store.revision() + amount;
        History history = new History(bumped, bumped, store.live(), List.of(), List.of(), store.limits());
        history.setLeases(store.leaseState());
        history.setAuth(store.auth().enabled() ? store.auth().atLeastAt(bumped) : store.auth());
        return new KvStateMachine(new KvStore(history));
    }

    /** Throws as {@link #withBumpedRevision} does. */
    public static void requireBumpable(StoreView store, long amount) {
        if (amount < 0 || amount > BUMPED_REVISION_MAX - store.revision()) {
            throw new IllegalArgumentException("revision " + store.revision() + " can be raised by 1 to "
                    + (BUMPED_REVISION_MAX - store.revision()) + ", not by " + amount);
        }
    }

    private void change(long at, byte[] key, StoredPair after) {
        StoredPair before = LivePairs.get(live, key);
        if (before != null && before.modRevision() >= at) {
            throw new IllegalArgumentException(
                    ByteText.of(key) + " changes at " + at + " after " + before.modRevision());
        }
        live = after == null ? live.withoutAll(List.of(before)) : live.withAll(List.of(after));
        if (at <= compacted) {
            return;
        }
        if (at < revision) {
            throw new IllegalArgumentException("revision " + at + " comes after " + revision);
        }
        revision = at;
        Change change = Change.of(at, before, after);
        changes.add(change);
        if (change instanceof HistoricalVersion ended) {
            past.add(ended);
        }
    }

    /**
     * Returns the store. A key whose lease has not been added keeps the lease id and never expires, as in etcd. The
     * builder must not be used afterwards.
     */
    public KvStateMachine finish() {
        changes.sort(Change.ORDER);
        past.sort(HistoricalVersion.BY_KEY);
        History history = new History(revision, compacted, live, past, changes, StoreLimits.DEFAULT);
        if (mentionsLeases) {
            history.setLeases(attached());
        }
        history.setAuth(auth);
        return new KvStateMachine(new KvStore(history));
    }

    private LeaseTable attached() {
        LeaseTable attached = leases.enable();
        for (StoredPair pair : live) {
            long lease = pair.lease();
            if (lease != 0 && attached.get(lease) == null) {
                attached = attached.with(Lease.renewed(lease, Lease.TTL_SECONDS_MAX, 0));
            }
            attached = attached.withChanges(List.of(pair));
        }
        return attached;
    }
}
