package dev.seaworthy.service;

import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends clients the results of their calls. */
final class CallResults {
    private static final Logger LOG = LoggerFactory.getLogger(CallResults.class);

    private CallResults() {}

    /** Starts a call and sends its result to the client. The call may also fail by throwing. */
    static <R> void give(StreamObserver<R> client, Supplier<CompletableFuture<R>> call) {
        try {
            CompletableFuture<R> unused = call.get().whenComplete((response, failure) -> {
                if (failure == null) {
                    client.onNext(response);
                    client.onCompleted();
                } else {
                    client.onError(visible(failure));
                }
            });
        } catch (RuntimeException e) {
            client.onError(visible(e));
        }
    }

    /** Ends a call in an interceptor, before its service sees it. */
    static <Q> ServerCall.Listener<Q> reject(ServerCall<Q, ?> call, StatusRuntimeException failure) {
        call.close(failure.getStatus(), failure.getTrailers());
        return new ServerCall.Listener<>() {};
    }

    /** Converts a failure to the status that the client receives. */
    static StatusRuntimeException visible(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof StatusRuntimeException status) {
            return status;
        }
        LOG.error("a request failed for a reason nobody foresaw", cause);
        // The failure may have happened anywhere, so the request may have been executed.
        return Status.UNKNOWN
                .withDescription("seaworthy: a bug, see the node's log")
                .asRuntimeException();
    }
}
