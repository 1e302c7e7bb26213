package dev.seaworthy.service;

import com.google.protobuf.MessageLite;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.service.http.IncrementalGrpc;
import dev.seaworthy.service.http.IncrementalResponse;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.IntFunction;

/**
 * Gives every call a place in the {@link AnswerMemory}, and frees it when the client has taken the answer. A call that
 * has not taken its place before it answers does so then. If there is no room, the answer is not sent: a range request
 * is refused, and any other call ends with an unknown outcome. Streamed responses have their own flow control, and only
 * RangeStream has a place. Thread-safe.
 */
final class UnreadAnswers extends ServerTransportFilter implements ServerInterceptor {
    private static final Attributes.Key<AnswerMemory.Connection> CONNECTION = Attributes.Key.create("unread-answers");
    static final Context.Key<AnswerMemory.Place> PLACE = Context.key("place-of-answer");
    private static final Context.Key<Counted<?, ?>> CALL = Context.key("unary-call");

    private static final String RANGE = KVGrpc.getRangeMethod().getFullMethodName();
    private static final String RANGE_STREAM = KVGrpc.getRangeStreamMethod().getFullMethodName();

    private final AnswerMemory memory;

    UnreadAnswers(AnswerMemory memory) {
        this.memory = memory;
    }

    /** The place for the answer to the current call. */
    static AnswerMemory.Place place() {
        return PLACE.get();
    }

    /**
     * Returns what opens an incremental response of a given size in bytes for the current call. Once it is open, the
     * message that the service returns is ignored.
     */
    static IntFunction<IncrementalResponse> incrementalResponse() {
        return CALL.get()::openIncrementalResponse;
    }

    /**
     * Whether a method is unary in etcd's protocol, regardless of how it is {@linkplain IncrementalGrpc registered}.
     */
    static boolean isUnary(MethodDescriptor<?, ?> method) {
        return method.getType() == MethodType.UNARY || IncrementalGrpc.supports(method);
    }

    @Override
    public Attributes transportReady(Attributes connection) {
        return connection.toBuilder()
                .set(CONNECTION, new AnswerMemory.Connection())
                .build();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        boolean unary = isUnary(call.getMethodDescriptor());
        if (!unary && !RANGE_STREAM.equals(call.getMethodDescriptor().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        AnswerMemory.Place place = memory.new Place(call.getAttributes().get(CONNECTION));
        Counted<Q, R> counted = unary ? new Counted<>(call, headers, place) : null;
        return new SimpleForwardingServerCallListener<Q>(next.startCall(unary ? counted : call, headers)) {
            @Override
            public void onHalfClose() {
                // The service is called here.
                Context.current().withValues(PLACE, place, CALL, counted).run(super::onHalfClose);
            }

            @Override
            public void onComplete() {
                place.free();
                super.onComplete();
            }

            @Override
            public void onCancel() {
                place.free();
                super.onCancel();
            }
        };
    }

    /** A call whose only response has a place. */
    private static final class Counted<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final Metadata requestHeaders;
        private final AnswerMemory.Place place;
        private boolean incremental;
        private boolean refused;

        Counted(ServerCall<Q, R> call, Metadata requestHeaders, AnswerMemory.Place place) {
            super(call);
            this.requestHeaders = requestHeaders;
            this.place = place;
        }

        IncrementalResponse openIncrementalResponse(int bytes) {
            incremental = true;
            return getAttributes().get(IncrementalResponse.FACTORY).open(delegate(), requestHeaders, bytes);
        }

        @Override
        public void sendHeaders(Metadata headers) {
            if (!incremental) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public void sendMessage(R answer) {
            if (incremental) {
                return;
            }
            if (place.take(((MessageLite) answer).getSerializedSize())) {
                super.sendMessage(answer);
                return;
            }
            refused = true;
            StatusRuntimeException refusal = RANGE.equals(getMethodDescriptor().getFullMethodName())
                    ? Certainty.notExecuted(EtcdErrors.TOO_MANY)
                    : EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException();
            super.close(refusal.getStatus(), refusal.getTrailers() == null ? new Metadata() : refusal.getTrailers());
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!refused) {
                super.close(status, trailers);
            }
        }
    }
}
