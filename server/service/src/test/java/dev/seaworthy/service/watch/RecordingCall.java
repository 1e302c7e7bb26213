package dev.seaworthy.service.watch;

import dev.seaworthy.etcd.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** The server's end of a watch call whose client always reads. */
final class RecordingCall extends ServerCallStreamObserver<WatchResponse> {
    final List<WatchResponse> responses = new CopyOnWriteArrayList<>();
    final CompletableFuture<Status> closed = new CompletableFuture<>();
    int requested;
    Runnable onCancel;

    @Override
    public void setOnCloseHandler(Runnable handler) {}

    @Override
    public void setOnReadyThreshold(int bytes) {}

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onNext(WatchResponse response) {
        responses.add(response);
    }

    @Override
    public void request(int count) {
        requested += count;
    }

    @Override
    public void onError(Throwable failure) {
        closed.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
        closed.complete(Status.OK);
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {
        onCancel = handler;
    }

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setMessageCompression(boolean enable) {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void disableAutoRequest() {}
}
