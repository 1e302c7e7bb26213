package dev.seaworthy.service;

import com.google.protobuf.MessageLite;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Serves the current gRPC call with one request to the core and one response. Thread-safe.
 *
 * @param builders build the responses that are too large for a connection's thread
 */
record UnaryCalls(Headers headers, Executor builders) {
    /** Builds a client's response from the value of a successful outcome. May throw the status for the client. */
    interface Form<R, M> {
        M apply(R value, ResponseHeader header);
    }

    /**
     * Converts a message, submits it, and sends the response or the failure.
     *
     * @param request converts the message; throws the status for the client if it is invalid
     */
    <R, M> void serve(MessageLite message, StreamObserver<M> client, Supplier<Request<R>> request, Form<R, M> form) {
        submit(message, client, request, (done, large) -> {
            Runnable send = () -> CallResults.send(client, () -> form.apply(done.value(), headers.at(done.revision())));
            if (large) {
                offload(client, send);
            } else {
                send.run();
            }
        });
    }

    /** Like {@link #serve}, but {@code respond} has to end the call; it learns whether the response has a budget. */
    <R> void submit(
            MessageLite message,
            StreamObserver<?> client,
            Supplier<Request<R>> request,
            BiConsumer<Outcome.Done<R>, Boolean> respond) {
        Request<R> converted;
        try {
            converted = request.get();
        } catch (RuntimeException invalid) {
            reject(client, invalid);
            return;
        }
        GrpcCall.current().submit(converted, message.getSerializedSize(), (outcome, reserved) -> {
            if (outcome instanceof Outcome.Done<R> done) {
                respond.accept(done, reserved && isLarge(done.value()));
            } else {
                client.onError(EtcdErrors.failure(outcome));
            }
        });
    }

    /** Ends the current call, whose request is invalid. */
    void reject(StreamObserver<?> client, RuntimeException invalid) {
        StatusRuntimeException status = CallResults.visible(invalid);
        GrpcCall.current()
                .submit(
                        new MaintenanceRequest.Admit(),
                        0,
                        (outcome, reserved) ->
                                client.onError(outcome.cause() == null ? status : EtcdErrors.failure(outcome)));
    }

    /** Other values are either small, or bytes that are not copied. */
    private static boolean isLarge(Object value) {
        KvReply reply =
                value instanceof RangeReader.Evaluated read ? read.reply() : value instanceof KvReply it ? it : null;
        return reply != null && reply.footprint() > CoreLimits.SMALL_RESPONSE_BYTES;
    }

    /** Runs work for a call on another thread. */
    void offload(StreamObserver<?> client, Runnable work) {
        try {
            builders.execute(work);
        } catch (RejectedExecutionException stopping) {
            client.onError(EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException());
        }
    }
}
