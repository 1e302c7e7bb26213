package dev.seaworthy.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import org.jetbrains.annotations.ApiStatus;

/** A gRPC call with one response, as a future. Public for the service, not for applications. */
@ApiStatus.Internal
public final class UnaryCall {
    private UnaryCall() {}

    /** Sends a request. The future ends on the channel's executor, with the response or with gRPC's own exception. */
    public static <Q, R> CompletableFuture<R> send(
            Channel channel, MethodDescriptor<Q, R> method, CallOptions options, Q request) {
        CompletableFuture<R> response = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(channel.newCall(method, options), request, new StreamObserver<R>() {
            @Override
            public void onNext(R value) {
                response.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                response.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                if (!response.isDone()) {
                    onError(Status.INTERNAL.withDescription("no response").asRuntimeException());
                }
            }
        });
        return response;
    }
}
