package dev.seaworthy.service.move;

import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.server.recovery.Standby;
import dev.seaworthy.service.remote.KvClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Keeps the leases of the new cluster as those of the old one. To be used by one thread. */
final class LeaseMirror {
    private static final int RENEWALS_AT_ONCE = 1000;
    /** For a lease that has ended before its keys were put here. The removal of its keys is still to come. */
    private static final long PASSING_SECONDS = 60;

    /** Our members raise a shorter time to live to this, which an etcd with short election timeouts does not. */
    private static final long TTL_SECONDS_MIN = 2;

    private final MirrorEndpoint source;
    private final MirrorEndpoint target;
    private final Set<Long> known;
    /** The leases that are known to have the same time to live in both clusters. */
    private final Set<Long> compared = new HashSet<>();

    LeaseMirror(MirrorEndpoint source, MirrorEndpoint target) {
        this.source = source;
        this.target = target;
        known = target.leases();
    }

    /** Grants the lease if it is not there yet. */
    void require(long id) {
        if (id == 0 || known.contains(id)) {
            return;
        }
        var lease = source.lease(id);
        long ttl = lease.getTTL() < 0 ? PASSING_SECONDS : lease.getGrantedTTL();
        LeaseGrantRequest grant =
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build();
        while (known.add(id)) {
            try {
                var _ = target.client().callMutating(LeaseGrpc.getLeaseGrantMethod(), grant);
            } catch (KvClientException e) {
                if (e.kind() != KvClientException.Kind.REFUSED || !target.hasLease(id)) {
                    known.remove(id);
                    target.waitsAfter(e);
                }
            }
        }
    }

    /**
     * Makes the leases equal, for a moment at which the keys are.
     *
     * @throws MoveException if a lease with keys has another time to live here
     */
    void compare() {
        Set<Long> wanted = source.leases();
        Set<Long> here = target.leases();
        known.retainAll(here);
        known.addAll(here);
        for (long id : wanted) {
            if (id != Standby.LEASE && here.contains(id) && !compared.contains(id)) {
                revokeIfOtherTtl(id);
            }
            require(id);
            compared.add(id);
        }
        endOthers(here, wanted);
    }

    /** The old cluster may have granted the id a second time, between two looks at its leases. */
    private void revokeIfOtherTtl(long id) {
        long expected = source.lease(id).getGrantedTTL();
        var found = target.lease(id);
        if (expected <= 0 || grantable(expected) == grantable(found.getGrantedTTL())) {
            return;
        }
        if (found.getKeysCount() > 0) {
            throw new MoveException("lease " + Long.toHexString(id) + " has a time to live of " + expected
                    + " s in the old cluster and of " + found.getGrantedTTL() + " s in the new one"
                    + MoveException.ANEW);
        }
        revoke(id);
    }

    private static long grantable(long ttlSeconds) {
        return Math.max(TTL_SECONDS_MIN, Math.min(ttlSeconds, Lease.TTL_SECONDS_MAX));
    }

    /** Ends the leases that have ended in the old cluster. No revision may be on its way. */
    void endOld() {
        endOthers(Set.copyOf(known), source.leases());
    }

    private void endOthers(Set<Long> here, Set<Long> wanted) {
        for (long id : here) {
            // One that still has keys ends when the old cluster's removal of these arrives, or else by itself.
            if (id != Standby.LEASE && !wanted.contains(id) && target.lease(id).getKeysCount() == 0) {
                revoke(id);
            }
        }
    }

    void revoke(long id) {
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        try {
            var _ = target.call(LeaseGrpc.getLeaseRevokeMethod(), request);
        } catch (KvClientException refused) {
            // An attempt whose answer was lost may have ended it.
            if (target.hasLease(id)) {
                throw refused;
            }
        }
        known.remove(id);
        compared.remove(id);
    }

    /** Ends the standby: all leases begin anew, and end by themselves from now on. */
    void release() {
        List<Long> all = new ArrayList<>(target.leases());
        for (int from = 0; from < all.size(); from += RENEWALS_AT_ONCE) {
            List<Long> some = all.subList(from, Math.min(from + RENEWALS_AT_ONCE, all.size()));
            var _ = target.call(
                    LeaseGrpc.getSeaworthyRenewMethod(),
                    SeaworthyRenewRequest.newBuilder().addAllIDs(some).build());
        }
        revoke(Standby.LEASE);
    }
}
