package dev.seaworthy.service;

import dev.seaworthy.etcd.LeaseKeepAliveRequest;
import dev.seaworthy.etcd.LeaseKeepAliveResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * One client's stream of requests to keep leases alive. A response with a time to live of 0 says that the lease is
 * gone. Reads no more requests while many are unanswered or the client does not take the answers.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {
    private static final int UNANSWERED_MAX = 1024;

    private final LongFunction<CompletableFuture<Long>> renew;
    private final Queries queries;
    private final Headers headers;
    private final ServerCallStreamObserver<LeaseKeepAliveResponse> client;
    // This object's lock also guards everything below.
    private int unanswered;
    /** Requests that may be read, but have not been asked for. */
    private int owed;

    private boolean closing;
    private boolean closed;

    /** @param renew renews a lease, and returns its time to live in seconds */
    KeepAliveStream(
            LongFunction<CompletableFuture<Long>> renew,
            Queries queries,
            Headers headers,
            StreamObserver<LeaseKeepAliveResponse> client) {
        this.renew = renew;
        this.queries = queries;
        this.headers = headers;
        this.client = (ServerCallStreamObserver<LeaseKeepAliveResponse>) client;
        this.client.disableAutoRequest();
        this.client.setOnReadyHandler(this::listen);
        this.client.setOnCancelHandler(this::gone);
        owed = UNANSWERED_MAX;
    }

    private synchronized void listen() {
        if (!closed && owed > 0 && client.isReady()) {
            client.request(owed);
            owed = 0;
        }
    }

    @Override
    public void onNext(LeaseKeepAliveRequest request) {
        synchronized (this) {
            unanswered++;
        }
        CompletableFuture<Void> unused = renew.apply(request.getID())
                .thenApply(ttl -> LeaseKeepAliveResponse.newBuilder()
                        .setHeader(headers.at(queries.revision()))
                        .setID(request.getID())
                        .setTTL(ttl)
                        .build())
                .handle((response, failure) -> {
                    answer(response, failure);
                    return null;
                });
    }

    private synchronized void answer(LeaseKeepAliveResponse response, Throwable failure) {
        unanswered--;
        owed++;
        if (closed) {
            return;
        }
        if (failure != null) {
            fail(failure);
            return;
        }
        client.onNext(response);
        listen();
        endIfAnswered();
    }

    /** Ends the stream with a failure, unless it has ended. */
    synchronized void fail(Throwable failure) {
        if (!closed) {
            closed = true;
            client.onError(CallResults.visible(failure));
        }
    }

    @Override
    public void onError(Throwable gone) {
        gone();
    }

    private synchronized void gone() {
        closed = true;
    }

    @Override
    public synchronized void onCompleted() {
        closing = true;
        endIfAnswered();
    }

    private void endIfAnswered() {
        if (closing && unanswered == 0 && !closed) {
            closed = true;
            client.onCompleted();
        }
    }
}
