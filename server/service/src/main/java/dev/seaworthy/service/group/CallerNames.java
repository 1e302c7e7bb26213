package dev.seaworthy.service.group;

import dev.seaworthy.engine.evaluation.Principal;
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
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Names the sender of each call at a host's client port: the common name of its certificate. Hosts own the data, so
 * they are {@code root}, like a member in its own process. Must also be installed as a transport filter. Immutable.
 */
public final class CallerNames extends ServerTransportFilter implements ServerInterceptor {
    private static final Attributes.Key<Principal> OF_CONNECTION = Attributes.Key.create("caller");

    /** Calls from the host's own process pass no interceptor. */
    private static final Context.Key<Principal> CURRENT = Context.keyWithDefault("caller", Principal.ROOT);

    private final Optional<AdministratorCheck> administrators;

    /** @param administrators empty if every client may do everything */
    public CallerNames(Optional<AdministratorCheck> administrators) {
        this.administrators = administrators;
    }

    /** The sender of the call that this thread handles; without a name if it has no certificate. */
    static Principal current() {
        return CURRENT.get();
    }

    /** The client of a connection that has passed this filter. */
    public static Principal of(Attributes connection) {
        return connection.get(OF_CONNECTION);
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        Principal sender = session != null && isHost(session)
                ? Principal.ROOT
                : new Principal(
                        CallInterceptor.commonName(session),
                        administrators.filter(it -> !it.admits(session)).isPresent());
        return attributes.toBuilder().set(OF_CONNECTION, sender).build();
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
        return Contexts.interceptCall(
                Context.current().withValue(CURRENT, of(call.getAttributes())), call, headers, next);
    }
}
