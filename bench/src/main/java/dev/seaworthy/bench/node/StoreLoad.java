package dev.seaworthy.bench.node;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** The bulk requests of {@link StoreMeasurements}. */
final class StoreLoad {
    static final ByteString VALUE = ByteString.copyFromUtf8("v".repeat(100));
    private static final int PUTS_PER_TRANSACTION = 100;
    private static final int TRANSACTIONS_IN_FLIGHT = 16;
    private static final long WATCH_TIMEOUT_MINUTES = 10;

    private StoreLoad() {}

    /** Returns a key of 11 bytes. */
    static ByteString key(char prefix, int number) {
        String digits = Integer.toString(number);
        return ByteString.copyFromUtf8(prefix + "0".repeat(10 - digits.length()) + digits);
    }

    /** Puts the keys with numbers {@code from} to {@code to}, exclusive. Returns the last revision. */
    static long put(Channel channel, IntFunction<ByteString> key, int from, int to, long lease) {
        return put(
                channel,
                i -> PutRequest.newBuilder()
                        .setKey(key.apply(i))
                        .setValue(VALUE)
                        .setLease(lease),
                from,
                to);
    }

    /** Sends the puts with numbers {@code from} to {@code to}, exclusive. Returns the last revision. */
    static long put(Channel channel, IntFunction<PutRequest.Builder> put, int from, int to) {
        ArrayDeque<Future<TxnResponse>> pending = new ArrayDeque<>();
        long revision = 0;
        for (int first = from; first < to; first += PUTS_PER_TRANSACTION) {
            TxnRequest.Builder transaction = TxnRequest.newBuilder();
            for (int i = first; i < Math.min(to, first + PUTS_PER_TRANSACTION); i++) {
                transaction.addSuccess(RequestOp.newBuilder().setRequestPut(put.apply(i)));
            }
            pending.add(KVGrpc.newFutureStub(channel).txn(transaction.build()));
            int pendingMax = first + PUTS_PER_TRANSACTION < to ? TRANSACTIONS_IN_FLIGHT : 0;
            while (pending.size() > pendingMax) {
                revision = Math.max(
                        revision,
                        Futures.getUnchecked(pending.remove()).getHeader().getRevision());
            }
        }
        return revision;
    }

    /** Watches each of these keys from a past revision on, and waits until every watch has had one event. */
    static void resumeWatches(Channel channel, IntFunction<ByteString> key, int count, long revision) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        StreamObserver<WatchRequest> requests = WatchGrpc.newStub(channel).watch(new StreamObserver<>() {
            private int events;

            @Override
            public void onNext(WatchResponse response) {
                events += response.getEventsCount();
                if (response.getCompactRevision() != 0) {
                    done.completeExceptionally(new IllegalStateException("the store has compacted its history for lack"
                            + " of memory: give it a larger heap, or set SEAWORTHY_NODE_AUTO_COMPACTION_RETENTION=0"));
                } else if (events >= count) {
                    done.complete(null);
                }
            }

            @Override
            public void onError(Throwable failure) {
                done.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                done.completeExceptionally(new IllegalStateException("the watches ended after " + events + " events"));
            }
        });
        for (int i = 0; i < count; i++) {
            requests.onNext(WatchRequest.newBuilder()
                    .setCreateRequest(
                            WatchCreateRequest.newBuilder().setKey(key.apply(i)).setStartRevision(revision))
                    .build());
        }
        done.orTimeout(WATCH_TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
        requests.onError(new IllegalStateException("the measurement is over"));
    }
}
