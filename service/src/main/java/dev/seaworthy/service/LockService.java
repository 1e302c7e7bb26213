package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import dev.seaworthy.etcd.lock.LockResponse;
import dev.seaworthy.etcd.lock.UnlockRequest;
import dev.seaworthy.etcd.lock.UnlockResponse;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** etcd's Lock service: whoever is first in the {@link WaitingLine} behind a name has the lock. */
final class LockService extends LockGrpc.LockImplBase {
    private final WaitingLine line;
    private final Function<TxnRequest, CompletableFuture<TxnResponse>> transact;
    private final Headers headers;

    LockService(WaitingLine line, Function<TxnRequest, CompletableFuture<TxnResponse>> transact, Headers headers) {
        this.line = line;
        this.transact = transact;
        this.headers = headers;
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> client) {
        CallResults.give(
                client,
                () -> line.await(request.getName(), request.getLease(), ByteString.EMPTY)
                        .thenApply(turn -> LockResponse.newBuilder()
                                .setHeader(headers.at(turn.revision()))
                                .setKey(turn.place().key())
                                .build()));
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> client) {
        CallResults.give(client, () -> {
            if (request.getKey().isEmpty()) {
                throw Certainty.notExecuted(EtcdErrors.KEY_NOT_PROVIDED);
            }
            TxnRequest removal = TxnRequest.newBuilder()
                    .addSuccess(WaitingLine.delete(request.getKey()))
                    .build();
            return transact.apply(removal)
                    .thenApply(response -> UnlockResponse.newBuilder()
                            .setHeader(response.getHeader())
                            .build());
        });
    }
}
