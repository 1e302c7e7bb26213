package dev.seaworthy.service.group;

import dev.seaworthy.kv.User;
import dev.seaworthy.node.transport.NodeNames;
import dev.seaworthy.service.call.CallInterceptor;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import java.util.Objects;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Names the sender of each call at a host's client port: the common name of its certificate. Hosts own the data, so
 * they are {@code root}, like a member in its own process. Must also be installed as a transport filter. Stateless.
 */
public final class CallerNames extends ServerTransportFilter implements ServerInterceptor {
    private static final Attributes.Key<String> OF_CONNECTION = Attributes.Key.create("caller");

    /** Calls from the host's own process pass no interceptor. */
    private static final Context.Key<String> CURRENT = Context.keyWithDefault("caller", User.ROOT);

    /** The sender of the call that this thread handles; empty if it has no certificate. */
    static String current() {
        return CURRENT.get();
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        String name = session != null && isHost(session) ? User.ROOT : CallInterceptor.commonName(session);
        return attributes.toBuilder().set(OF_CONNECTION, name).build();
    }

    private static boolean isHost(SSLSession session) {
        try {
            return NodeNames.isNode(session)
                    || session.getPeerCertificates()[0].equals(session.getLocalCertificates()[0]);
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String name = Objects.requireNonNullElse(call.getAttributes().get(OF_CONNECTION), "");
        return Contexts.interceptCall(Context.current().withValue(CURRENT, name), call, headers, next);
    }
}
