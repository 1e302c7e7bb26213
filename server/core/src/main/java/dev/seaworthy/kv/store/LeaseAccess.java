package dev.seaworthy.kv.store;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.mvcc.PermissionChecker;
import dev.seaworthy.kv.mvcc.StoreView;
import java.util.List;

/**
 * Decides, by etcd's rules, which users may renew and list leases. The state machine does not check this: one entry
 * renews the leases of many users, so a member checks here before it proposes. Thread-safe.
 */
public final class LeaseAccess {
    private LeaseAccess() {}

    /**
     * Returns why a user may not renew leases, or null if it may. That takes write permission for all of their keys.
     *
     * @param by null if anonymous
     */
    public static Reason objectionToRenewing(StoreView store, Identity by, List<Long> leases) {
        if (!store.auth().enabled()) {
            return null;
        }
        return PermissionChecker.objection(store, by, checker -> leases.stream().allMatch(checker::writesAllOf));
    }

    /**
     * Returns why a user may not list the leases, or null if it may. That takes read permission for all keys that are
     * attached to any lease.
     *
     * @param by null if anonymous
     */
    public static Reason objectionToListing(StoreView store, Identity by) {
        if (store.mayRead(by, KeyRange.all())) {
            return null;
        }
        Reason unknown = store.auth().rejectionReason(by);
        if (unknown != null) {
            return unknown;
        }
        boolean permitted = store.leases().stream()
                .allMatch(lease ->
                        store.keysOf(lease.id()).stream().allMatch(key -> store.mayRead(by, KeyRange.single(key))));
        return permitted ? null : Reason.PERMISSION_DENIED;
    }
}
