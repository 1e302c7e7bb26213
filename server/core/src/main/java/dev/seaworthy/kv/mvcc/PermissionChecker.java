package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.PairView;
import dev.seaworthy.kv.Permission.Access;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides what a user may do in one state of the store, by etcd's rules: a user needs read permission for every pair
 * that is revealed, even if a write returns it or a condition compares it. A transaction is checked for everything it
 * could do, not only for what it does.
 *
 * @param store the state in which the request is executed
 * @param user the name of a user that exists in that state
 */
public record PermissionChecker(StoreView store, String user) {
    /** Returns why a command cannot be executed for this user, or null if it can. */
    public static Reason rejectionReason(StoreView store, Identity by, KvCommand command) {
        return objection(store, by, checker -> checker.permits(command));
    }

    /** Returns why a query cannot be answered to this user, or null if it can. */
    static Reason rejectionReason(StoreView store, Identity by, KvQuery query) {
        return objection(store, by, checker -> checker.permits(query));
    }

    /** Returns why this user is not accepted or fails the test, or null if it passes. */
    public static Reason objection(StoreView store, Identity by, Predicate<PermissionChecker> permits) {
        Reason unknown = store.auth().rejectionReason(by);
        return unknown != null || permits.test(new PermissionChecker(store, by.user()))
                ? unknown
                : Reason.PERMISSION_DENIED;
    }

    private boolean permits(KvCommand command) {
        return switch (command) {
            case AuthCommand _ -> store.auth().user(user).isRoot();
            case LeaseCommand.Revoke revoke -> mayTouch(revoke.id()) && writesAllOf(revoke.id());
            case LeaseCommand.Grant grant -> mayTouch(grant.id());
            case KvOperation operation -> permits(operation);
            // A compaction. Members propose it only for root, but existing logs have those of other users.
            default -> true;
        };
    }

    /** Whether the user may grant or revoke a lease without keys. One of them decides over the keys of all others. */
    private boolean mayTouch(long lease) {
        return lease != Lease.STANDBY || store.auth().user(user).isRoot();
    }

    private boolean permits(KvQuery query) {
        return query instanceof KvOperation operation
                ? permits(operation)
                : store.auth().user(user).isRoot();
    }

    private boolean permits(KvOperation operation) {
        if (operation instanceof Put put) {
            KeyRange key = KeyRange.single(put.key());
            return canAccess(Access.WRITE, key)
                    && (!put.previous() || canAccess(Access.READ, key))
                    && (put.lease() == 0 || writesAllOf(put.lease()));
        } else if (operation instanceof DeleteRange delete) {
            return canAccess(Access.WRITE, delete.keys())
                    && (!delete.previous() || canAccess(Access.READ, delete.keys()));
        } else if (operation instanceof Range range) {
            return canAccess(Access.READ, range.keys());
        }
        Transaction transaction = (Transaction) operation;
        return transaction.conditions().stream().allMatch(it -> canAccess(Access.READ, it.keys()))
                && permitsAll(transaction.then())
                && permitsAll(transaction.otherwise());
    }

    private boolean permitsAll(List<KvOperation> operations) {
        return operations.stream().allMatch(this::permits);
    }

    /** Whether the user could delete all keys of a lease. Otherwise others' keys could be made to end with it. */
    public boolean writesAllOf(long lease) {
        return writesAll(store.pairsOfLease(lease));
    }

    /** A lease may have millions of keys, so whole ranges are checked, and halved only where that fails. */
    private boolean writesAll(CountedTree.Slice<? extends PairView> pairs) {
        if (pairs.size() <= 1) {
            return pairs.size() == 0
                    || canAccess(Access.WRITE, KeyRange.single(pairs.get(0).key()));
        }
        byte[] last = pairs.get(pairs.size() - 1).key();
        int half = pairs.size() / 2;
        return canAccess(Access.WRITE, new KeyRange(pairs.get(0).key(), Arrays.copyOf(last, last.length + 1)))
                || writesAll(pairs.subSlice(0, half)) && writesAll(pairs.subSlice(half, pairs.size()));
    }

    private boolean canAccess(Access access, KeyRange keys) {
        return store.auth().permits(user, access, keys);
    }
}
