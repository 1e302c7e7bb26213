package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.DeleteReply;
import dev.seaworthy.kv.KvReply.PutReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.TransactionReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Executes one command or query on a view of the store. All writes of a command become one revision, and a command
 * whose reply turns out to be too large has no effect. Not thread safe.
 */
public final class Execution {
    private static final int NUMBERS_BYTES = 32;

    private final StoreView store;
    private final List<Change> puts = new ArrayList<>(1);

    /** What each delete has removed. The pairs are not visited here, because there may be millions. */
    private final List<CountedTree.Slice<StoredPair>> deletes = new ArrayList<>();

    private CountedTree<StoredPair> live;
    private long replyBytes;
    /** How much more the replies to ranges may occupy, in bytes; negative if they exceed the bound. */
    private long footprintLeft;

    private KvOperation root;

    /** Null unless the operation is a transaction. */
    private TransactionPlanner planner;

    /** Null until the plan is complete. */
    private Branch outermost;

    public Execution(StoreView store) {
        this(store, Long.MAX_VALUE);
    }

    /** @param footprintMax a bound on the replies to ranges that is not part of the format, so only for queries */
    public Execution(StoreView store, long footprintMax) {
        this.store = store;
        footprintLeft = footprintMax;
        live = store.live();
    }

    /** Executes an operation at once, if there is nothing against it. Must be called only once. */
    public KvReply run(KvOperation operation) {
        begin(operation);
        return step(new ScanBudget(Long.MAX_VALUE));
    }

    /** The same in {@linkplain #step steps}. */
    public void begin(KvOperation operation) {
        root = operation;
        planner = operation instanceof Transaction transaction ? new TransactionPlanner(transaction, live) : null;
    }

    /** Returns the reply, or null if the budget has ended first. */
    public KvReply step(ScanBudget budget) {
        if (outermost == null) {
            TransactionPlan plan = planner == null ? TransactionPlan.of(root) : planner.step(budget);
            if (plan == null) {
                return null;
            }
            Reason objection = plan.rejectionReason(store);
            if (objection != null) {
                return store.refusal(objection);
            }
            outermost = new Branch(plan);
        }
        TransactionReply reply = outermost.step(budget);
        if (isTooLarge()) {
            puts.clear();
            deletes.clear();
            return store.refusal(Reason.REPLY_TOO_LARGE);
        }
        return reply == null || planner != null ? reply : reply.replies().get(0);
    }

    /** Returns the {@linkplain KvReply#footprint footprint} of the reply to a range, without building the reply. */
    public long measure(Range range) {
        if (store.rejectionReason(range.revision()) != null) {
            return 0;
        }
        long before = footprintLeft;
        select(range, selector(range));
        return isTooLarge() ? 0 : before - footprintLeft;
    }

    /** Whether the execution makes a new revision. */
    public boolean hasChanges() {
        return !puts.isEmpty() || !deletes.isEmpty();
    }

    /** The changes of the next revision, which lead to {@link #live}, in order of keys. */
    public Iterator<Change> changes() {
        long next = store.revision() + 1;
        List<Iterator<Change>> sources = new ArrayList<>(1 + deletes.size());
        if (!puts.isEmpty()) {
            puts.sort(Change.ORDER);
            sources.add(puts.iterator());
        }
        for (CountedTree.Slice<StoredPair> deleted : deletes) {
            sources.add(Iterators.map(deleted.iterator(), pair -> Change.of(next, pair, null)));
        }
        return Iterators.merge(sources, Change.ORDER);
    }

    public CountedTree<StoredPair> live() {
        return live;
    }

    /** The chosen operations of one transaction. Its methods return null if the budget has ended first. */
    private final class Branch {
        private final TransactionPlan plan;
        private final List<KvReply> replies;
        private int transactions;

        // Null unless the next operation has begun.
        private Branch inner;
        private RangeScan scan;

        Branch(TransactionPlan plan) {
            this.plan = plan;
            replies = new ArrayList<>(plan.operations().size());
        }

        public TransactionReply step(ScanBudget budget) {
            while (replies.size() < plan.operations().size() && !isTooLarge()) {
                KvReply reply = execute(plan.operations().get(replies.size()), budget);
                if (reply == null) {
                    return null;
                }
                replies.add(reply);
                inner = null;
                scan = null;
            }
            return new TransactionReply(revision(), plan.succeeded(), replies);
        }

        private KvReply execute(KvOperation operation, ScanBudget budget) {
            if (operation instanceof Put put) {
                return put(put);
            } else if (operation instanceof DeleteRange delete) {
                return delete(delete);
            } else if (operation instanceof Range range) {
                return read(range, budget);
            }
            inner = inner == null ? new Branch(plan.inner().get(transactions++)) : inner;
            return inner.step(budget);
        }

        private KvReply read(Range range, ScanBudget budget) {
            if (scan == null && budget.tryTake(range, live, store.versions())) {
                return range(range, selector(range), () -> count(range));
            }
            scan = scan == null ? new RangeScan(range, live, store.versions()) : scan;
            return scan.step(budget) ? range(range, scan.selector(), scan::count) : null;
        }
    }

    /** Whether the reply exceeds its limit, in which case the execution was abandoned. */
    private boolean isTooLarge() {
        return replyBytes > store.limits().replyBytesMax() || footprintLeft < 0;
    }

    /** The revision that the store would have if the execution ended here. */
    private long revision() {
        return store.revision() + (hasChanges() ? 1 : 0);
    }

    private PutReply put(Put put) {
        StoredPair before = LivePairs.get(live, put.key());
        long next = store.revision() + 1;
        byte[] value = put.value() == null ? before.value() : put.value();
        long lease = put.keepsLease() ? before.lease() : put.lease();
        StoredPair after = StoredPair.of(
                before == null
                        ? new KeyValue(put.key(), value, next, next, 1, lease)
                        : new KeyValue(put.key(), value, before.createRevision(), next, before.version() + 1, lease));
        live = live.withAll(List.of(after));
        puts.add(Change.of(next, before, after));
        if (!put.previous() || before == null) {
            return new PutReply(next, null);
        }
        countReplyBytes(before, before.valueLength());
        return new PutReply(next, before.pair());
    }

    private DeleteReply delete(DeleteRange delete) {
        CountedTree.Slice<StoredPair> deleted = LivePairs.slice(live, delete.keys());
        if (deleted.size() > 0) {
            deletes.add(deleted);
            live = deleted.remainder();
        }
        List<KeyValue> previous = new ArrayList<>();
        if (delete.previous()) {
            for (Iterator<StoredPair> pairs = deleted.iterator(); pairs.hasNext() && !isTooLarge(); ) {
                StoredPair pair = pairs.next();
                countReplyBytes(pair, pair.valueLength());
            }
            if (!isTooLarge()) {
                deleted.forEach(pair -> previous.add(pair.pair()));
            }
        }
        return new DeleteReply(revision(), deleted.size(), previous);
    }

    private KvReply range(Range range, RangeSelector selector, LongSupplier count) {
        List<StoredPair> selected = select(range, selector);
        if (isTooLarge()) {
            return store.refusal(Reason.REPLY_TOO_LARGE);
        }
        List<KeyValue> pairs = new ArrayList<>(selected.size());
        selected.forEach(pair -> pairs.add(selector.copy(pair)));
        boolean more = selector.hasMore();
        boolean selectedAll =
                !more && range.form() != Range.Form.COUNT && range.filter().isNone();
        return new KvReply.RangeReply(revision(), pairs, more, selectedAll ? pairs.size() : count.getAsLong());
    }

    private RangeSelector selector(Range range) {
        return new RangeSelector(
                range,
                range.revision() == 0
                        ? LivePairs.iterator(live, range.keys())
                        : store.versions().pairs(range.keys(), range.revision()));
    }

    private long count(Range range) {
        return range.revision() == 0
                ? LivePairs.count(live, range.keys())
                : store.versions().count(range.keys(), range.revision());
    }

    /** Takes the pairs of a reply without copying them. Stops once the reply is too large. */
    private List<StoredPair> select(Range range, RangeSelector selector) {
        List<StoredPair> selected = new ArrayList<>(1);
        for (StoredPair pair = selector.next(); pair != null && !isTooLarge(); pair = selector.next()) {
            int valueLength = range.form() == Range.Form.KEYS ? 0 : pair.valueLength();
            footprintLeft -= KeyValue.footprint(pair.keyLength(), valueLength);
            countReplyBytes(pair, valueLength);
            selected.add(pair);
        }
        return selected;
    }

    private void countReplyBytes(StoredPair pair, int valueLength) {
        replyBytes += (long) NUMBERS_BYTES + pair.keyLength() + valueLength;
    }
}
