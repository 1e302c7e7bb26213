package dev.seaworthy.service.remote;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;

/** A call that sends many messages, no faster than the server reads them, and gets one response. */
final class RequestStream<Q, R> implements ClientResponseObserver<Q, R> {
    private final Semaphore progress = new Semaphore(0);
    private final CompletableFuture<R> outcome = new CompletableFuture<>();
    private ClientCallStreamObserver<Q> server;
    private R response;

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> started) {
        server = started;
        started.setOnReadyHandler(progress::release);
    }

    /** @throws StatusRuntimeException if the call fails */
    R send(Iterator<Q> messages) {
        try {
            while (!outcome.isDone() && messages.hasNext()) {
                if (server.isReady()) {
                    server.onNext(messages.next());
                } else {
                    progress.acquireUninterruptibly();
                }
            }
        } catch (RuntimeException e) {
            server.onError(e);
            throw e;
        }
        server.onCompleted();
        try {
            return outcome.join();
        } catch (CompletionException e) {
            throw Status.fromThrowable(e).asRuntimeException(Status.trailersFromThrowable(e));
        }
    }

    @Override
    public void onNext(R value) {
        response = value;
    }

    @Override
    public void onError(Throwable failure) {
        outcome.completeExceptionally(failure);
        progress.release();
    }

    @Override
    public void onCompleted() {
        outcome.complete(response);
        progress.release();
    }
}
