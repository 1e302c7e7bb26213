package dev.seaworthy.service;

import com.google.protobuf.MessageLite;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.KVGrpc;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * Gives every call a place in the {@link AnswerMemory}, and frees it when the client has taken the answer. A call that
 * has not taken its place before it answers does so then. If there is no room, the answer is not sent: a range request
 * is refused, and any other call ends with an unknown outcome. Streamed responses have their own flow control.
 * Thread-safe.
 */
final class UnreadAnswers extends ServerTransportFilter implements ServerInterceptor {
    private static final Attributes.Key<AnswerMemory.Connection> CONNECTION = Attributes.Key.create("unread-answers");
    static final Context.Key<AnswerMemory.Place> PLACE = Context.key("place-of-answer");

    private static final String RANGE = KVGrpc.getRangeMethod().getFullMethodName();

    private final AnswerMemory memory;

    UnreadAnswers(AnswerMemory memory) {
        this.memory = memory;
    }

    /** The place for the answer to the current call. */
    static AnswerMemory.Place place() {
        return PLACE.get();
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
        if (call.getMethodDescriptor().getType() != MethodType.UNARY) {
            return next.startCall(call, headers);
        }
        AnswerMemory.Place place = memory.new Place(call.getAttributes().get(CONNECTION));
        return new SimpleForwardingServerCallListener<Q>(next.startCall(new Counted<>(call, place), headers)) {
            @Override
            public void onHalfClose() {
                // The service is called here.
                Context.current().withValue(PLACE, place).run(super::onHalfClose);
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
        private final AnswerMemory.Place place;
        private boolean refused;

        Counted(ServerCall<Q, R> call, AnswerMemory.Place place) {
            super(call);
            this.place = place;
        }

        @Override
        public void sendMessage(R answer) {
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
