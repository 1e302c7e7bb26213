package dev.seaworthy.client;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import org.jetbrains.annotations.ApiStatus;

/**
 * The header in which a client names its cluster. As an interceptor, it refuses the calls that name another one, and
 * tells its own id in a trailer of the same name. Public for the service, not for applications. Thread-safe.
 */
@ApiStatus.Internal
public final class ClusterHeader implements ServerInterceptor {
    static final Metadata.Key<String> KEY = Metadata.Key.of("seaworthy-cluster", Metadata.ASCII_STRING_MARSHALLER);

    private final String own;

    /** For a server of this cluster. */
    public ClusterHeader(long clusterId) {
        own = Long.toString(clusterId);
    }

    static Metadata of(String clusterId) {
        Metadata headers = new Metadata();
        headers.put(KEY, clusterId);
        return headers;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String named = headers.get(KEY);
        if (named == null || named.equals(own)) {
            return next.startCall(call, headers);
        }
        Metadata trailers = of(own);
        trailers.put(ExecutionTracker.NOT_EXECUTED, "true");
        call.close(
                Status.UNAVAILABLE.withDescription("seaworthy: this node belongs to another cluster than the client's"
                        + " other endpoints: its cluster id is " + own),
                trailers);
        return new ServerCall.Listener<>() {};
    }
}
