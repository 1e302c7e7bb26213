package dev.seaworthy.service.grpc;

import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import dev.seaworthy.etcd.lock.LockResponse;
import dev.seaworthy.etcd.lock.UnlockRequest;
import dev.seaworthy.etcd.lock.UnlockResponse;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest.Acquire;
import dev.seaworthy.server.api.LockRequest.QueueEntry;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.FromEtcd;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** etcd's Lock service. */
final class LockService extends LockGrpc.LockImplBase {
    private final UnaryCalls calls;
    private final int requestBytesMax;

    LockService(UnaryCalls calls, int requestBytesMax) {
        this.calls = calls;
        this.requestBytesMax = requestBytesMax;
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> client) {
        Supplier<Request<QueueEntry>> acquire = () -> new Acquire(
                FromEtcd.bounded(request, requestBytesMax).getName().toByteArray(), request.getLease(), new byte[0]);
        calls.of(request, client, acquire)
                .serve((entry, header) -> LockResponse.newBuilder()
                        .setHeader(header)
                        .setKey(ToEtcd.bytes(entry.key()))
                        .build());
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> client) {
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(request.getKey()).build();
        calls.of(request, client, () -> new KvRequest.Write(FromEtcd.delete(FromEtcd.bounded(delete, requestBytesMax))))
                .acknowledge(UnlockResponse.getDefaultInstance());
    }
}
