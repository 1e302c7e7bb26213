package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import java.util.List;

/**
 * The plan of a transaction. All conditions are evaluated and all objections are found before anything is executed, so
 * the transaction is executed completely or not at all.
 *
 * @param succeeded whether the conditions hold
 * @param operations the operations of the chosen list
 * @param inner the plans of those operations that are transactions, in order
 */
record TransactionPlan(boolean succeeded, List<KvOperation> operations, List<TransactionPlan> inner) {

    /** Plans a single operation. */
    static TransactionPlan of(KvOperation operation) {
        return new TransactionPlan(true, List.of(operation), List.of());
    }

    /** Returns why the plan cannot be executed, or null if it can. */
    Reason rejectionReason(StoreView store) {
        int transactions = 0;
        for (KvOperation operation : operations) {
            Reason reason = null;
            if (operation instanceof Range range) {
                reason = store.rejectionReason(range.revision());
            } else if (operation instanceof Put put) {
                reason = rejectionReason(put, store);
            } else if (operation instanceof Transaction) {
                reason = inner.get(transactions++).rejectionReason(store);
            }
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }

    private static Reason rejectionReason(Put put, StoreView store) {
        if (put.lease() != 0 && store.lease(put.lease()) == null) {
            return Reason.LEASE_NOT_FOUND;
        }
        return put.needsKey() && LivePairs.get(store.live(), put.key()) == null ? Reason.KEY_NOT_FOUND : null;
    }
}
