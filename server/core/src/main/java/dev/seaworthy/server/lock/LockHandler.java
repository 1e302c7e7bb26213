package dev.seaworthy.server.lock;

import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.LockRequest.QueueEntry;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.SeededIds;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.util.List;
import java.util.function.Consumer;

/** Serves the {@link LockRequest}s. */
public final class LockHandler {
    private final ServerContext server;
    private final Writer writer;
    private final KeyWaiters waiters;
    private final LockAcquisition.Shared shared;

    /** Creates a handler that takes the ids of new leases from {@code ids}. */
    public LockHandler(ServerContext server, Writer writer, KeyWaiters waiters, UnresolvedJoins joins, SeededIds ids) {
        this.server = server;
        this.writer = writer;
        this.waiters = waiters;
        shared = new LockAcquisition.Shared(
                waiters,
                new AbandonedEntries(server, writer, joins),
                ids,
                new SeededIds(~server.options().seed()));
    }

    /** Joins a queue and waits. */
    public void acquire(LockRequest.Acquire request, ActiveCall<QueueEntry> call) {
        new LockAcquisition(server, writer, shared, request, call).start();
    }

    /** Changes the value of an entry. */
    public void proclaim(LockRequest.Proclaim request, ActiveCall<Void> call) {
        QueueEntry entry = request.entry();
        ifPresent(entry, new Put(entry.key(), request.value(), false, entry.lease(), false), call, outcome -> {
            boolean gone = outcome instanceof Outcome.Done<KvReply> done
                    && !((KvReply.TransactionReply) done.value()).succeeded();
            call.end(gone ? new Outcome.Rejected<>(Cause.NOT_ELECTED) : outcome.map(reply -> null));
        });
    }

    /** Deletes an entry. */
    public void resign(LockRequest.Resign request, ActiveCall<Void> call) {
        QueueEntry entry = request.entry();
        ifPresent(entry, LockQueue.delete(entry), call, outcome -> call.end(outcome.map(reply -> null)));
    }

    private void ifPresent(
            QueueEntry entry, KvOperation operation, ActiveCall<Void> call, Consumer<Outcome<KvReply>> listener) {
        KvRequest.Write request = new KvRequest.Write(LockQueue.ifPresent(entry, operation));
        writer.write(call.scope(), Write.of(request, call.user()), listener);
    }

    /** Reads the first pair. */
    public void getLeader(LockRequest.GetLeader request, ActiveCall<KeyValue> call) {
        ReplicaRead.barrier(
                server,
                call,
                () -> answerIfChanged(request.name(), 0, call, () -> call.reject(Cause.NO_ELECTED_LEADER)));
    }

    /** Waits for another first pair. A client that asks again late misses those that are no longer the first. */
    public void awaitLeader(LockRequest.AwaitLeader request, ActiveCall<KeyValue> call) {
        call.scope().onAbort(call::reject);
        ReplicaRead.detachedBarrier(server, read -> {
            if (read.cause() != null) {
                call.reject(read.cause());
            } else if (!call.isEnded()) {
                answerIfChanged(request.name(), request.seenRevision(), call, () -> awaitEvent(request, call));
            }
        });
    }

    private void awaitEvent(LockRequest.AwaitLeader request, ActiveCall<KeyValue> call) {
        KeyWaiters.Waiter waiter =
                waiters.await(LockQueue.keys(request.name()), false, call.user(), () -> awaitLeader(request, call));
        call.scope().onAbort(cause -> {
            waiter.cancel();
            call.reject(cause);
        });
    }

    private void answerIfChanged(byte[] name, long seenRevision, ActiveCall<KeyValue> call, Runnable otherwise) {
        KvReply reply = server.view().answer(call.user(), LockQueue.first(name));
        if (reply instanceof KvReply.Refusal refusal) {
            call.reject(Cause.of(refusal.reason()));
            return;
        }
        List<KeyValue> first = ((KvReply.RangeReply) reply).pairs();
        if (first.isEmpty() || first.get(0).modRevision() == seenRevision) {
            otherwise.run();
        } else {
            call.endRead(server.done(first.get(0)), reply.footprint());
        }
    }
}
