package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.Compare;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvReply.RangeReply;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.watch.Watch;
import io.grpc.Context;
import io.grpc.Status;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The line of clients behind a name, as etcd's clients form it, too: everyone has a key under the name, with the lease
 * in it and attached to it, and the oldest key is first. Locks and elections are made of such lines. Thread-safe.
 */
final class WaitingLine {
    /** How long a place lasts if its client names no lease, as in etcd. */
    private static final long TTL_SECONDS = 60;

    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);
    private static final Set<Status.Code> PASSING =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED, Status.Code.UNKNOWN);

    private final Function<TxnRequest, CompletableFuture<TxnResponse>> transact;
    private final Function<LeaseGrantRequest, CompletableFuture<LeaseGrantResponse>> grant;
    private final Queries queries;
    private final Watching watching;

    /**
     * A place in the line.
     *
     * @param key the client's key
     * @param lease the lease to which it is attached
     * @param revision the revision that created it
     * @param entered the revision at which the call entered the line, which is later if it found the place
     * @param by the user who waits
     */
    record Place(ByteString name, ByteString key, long lease, long revision, long entered, Identity by) {}

    /**
     * @param transact executes a transaction on the leader
     * @param grant grants a lease on the leader
     */
    WaitingLine(
            Function<TxnRequest, CompletableFuture<TxnResponse>> transact,
            Function<LeaseGrantRequest, CompletableFuture<LeaseGrantResponse>> grant,
            Queries queries,
            Watching watching) {
        this.transact = transact;
        this.grant = grant;
        this.queries = queries;
        this.watching = watching;
    }

    /** All keys of a line. */
    static KeyRange keys(ByteString name) {
        return KeyRange.prefix(name.concat(ByteString.copyFromUtf8("/")).toByteArray());
    }

    /**
     * A place that is the first.
     *
     * @param revision a revision of the store at which it is
     */
    record Turn(Place place, long revision) {}

    /**
     * Enters the line for the current call, and completes when it is its turn. If it fails, it leaves the line again;
     * where that has to wait for a leader, the outcome is unknown.
     *
     * @param lease 0 for a new one, because clients that share a lease share their place
     */
    CompletableFuture<Turn> await(ByteString name, long lease, ByteString value) {
        Context call = Context.current();
        return enter(name, lease, value)
                .thenCompose(place -> first(place, call)
                        .exceptionallyCompose(failure -> giveUp(place)
                                .handle((left, stuck) -> stuck == null ? failure : stillWaits(place, failure, stuck))
                                .thenCompose(CompletableFuture::failedFuture)));
    }

    /** Goes on giving up a place, and returns what its client is told. */
    private Throwable stillWaits(Place place, Throwable failure, Throwable stuck) {
        giveUpLater(place, stuck);
        return isPassing(failure) ? EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException() : failure;
    }

    /** A place that nobody wants would hold up the line for as long as its lease is kept alive. */
    private void giveUpLater(Place place, Throwable stuck) {
        if (isPassing(stuck)) {
            // On a thread that ends with the member.
            LATER.execute(() -> watching.execute(() -> {
                CompletableFuture<ResponseHeader> unused = giveUp(place).exceptionally(again -> {
                    giveUpLater(place, again);
                    return null;
                });
            }));
        }
    }

    private static boolean isPassing(Throwable failure) {
        return PASSING.contains(Status.fromThrowable(failure).getCode());
    }

    /**
     * Enters the line, or finds the place that this lease has in it already. The place is written in any case, so that
     * it belongs to the latest call; see {@link #giveUp}.
     */
    private CompletableFuture<Place> enter(ByteString name, long lease, ByteString value) {
        if (lease == 0) {
            return grant.apply(
                            LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                    .thenComposeAsync(
                            granted -> enter(name, granted.getID(), value),
                            Context.current().fixedContextExecutor(Runnable::run));
        }
        ByteString key = name.concat(ByteString.copyFromUtf8("/" + Long.toHexString(lease)));
        RequestOp put = put(key, value, lease);
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(created(key, 0))
                .addSuccess(put)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key).setKeysOnly(true)))
                .addFailure(put)
                .build();
        Identity caller = Callers.current();
        return transact.apply(request).thenApply(response -> {
            long entered = response.getHeader().getRevision();
            long created = response.getSucceeded()
                    ? entered
                    : response.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
            return new Place(name, key, lease, created, entered, caller);
        });
    }

    private static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
    }

    /** Changes the value of a place. Fails if the place is gone. */
    CompletableFuture<ResponseHeader> say(Place place, ByteString value) {
        return ifHolds(
                created(place.key, place.revision),
                put(place.key, value, place.lease),
                EtcdErrors.NOT_ELECTED.asRuntimeException());
    }

    /** Leaves the line. Does nothing if the place is gone already. */
    CompletableFuture<ResponseHeader> leave(Place place) {
        return ifHolds(created(place.key, place.revision), delete(place.key), null);
    }

    /**
     * Leaves the line because a call has ended without success. Does nothing if the client has called again since,
     * maybe through another member: a connection can be lost long before this member notices, and the place may be the
     * first by then. Nor does a call that has found the place give up the first one: another may have told the client
     * that it is its turn.
     */
    private CompletableFuture<ResponseHeader> giveUp(Place place) {
        Compare same = Compare.newBuilder()
                .setTarget(Compare.CompareTarget.MOD)
                .setKey(place.key)
                .setModRevision(place.entered)
                .build();
        RequestOp removal = place.entered == place.revision ? delete(place.key) : deleteUnlessFirst(place);
        return Callers.as(place.by, () -> ifHolds(same, removal, null));
    }

    private static RequestOp deleteUnlessFirst(Place place) {
        KeyRange line = keys(place.name);
        Compare noneOlder = Compare.newBuilder()
                .setTarget(Compare.CompareTarget.CREATE)
                .setKey(ByteString.copyFrom(line.first()))
                .setRangeEnd(ByteString.copyFrom(line.end()))
                .setResult(Compare.CompareResult.GREATER)
                .setCreateRevision(place.revision - 1)
                .build();
        return RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addCompare(noneOlder).addFailure(delete(place.key)))
                .build();
    }

    static RequestOp delete(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }

    private CompletableFuture<ResponseHeader> ifHolds(
            Compare condition, RequestOp operation, RuntimeException otherwise) {
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(condition)
                .addSuccess(operation)
                .build();
        return transact.apply(request).thenApply(response -> {
            if (!response.getSucceeded() && otherwise != null) {
                throw otherwise;
            }
            return response.getHeader();
        });
    }

    private static Compare created(ByteString key, long revision) {
        return Compare.newBuilder()
                .setTarget(Compare.CompareTarget.CREATE)
                .setKey(key)
                .setCreateRevision(revision)
                .build();
    }

    /**
     * Completes when this place is the first. Fails if the place is lost while waiting: its lease has ended, or
     * somebody has removed the key.
     *
     * @param call ends the waiting when it is cancelled
     */
    private CompletableFuture<Turn> first(Place place, Context call) {
        return queries.state(false).thenCompose(state -> {
            if (call.isCancelled()) {
                // Nobody would hear that it is its turn.
                throw Status.CANCELLED.asRuntimeException();
            }
            RangeReply own = read(state, place.by, Range.of(KeyRange.single(place.key.toByteArray())));
            if (own.pairs().isEmpty() || own.pairs().get(0).createRevision() != place.revision) {
                throw EtcdErrors.SESSION_EXPIRED.asRuntimeException();
            }
            Range.Filter older = new Range.Filter(0, 0, 0, place.revision - 1);
            Range.Order newestFirst = new Range.Order(Range.Target.CREATE_REVISION, true);
            List<KeyValue> ahead = read(
                            state, place.by, new Range(keys(place.name), 0, 1, Range.Form.KEYS, older, newestFirst))
                    .pairs();
            if (ahead.isEmpty()) {
                return CompletableFuture.completedFuture(new Turn(place, state.revision()));
            }
            // Everyone waits only for the one ahead, so that not all are woken whenever one leaves.
            KeyRange next = KeyRange.single(ahead.get(0).key());
            return watching.next(new Watch(next, state.revision() + 1, false, true), call)
                    .thenCompose(left -> first(place, call));
        });
    }

    private static RangeReply read(StoreView state, Identity by, Range range) {
        return ToEtcd.as(RangeReply.class, state.answer(by, range));
    }
}
