package dev.seaworthy.service.call;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.protocol.CallResults;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.Headers;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Serves the current gRPC call with one request to the core and one response. Thread-safe.
 *
 * @param builders build the responses that are too large for a connection's thread
 */
public record UnaryCalls(Headers headers, Executor builders) {
    /** Builds a client's response from the value of a successful outcome. May throw the status for the client. */
    public interface ResponseMapper<R, M> {
        M apply(R value, ResponseHeader header);
    }

    /**
     * Returns the current call. Use exactly one of its methods, before the service's method returns.
     *
     * @param request converts the message; throws the status for the client if it is invalid
     */
    public <R, M extends Message> Unary<R, M> of(
            MessageLite message, StreamObserver<M> client, Supplier<Request<R>> request) {
        return new Unary<>(this, message, client, request);
    }

    /** A call that has yet to be submitted. */
    public record Unary<R, M extends Message>(
            UnaryCalls calls, MessageLite message, StreamObserver<M> client, Supplier<Request<R>> request) {
        /** Converts the message, submits it, and sends the response or the failure. */
        public void serve(ResponseMapper<R, M> form) {
            submit(done -> calls.respond(client, done.value(), done.revision(), form));
        }

        /** Like {@link #serve}, for a response that has only its header. */
        public void acknowledge(M emptyResponse) {
            serve((value, header) -> Headers.addTo(emptyResponse, header));
        }

        /** Like {@link #serve}, but {@code respond} has to end the call. */
        public void submit(Consumer<Outcome.Done<R>> respond) {
            Request<R> converted;
            try {
                converted = request.get();
            } catch (RuntimeException invalid) {
                calls.reject(client, invalid);
                return;
            }
            GrpcCall.current().submit(converted, message.getSerializedSize(), (outcome, reserved) -> {
                if (outcome instanceof Outcome.Done<R> done) {
                    respond.accept(done);
                } else {
                    client.onError(EtcdErrors.failure(outcome));
                }
            });
        }
    }

    /** Ends a call with the response for a value, which is built on another thread if it is large. */
    public <R, M> void respond(StreamObserver<M> client, R value, long revision, ResponseMapper<R, M> form) {
        Runnable send = () -> CallResults.send(client, () -> form.apply(value, headers.at(revision)));
        // Other values are either small, or bytes that are not copied.
        if (value instanceof KvReply reply && reply.footprint() > ResponseLimits.SMALL_BYTES) {
            offload(client, send);
        } else {
            send.run();
        }
    }

    /** Ends the current call, whose request is invalid. */
    public void reject(StreamObserver<?> client, RuntimeException invalid) {
        StatusRuntimeException status = CallResults.toClientStatus(invalid);
        GrpcCall.current()
                .submit(
                        new MaintenanceRequest.Admit(),
                        0,
                        (outcome, reserved) ->
                                client.onError(outcome.cause() == null ? status : EtcdErrors.failure(outcome)));
    }

    /** Runs work for a call on another thread. */
    public void offload(StreamObserver<?> client, Runnable work) {
        try {
            builders.execute(work);
        } catch (RejectedExecutionException stopping) {
            client.onError(EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException());
        }
    }
}
