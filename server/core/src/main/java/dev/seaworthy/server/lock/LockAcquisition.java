package dev.seaworthy.server.lock;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.LockRequest.QueueEntry;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.call.SeededIds;
import dev.seaworthy.server.lease.LeaseWrites;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.util.List;
import java.util.function.Consumer;

/**
 * One call that waits for a lock or campaigns in an election.
 *
 * <pre>
 *   JOINING ──► CHECKING ──► first: done
 *                │    ▲
 *                ▼    │ the predecessor is deleted
 *               WAITING            after a failure or an abort: LEAVING, until the entry is deleted
 * </pre>
 */
final class LockAcquisition {
    private enum Phase {
        /** Granting a lease if the client has named none, and writing the entry. */
        JOINING,
        /** Waiting for a state that is recent enough to determine the head of the queue. */
        CHECKING,
        WAITING,
        LEAVING
    }

    /**
     * What all acquisitions of a member use.
     *
     * @param leaseIds for a lease of its own: clients that share a lease share their entry
     */
    record Shared(KeyWaiters waiters, AbandonedEntries abandoned, SeededIds leaseIds, SeededIds nonces) {}

    private final ServerContext server;
    private final Writer writer;
    private final Shared shared;
    private final LockRequest.Acquire request;
    private final ActiveCall<QueueEntry> call;
    private Phase phase = Phase.JOINING;
    private QueueEntry entry;
    private long joinedRevision;
    private KeyWaiters.Waiter waiter;

    /** See {@link AbandonedEntries#watch}; null until the entry is being written. */
    private Consumer<Outcome<KvReply>> watchedJoin;

    LockAcquisition(
            ServerContext server,
            Writer writer,
            Shared shared,
            LockRequest.Acquire request,
            ActiveCall<QueueEntry> call) {
        this.server = server;
        this.writer = writer;
        this.shared = shared;
        this.request = request;
        this.call = call;
    }

    void start() {
        call.scope().onAbort(this::onAbort);
        if (request.lease() != 0) {
            join(request.lease());
            return;
        }
        long lease = shared.leaseIds().next();
        writer.writeDetached(
                LeaseWrites.grant(lease, server.limits().leases().lockTtlSeconds(), call.user()), granted -> {
                    if (granted.cause() == null) {
                        join(lease);
                    } else {
                        // A lease without keys expires and does no harm.
                        call.reject(granted instanceof Outcome.Unknown ? Cause.TIMED_OUT : granted.cause());
                    }
                });
    }

    private void join(long lease) {
        if (call.scope().aborted() != null) {
            server.observer().onProbe(ServerProbe.LOCK_ABORTED_BEFORE_JOINING);
            call.reject(call.scope().aborted());
            return;
        }
        byte[] key = LockQueue.key(request.name(), lease);
        Transaction transaction =
                LockQueue.join(key, lease, request.value(), shared.nonces().next());
        Write<KvReply> write = Write.of(new KvRequest.Write(transaction), call.user());
        watchedJoin = shared.abandoned().watch(write, request.name(), lease);
        // A scope of its own, so that the call's end does not make the outcome unknown.
        writer.writeDetached(write, watchedJoin.andThen(outcome -> onJoined(lease, outcome)));
    }

    private void onJoined(long lease, Outcome<KvReply> outcome) {
        if (!(outcome instanceof Outcome.Done<KvReply> done)) {
            call.end(outcome.asFailure());
            return;
        }
        KvReply.TransactionReply reply = (KvReply.TransactionReply) done.value();
        joinedRevision = reply.revision();
        entry = LockQueue.entryOf(request.name(), lease, reply);
        call.leaveAdmission();
        if (call.scope().aborted() == null) {
            check();
        } else {
            server.observer().onProbe(ServerProbe.LOCK_ABORTED_WHILE_JOINING);
            leave(call.scope().aborted());
        }
    }

    private void check() {
        phase = Phase.CHECKING;
        ReplicaRead.detachedBarrier(server, read -> {
            if (phase != Phase.CHECKING) {
                return;
            }
            if (read.cause() == null) {
                onPosition(server.view().answer(call.user(), LockQueue.predecessor(entry)));
            } else {
                leave(read.cause());
            }
        });
    }

    private void onPosition(KvReply reply) {
        if (reply instanceof KvReply.Refusal refusal) {
            server.observer().onProbe(ServerProbe.LOCK_WAITER_LOSES_PERMISSION);
            leave(Cause.of(refusal.reason()));
            return;
        }
        KvReply.TransactionReply present = (KvReply.TransactionReply) reply;
        if (!present.succeeded()) {
            server.observer().onProbe(ServerProbe.LOCK_ENTRY_GONE);
            call.reject(Cause.SESSION_EXPIRED);
            return;
        }
        List<KeyValue> ahead = ((KvReply.RangeReply) present.replies().get(0)).pairs();
        if (ahead.isEmpty()) {
            call.end(server.done(entry));
        } else {
            // Only for the predecessor, so that not all are woken whenever one leaves.
            phase = Phase.WAITING;
            waiter = shared.waiters().await(KeyRange.single(ahead.get(0).key()), true, call.user(), this::check);
        }
    }

    private void onAbort(Cause cause) {
        if (phase == Phase.WAITING) {
            waiter.cancel();
        }
        if (phase == Phase.WAITING || phase == Phase.CHECKING) {
            leave(cause);
        }
        if (phase == Phase.JOINING && watchedJoin != null && cause == Cause.TIMED_OUT) {
            // The write may wait for a former leader long after the next one has committed it.
            watchedJoin.accept(new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN));
        }
        // The client cannot wait until the entry is deleted. A cancelled join stays counted, as any write does.
        if (cause == Cause.TIMED_OUT || cause == Cause.CANCELLED && phase != Phase.JOINING) {
            call.end(new Outcome.Unknown<>(cause == Cause.TIMED_OUT ? Cause.OUTCOME_UNKNOWN : cause));
        }
    }

    private void leave(Cause cause) {
        phase = Phase.LEAVING;
        shared.abandoned().delete(entry, joinedRevision, deleted -> {
            if (deleted) {
                call.reject(cause);
                return;
            }
            boolean isFinal = !RetryPolicy.retriesIdempotent(new Outcome.Rejected<>(cause));
            call.end(new Outcome.Unknown<>(isFinal ? cause : Cause.OUTCOME_UNKNOWN));
        });
    }
}
