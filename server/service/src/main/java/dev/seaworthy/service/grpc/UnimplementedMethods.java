package dev.seaworthy.service.grpc;

import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Set;

/** Answers calls to methods of etcd's services that are not implemented here with an explanation. */
public final class UnimplementedMethods extends HandlerRegistry {
    private static final Set<String> SERVICES =
            Set.of("etcdserverpb.Auth", "etcdserverpb.Maintenance", "etcdserverpb.KV", "etcdserverpb.Cluster");

    private static final Status REFUSAL =
            Status.UNIMPLEMENTED.withDescription("seaworthy: this method of the service is not there");

    private static final Status NO_STORE = Status.UNIMPLEMENTED.withDescription(
            "seaworthy: this RaftServer does not serve the key-value store: build it with keyValueStore");

    private final Set<String> disabled;

    /** For a member that serves the store. */
    public UnimplementedMethods() {
        this(Set.of());
    }

    /** @param disabled the names of the store's services, if the member does not offer them */
    public UnimplementedMethods(Set<String> disabled) {
        this.disabled = disabled;
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String method, String authority) {
        String service = MethodDescriptor.extractFullServiceName(method);
        if (service == null || !(SERVICES.contains(service) || disabled.contains(service))) {
            // gRPC itself answers calls to unknown services.
            return null;
        }
        // Matches any method, whatever it sends and however many messages.
        MethodDescriptor<byte[], byte[]> any = MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName(method)
                .setRequestMarshaller(Bytes.AS_THEY_ARE)
                .setResponseMarshaller(Bytes.AS_THEY_ARE)
                .build();
        return ServerMethodDefinition.create(any, (call, headers) -> {
            call.close(disabled.contains(service) ? NO_STORE : REFUSAL, new Metadata());
            return new IgnoringListener();
        });
    }

    /** Ignores further messages from the client. */
    private static final class IgnoringListener extends ServerCall.Listener<byte[]> {}

    private enum Bytes implements MethodDescriptor.Marshaller<byte[]> {
        AS_THEY_ARE;

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
