package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.EventBatch;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.HashReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.PairView;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The state of a store at one moment, unaffected by later changes. A read at revision r sees the pairs with modRevision
 * &lt;= r &lt; end. Thread safe: any thread can read it for as long as it likes. As long as a view is referenced, all
 * pairs in it stay in memory.
 */
public final class StoreView {
    /** A lease and its places in two trees. */
    private static final long LEASE_BYTES = 160;

    private final Versions versions;
    private final LeaseTable leases;
    private final AuthState auth;
    private final StoreLimits limits;

    public StoreView(Versions versions, LeaseTable leases, AuthState auth, StoreLimits limits) {
        this.versions = versions;
        this.leases = leases;
        this.auth = auth;
        this.limits = limits;
    }

    /** The store's revision; 1 if nothing was ever written. */
    public long revision() {
        return versions.revision();
    }

    /** Reads below this revision are refused; 0 if nothing was ever compacted. */
    public long compacted() {
        return versions.compacted();
    }

    /** Number of keys present. */
    public int size() {
        return Math.toIntExact(versions.liveTotals().count());
    }

    /**
     * False while a member loads a snapshot for which it has freed the memory of its pairs. Revisions, sizes, leases
     * and users are then still known, but methods that read keys or events must not be called.
     */
    public boolean hasPairs() {
        return live() != null;
    }

    public StoreView withoutPairs() {
        Versions totals = new Versions(
                revision(), compacted(), eventsSince(), null, versions.liveTotals(), null, versions.pastTotals());
        return new StoreView(
                totals,
                new LeaseTable(hasLeases(), leases.byId(), leases.byDeadline(), null, leases.totals()),
                auth,
                limits);
    }

    /**
     * About how many bytes of memory the store takes: all pairs, their versions since the compaction, and leases.
     * Deleting all keys raises it by at most a quarter, because very small pairs are counted as larger than they are.
     */
    public long footprint() {
        Totals live = versions.liveTotals();
        long ifDeleted = live.footprint() + live.count() * HistoricalVersion.OVERHEAD_BYTES;
        return Math.max(live.footprint(), ifDeleted * 4 / 5)
                + versions.pastTotals().footprint()
                + LEASE_BYTES * leaseCount();
    }

    /** Whether {@linkplain LeaseCommand.Enable leases are allowed}. */
    public boolean hasLeases() {
        return leases.enabled();
    }

    /** Returns the lease with this id, or null if there is none. */
    public Lease lease(long id) {
        return leases.get(id);
    }

    /** Whether the time of a lease is over at this cluster time, so that a leader should propose to end it. */
    public boolean hasDueLease(long clusterNanos) {
        Lease next = leases.next();
        return next != null && next.deadlineNanos() <= clusterNanos && lease(Lease.STANDBY) == null;
    }

    /** Returns all leases, the next one to expire first. */
    public List<Lease> leases() {
        List<Lease> all = new ArrayList<>(leases.byDeadline().size());
        leases.byDeadline().forEach(entry -> all.add(entry.value()));
        return all;
    }

    /** Number of leases. */
    public int leaseCount() {
        return leases.byId().size();
    }

    /** Returns the keys attached to a lease, in order. */
    public List<byte[]> keysOf(long lease) {
        return leases.keysOf(lease);
    }

    /** The users and roles. */
    public AuthState auth() {
        return auth;
    }

    /**
     * Whether a user may read all keys of a range.
     *
     * @param by the authenticated user, or null if anonymous, which suffices while authentication is disabled
     */
    public boolean mayRead(Identity by, KeyRange keys) {
        return !auth.enabled() || PermissionChecker.rejectionReason(this, by, Range.of(keys)) == null;
    }

    /**
     * Answers a user's query as {@link #query} does, or refuses it.
     *
     * @param by the authenticated user, or null if anonymous, which suffices while authentication is disabled
     */
    public KvReply answer(Identity by, KvQuery query) {
        Reason rejectionReason = auth.enabled() ? PermissionChecker.rejectionReason(this, by, query) : null;
        return rejectionReason == null ? query(query) : refusal(rejectionReason);
    }

    /**
     * Like {@link #answer(Identity, KvQuery)}, but also refuses with {@link Reason#REPLY_TOO_LARGE}, without building
     * the reply, if its {@linkplain KvReply#footprint footprint} would exceed {@code footprintMax} bytes.
     */
    public KvReply answer(Identity by, KvQuery query, long footprintMax) {
        if (!(query instanceof Range || query instanceof Transaction transaction && transaction.isReadOnly())) {
            return answer(by, query);
        }
        Reason rejectionReason = auth.enabled() ? PermissionChecker.rejectionReason(this, by, query) : null;
        return rejectionReason == null
                ? new Execution(this, footprintMax).run((KvOperation) query)
                : refusal(rejectionReason);
    }

    /**
     * Returns the pairs that the reply to a range would contain, however many they are, without checking permissions.
     * In ascending order of keys, the iterator needs constant memory; in any other order, a reference per pair. It is
     * not thread safe.
     *
     * @throws IllegalArgumentException if the range's revision is compacted or does not exist yet
     */
    public Iterator<KeyValue> pairs(Range range) {
        Reason rejectionReason = rejectionReason(range.revision());
        if (rejectionReason != null) {
            throw new IllegalArgumentException("revision " + range.revision() + " cannot be read: " + rejectionReason);
        }
        long at = range.revision() == 0 ? revision() : range.revision();
        RangeSelector selector = new RangeSelector(range, versions.pairs(range.keys(), at));
        return Iterators.map(Iterators.untilNull(selector::next), selector::copy);
    }

    /**
     * All events from this revision on are known. Earlier ones may have been compacted: it is the revision of the last
     * compaction, or the one after that if this member was restored from a snapshot since.
     */
    public long eventsSince() {
        return versions.eventsSince();
    }

    /** Visits the events from a revision on, which must not be before {@link #eventsSince}. */
    public void visitEvents(long from, Consumer<Event> visitor) {
        ChangeQueue changes = versions.changes();
        for (int i = changes.indexOf(Math.max(from, eventsSince())); i < changes.end(); i++) {
            visitor.accept(changes.get(i).event(compacted()));
        }
    }

    /** Like {@link #visitEvents(long, Consumer)}, but passes each large revision as a whole, in logarithmic time. */
    public void visitEvents(long from, Consumer<Event> visitor, Consumer<LargeRevision> largeVisitor) {
        new EventReader(versions, limits.changesPerBatch()).visit(from, visitor, largeVisitor);
    }

    /**
     * Reads events of the past. Looks at a limited number of changes, so the batch may be empty although there are
     * more.
     *
     * @param from the first revision, not before {@link #eventsSince}
     * @param bytesMax ends the batch after the revision with which its events occupy as much memory
     */
    public EventBatch events(KeyRange keys, long from, long bytesMax) {
        return new EventReader(versions, limits.changesPerBatch()).read(keys, from, bytesMax);
    }

    public StoreLimits limits() {
        return limits;
    }

    public LeaseTable leaseState() {
        return leases;
    }

    public Versions versions() {
        return versions;
    }

    public CountedTree<StoredPair> live() {
        return versions.live();
    }

    /** The number of past pairs since the compaction. */
    public int pastSize() {
        return Math.toIntExact(versions.pastTotals().count());
    }

    /**
     * Answers a query without checking permissions. The reply may share byte arrays with the store, so callers must not
     * modify them.
     *
     * <p>A range takes logarithmic time, plus time for the pairs that it returns, filters out or sorts. A count or a
     * {@link HashAt} at an earlier revision also takes time for the changes since then.
     */
    public KvReply query(KvQuery query) {
        if (query instanceof UserQuery users) {
            return answer(users.by(), users.query());
        }
        if (query instanceof HashAt hash) {
            return hashAt(hash.revision());
        }
        if (query instanceof Transaction transaction) {
            return transaction.isReadOnly() ? new Execution(this).run(transaction) : refusal(Reason.MALFORMED);
        }
        return new Execution(this).run((Range) query);
    }

    /**
     * Returns the {@linkplain KvReply#footprint footprint} that the reply to an operation would have in this state, or
     * somewhat more; for a transaction, that of both branches. Takes no time for operations that return no pairs.
     */
    public long footprint(KvOperation operation) {
        List<Put> written = new ArrayList<>();
        if (operation instanceof Transaction transaction) {
            addPuts(transaction, written);
        }
        return footprint(operation, written);
    }

    private static void addPuts(Transaction transaction, List<Put> puts) {
        for (List<KvOperation> branch : branches(transaction)) {
            for (KvOperation inner : branch) {
                if (inner instanceof Put put) {
                    puts.add(put);
                } else if (inner instanceof Transaction nested) {
                    addPuts(nested, puts);
                }
            }
        }
    }

    /** @param written what ranges may find besides the pairs of this state */
    private long footprint(KvOperation operation, List<Put> written) {
        if (operation instanceof Range range) {
            return new Execution(this).measure(range) + footprint(range, written);
        } else if (operation instanceof Put put) {
            return put.previous() ? footprint(KeyRange.single(put.key())) : 0;
        } else if (operation instanceof DeleteRange delete) {
            return delete.previous() ? footprint(delete.keys()) : 0;
        }
        long sum = 0;
        for (List<KvOperation> branch : branches((Transaction) operation)) {
            for (KvOperation inner : branch) {
                sum += footprint(inner, written);
            }
        }
        return sum;
    }

    private static long footprint(Range range, List<Put> written) {
        if (range.revision() != 0 || range.form() == Range.Form.COUNT) {
            return 0;
        }
        long sum = 0;
        for (Put put : written) {
            // A put without a value keeps a pair that has been counted already.
            if (put.value() != null && range.keys().contains(put.key())) {
                KeyValue pair = new KeyValue(put.key(), put.value(), 0, 0, 0);
                sum += (range.form() == Range.Form.KEYS ? pair.withoutValue() : pair).footprint();
            }
        }
        return sum;
    }

    private long footprint(KeyRange keys) {
        long sum = 0;
        for (StoredPair pair : LivePairs.slice(live(), keys)) {
            sum += pair.copyFootprint();
        }
        return sum;
    }

    private static List<List<KvOperation>> branches(Transaction transaction) {
        return List.of(transaction.then(), transaction.otherwise());
    }

    /**
     * Whether an operation concerns at most {@code pairsMax} pairs, whichever branch of a transaction is taken; false
     * for ranges at earlier revisions. Visits no pairs.
     */
    public boolean isShort(KvOperation operation, int pairsMax) {
        return remainingPairs(operation, pairsMax) >= 0;
    }

    /** Returns how many of the pairs allowed are left after an operation; negative if it concerns more. */
    private int remainingPairs(KvOperation operation, int allowed) {
        if (operation instanceof Range range) {
            boolean now = range.revision() == 0 || range.revision() == revision();
            return now || range.keys().isSingle() ? remainingPairs(range.keys(), allowed) : -1;
        } else if (operation instanceof DeleteRange delete) {
            return remainingPairs(delete.keys(), allowed);
        } else if (operation instanceof Put) {
            return allowed - 1;
        }
        Transaction transaction = (Transaction) operation;
        int left = allowed;
        for (Compare condition : transaction.conditions()) {
            left = left < 0 ? left : remainingPairs(condition.keys(), left);
        }
        for (List<KvOperation> branch : branches(transaction)) {
            for (KvOperation inner : branch) {
                left = left < 0 ? left : remainingPairs(inner, left);
            }
        }
        return left;
    }

    private int remainingPairs(KeyRange keys, int allowed) {
        return allowed - (keys.isSingle() ? 1 : LivePairs.count(live(), keys));
    }

    public Refusal refusal(Reason reason) {
        return new Refusal(revision(), compacted(), reason);
    }

    /** Returns why a revision cannot be read, or null if it can. Revision 0 stands for the newest. */
    public Reason rejectionReason(long asked) {
        if (asked > revision()) {
            return Reason.FUTURE_REVISION;
        }
        return asked != 0 && asked < compacted() ? Reason.COMPACTED : null;
    }

    private KvReply hashAt(long asked) {
        Reason rejectionReason = rejectionReason(asked);
        if (rejectionReason != null) {
            return refusal(rejectionReason);
        }
        long at = asked == 0 ? revision() : asked;
        return new HashReply(revision(), compacted(), at, versions.digestAt(at));
    }

    /** Visits the pairs that were present at a revision, in order of keys. It must not be before {@link #compacted}. */
    public void visit(KeyRange keys, long at, Consumer<KeyValue> visitor) {
        versions.pairs(keys, at).forEachRemaining(pair -> visitor.accept(pair.pair()));
    }

    CountedTree.Slice<? extends PairView> pairsOfLease(long lease) {
        return leaseState().pairsOf(lease);
    }
}
