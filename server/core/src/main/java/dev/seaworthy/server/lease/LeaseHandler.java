package dev.seaworthy.server.lease;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.LeaseAccess;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.SeededIds;
import dev.seaworthy.server.leader.CapabilityCheck;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.time.Duration;
import java.util.List;

/**
 * Serves the {@link LeaseRequest}s.
 *
 * @param ids gives the ids of new leases
 */
public record LeaseHandler(ServerContext server, Writer writer, KeepAliveBatcher keepAlives, SeededIds ids) {

    /** Grants a lease. */
    public void grant(LeaseRequest.Grant request, ActiveCall<LeaseRequest.Granted> call) {
        if (request.ttlSeconds() > Lease.TTL_SECONDS_MAX) {
            call.reject(Cause.TTL_TOO_LARGE);
            return;
        }
        boolean generated = request.id() == 0;
        long ttlSeconds = Math.max(server.limits().leases().ttlSecondsMin(), request.ttlSeconds());
        Write<LeaseRequest.Granted> write =
                LeaseWrites.grant(generated ? ids.next() : request.id(), ttlSeconds, call.user());
        // A lease whose id the client has not learned holds no key, and expires: the client may ask for another.
        writer.write(
                call.scope(),
                write.forCall(call),
                outcome -> call.end(
                        generated && outcome instanceof Outcome.Unknown
                                ? new Outcome.Unknown<>(Cause.TIMED_OUT)
                                : outcome));
    }

    /** Revokes a lease. */
    public void revoke(LeaseRequest.Revoke request, ActiveCall<Void> call) {
        writer.write(call, Write.of(new LeaseCommand.Revoke(request.id()), call.user(), request, reply -> null));
    }

    /** Renews a lease with the next batch. */
    public void keepAlive(LeaseRequest.KeepAlive request, ActiveCall<Long> call) {
        if (AccessRules.permits(call, objectionToRenewing(call.user(), List.of(request.id())))) {
            keepAlives.renew(request.id(), call.scope(), call::end);
        }
    }

    /** Renews leases at once, for a client or for a member that relays its batch. */
    public void renew(LeaseRequest.Renew request, ActiveCall<List<Long>> call) {
        if (request.ids().size() > KvLimits.RENEWALS_MAX) {
            call.reject(Cause.REQUEST_TOO_LARGE);
            return;
        }
        boolean anonymousMember = call.call().relayed()
                && call.user() == null
                && server.view().auth().enabled();
        Cause objection =
                anonymousMember ? objectionToAnonymousMember() : objectionToRenewing(call.user(), request.ids());
        if (AccessRules.permits(call, objection)) {
            writer.write(call, LeaseWrites.renew(request.ids(), call.user()));
        }
    }

    private Cause objectionToRenewing(Identity user, List<Long> leases) {
        if (server.view().auth().enabled() && !server.view().hasPairs()) {
            // The permission depends on the lease's keys. The lease could expire during the load, so fail over at once.
            return Cause.TIMED_OUT;
        }
        KvReply.Reason objection = LeaseAccess.objectionToRenewing(server.view(), user, leases);
        return objection == null ? null : Cause.of(objection);
    }

    /**
     * Release 0.2.0 relays renewals without a user. Any client can mark a call as relayed, so such renewals are
     * accepted only while the cluster has such a member.
     */
    private Cause objectionToAnonymousMember() {
        if (!server.isLeader()) {
            return Cause.NOT_LEADER;
        }
        List<PeerStatus> peers = server.raft().status().peers();
        if (peers.stream().anyMatch(peer -> CapabilityCheck.isKnownToLack(peer, Capabilities.AUTHENTICATES_RENEWALS))) {
            return null;
        }
        // The sender's first message to a new leader may be under way. It retries if there is no leader.
        return peers.stream().anyMatch(CapabilityCheck::hasUnknownCapabilities)
                ? Cause.NO_LEADER
                : Cause.NOT_AUTHENTICATED;
    }

    /** Reads a lease. Its keys need read permission. */
    public void timeToLive(LeaseRequest.TimeToLive request, ActiveCall<LeaseRequest.Remaining> call) {
        ReplicaRead.barrier(server, call, () -> {
            StoreView state = server.view();
            Lease lease = state.lease(request.id());
            if (lease == null) {
                call.end(server.done(null));
                return;
            }
            List<byte[]> keys = request.withKeys() ? state.keysOf(lease.id()) : List.of();
            if (!keys.stream().allMatch(key -> state.mayRead(call.user(), KeyRange.single(key)))) {
                call.reject(Cause.PERMISSION_DENIED);
                return;
            }
            long seconds = Duration.ofNanos(lease.leftNanos(server.store().clusterNanos()))
                    .toSeconds();
            call.endRead(
                    server.done(new LeaseRequest.Remaining(seconds, lease.ttlSeconds(), keys)),
                    keys.stream().mapToLong(key -> key.length).sum());
        });
    }

    /** Lists the leases, except those of tokens. */
    public void list(LeaseRequest.ListLeases request, ActiveCall<List<Long>> call) {
        ReplicaRead.barrier(server, call, () -> {
            KvReply.Reason objection = LeaseAccess.objectionToListing(server.view(), call.user());
            if (objection != null) {
                call.reject(Cause.of(objection));
                return;
            }
            List<Long> leases = server.view().leases().stream()
                    .map(Lease::id)
                    .filter(id -> !LeaseIds.isOfToken(id))
                    .toList();
            call.endRead(server.done(leases), (long) Long.BYTES * leases.size());
        });
    }
}
