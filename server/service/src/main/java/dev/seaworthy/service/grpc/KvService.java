package dev.seaworthy.service.grpc;

import com.google.protobuf.Message;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.CompactionResponse;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.DeleteRangeResponse;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.RangeStreamResponse;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.FromEtcd;
import dev.seaworthy.service.protocol.ToEtcd;
import dev.seaworthy.service.range.RangeReader;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** etcd's KV service. */
final class KvService extends KVGrpc.KVImplBase {
    private final UnaryCalls calls;
    private final RangeReader ranges;
    private final Supplier<StoreView> latest;
    private final int requestBytesMax;
    private final int operationsMax;

    KvService(UnaryCalls calls, Supplier<StoreView> latest, int requestBytesMax, int operationsMax) {
        this.calls = calls;
        this.latest = latest;
        this.requestBytesMax = requestBytesMax;
        this.operationsMax = operationsMax;
        ranges = new RangeReader(calls, latest);
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
        ranges.answer(
                request, client, () -> FromEtcd.range(checked(request)), request.getSerializable(), ToEtcd::range);
    }

    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> client) {
        ranges.stream(request, client, () -> FromEtcd.streamedRange(checked(request)));
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> client) {
        calls.of(request, client, () -> new KvRequest.Write(FromEtcd.put(checked(request))))
                .serve(ToEtcd::put);
    }

    @Override
    public void deleteRange(DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> client) {
        calls.of(request, client, () -> new KvRequest.Write(FromEtcd.delete(checked(request))))
                .serve(ToEtcd::delete);
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> client) {
        Transaction transaction;
        try {
            transaction = FromEtcd.transaction(checked(request), latest.get().compacted(), operationsMax);
        } catch (RuntimeException invalid) {
            calls.reject(client, invalid);
            return;
        }
        if (transaction.isReadOnly()) {
            ranges.answer(request, client, () -> transaction, FromEtcd.isSerializable(request), ToEtcd::transaction);
        } else {
            calls.of(request, client, () -> new KvRequest.Write(transaction)).serve(ToEtcd::transaction);
        }
    }

    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> client) {
        calls.of(request, client, () -> new KvRequest.CompactAt(request.getRevision()))
                .acknowledge(CompactionResponse.getDefaultInstance());
    }

    private <Q extends Message> Q checked(Q request) {
        return FromEtcd.bounded(request, requestBytesMax);
    }
}
