package dev.seaworthy.server.lease;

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
                write,
                outcome -> call.end(
                        generated && outcome instanceof Outcome.Unknown
                                ? new Outcome.Unknown<>(Cause.TIMED_OUT)
                                : outcome));
    }

    /** Revokes a lease. */
    public void revoke(LeaseRequest.Revoke request, ActiveCall<Void> call) {
        writer.write(call, Write.of(new LeaseCommand.Revoke(request.id()), call.user(), reply -> null));
    }

    /** Renews a lease with the next batch. */
    public void keepAlive(LeaseRequest.KeepAlive request, ActiveCall<Long> call) {
        if (AccessRules.permits(call, objectionToRenewing(call.user(), List.of(request.id())))) {
            keepAlives.renew(request.id(), call.scope(), call::end);
        }
    }

    /** Renews leases at once. */
    public void renew(LeaseRequest.Renew request, ActiveCall<List<Long>> call) {
        if (request.ids().size() > KvLimits.RENEWALS_MAX) {
            call.reject(Cause.REQUEST_TOO_LARGE);
            return;
        }
        if (AccessRules.permits(call, objectionToRenewing(call.user(), request.ids()))) {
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
