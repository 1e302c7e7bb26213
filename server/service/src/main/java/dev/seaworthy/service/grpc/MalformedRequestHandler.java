package dev.seaworthy.service.grpc;

import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.service.http.IncrementalGrpc;
import dev.seaworthy.service.protocol.EtcdErrors;
import io.grpc.BindableService;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses requests that are missing or cannot be decoded as certainly not executed, and logs them at a bounded rate.
 * Without it, gRPC answers UNKNOWN, which means that a write may have been executed, and logs a stack trace for each.
 * Thread-safe.
 */
public final class MalformedRequestHandler implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(MalformedRequestHandler.class);

    private final Complaints complaints = new Complaints(System::nanoTime, LOG::warn);

    /** The same service, protected from such requests. */
    public ServerServiceDefinition refusedBy(BindableService service) {
        ServerServiceDefinition plain = service.bindService();
        ServerServiceDefinition.Builder lenient =
                ServerServiceDefinition.builder(plain.getServiceDescriptor().getName());
        plain.getMethods().forEach(method -> lenient.addMethod(lenient(method)));
        return ServerInterceptors.intercept(lenient.build(), this);
    }

    private static <Q, R> ServerMethodDefinition<Q, R> lenient(ServerMethodDefinition<Q, R> method) {
        MethodDescriptor<Q, R> strict = method.getMethodDescriptor();
        return ServerMethodDefinition.create(
                strict.toBuilder(
                                new Lenient<>(strict.getRequestMarshaller(), substitute(strict)),
                                strict.getResponseMarshaller())
                        .setType(IncrementalGrpc.registeredType(strict))
                        .build(),
                method.getServerCallHandler());
    }

    /** In a stream of requests, one that cannot be decoded counts as empty, and the others go on. */
    private static <Q> Q substitute(MethodDescriptor<Q, ?> method) {
        return method.getType().clientSendsOneMessage()
                ? null
                : ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
    }

    /**
     * gRPC passes requests on as they are decoded, so a null reaches {@link Refusing}, and an exception does not.
     *
     * @param substitute what to return for a request that cannot be decoded
     */
    private record Lenient<Q>(Marshaller<Q> strict, Q substitute) implements Marshaller<Q> {
        @Override
        public InputStream stream(Q value) {
            return strict.stream(value);
        }

        @Override
        public Q parse(InputStream stream) {
            try {
                return strict.parse(stream);
            } catch (RuntimeException unreadable) {
                return substitute;
            }
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> service = next.startCall(call, headers);
        return call.getMethodDescriptor().getType().clientSendsOneMessage() ? new Refusing<>(service, call) : service;
    }

    /** For methods that take one request, and are executed when the client has sent it and nothing else. */
    private final class Refusing<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private boolean readable;

        Refusing(ServerCall.Listener<Q> service, ServerCall<Q, ?> call) {
            super(service);
            this.call = call;
        }

        @Override
        public void onMessage(Q request) {
            if (request != null) {
                readable = true;
                super.onMessage(request);
            }
        }

        @Override
        public void onHalfClose() {
            if (readable) {
                super.onHalfClose();
                return;
            }
            Object from = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            String method = call.getMethodDescriptor().getFullMethodName();
            complaints.say(method, "refused a request of " + from + " for " + method + " that cannot be decoded");
            StatusRuntimeException refusal = ExecutionTracker.notExecuted(EtcdErrors.UNREADABLE);
            call.close(refusal.getStatus(), refusal.getTrailers());
        }
    }
}
