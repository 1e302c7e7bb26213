package dev.seaworthy.service.call;

import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.kv.User;
import dev.seaworthy.node.transport.AllowedNames;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.service.http.CallReset;
import dev.seaworthy.service.http.IncrementalResponse;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Reads the connection and the headers of every call into a {@link GrpcCall}, and closes that at the end. Thread-safe.
 */
public final class CallInterceptor extends ServerTransportFilter implements ServerInterceptor {
    /** etcd's clients send it for calls that are to end when there is no leader. */
    public static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    /** The header with the token of a request that has arrived as HTTP with JSON. */
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** In the member's own process: the name in the certificate of the client for which it calls; empty for none. */
    private static final Metadata.Key<byte[]> FOR_CLIENT =
            Metadata.Key.of("seaworthy-client-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final String BEARER = "Bearer ";
    private static final Attributes.Key<Connection> CONNECTION = Attributes.Key.create("connection");

    private final CoreCalls core;
    private final boolean certificatesNameUsers;
    private final AtomicLong connections = new AtomicLong();

    /** @param certificate {@link Credentials#NONE} if the client has none */
    private record Connection(long id, Credentials certificate, boolean isInProcess) {}

    /**
     * Creates the interceptor of a member; it must also be installed as a transport filter.
     *
     * @param certificatesNameUsers whether the common name of a client's certificate authenticates it
     */
    public CallInterceptor(CoreCalls core, boolean certificatesNameUsers) {
        this.certificatesNameUsers = certificatesNameUsers;
        this.core = core;
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        String name = certificatesNameUsers ? commonName(attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)) : "";
        return withConnection(attributes, certificateOf(name), false);
    }

    private static Credentials certificateOf(String name) {
        return name.isEmpty() ? Credentials.NONE : new Credentials.Certificate(name);
    }

    /** Adds the header with which a call in the member's own process has only the rights of a client's connection. */
    public static Metadata forClient(Attributes connection, Metadata headers) {
        String name = connection.get(CONNECTION).certificate() instanceof Credentials.Certificate certificate
                ? certificate.commonName()
                : "";
        headers.put(FOR_CLIENT, name.getBytes(StandardCharsets.UTF_8));
        return headers;
    }

    /** The transport filter for connections from the member's own process, which owns the data and so acts as root. */
    public ServerTransportFilter inProcess() {
        return new ServerTransportFilter() {
            @Override
            public Attributes transportReady(Attributes attributes) {
                return withConnection(attributes, new Credentials.Certificate(User.ROOT), true);
            }
        };
    }

    private Attributes withConnection(Attributes attributes, Credentials certificate, boolean isInProcess) {
        return attributes.toBuilder()
                .set(CONNECTION, new Connection(connections.incrementAndGet(), certificate, isInProcess))
                .build();
    }

    /** The common name of the client's certificate; empty if there is none. */
    public static String commonName(SSLSession session) {
        try {
            return session == null
                    ? ""
                    : AllowedNames.commonName(session.getPeerPrincipal()).orElse("");
        } catch (SSLPeerUnverifiedException none) {
            return "";
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Incremental<Q, R> response = new Incremental<>(call, headers);
        GrpcCall current = new GrpcCall(core, origin(call, headers), response::open, response::reset);
        Context context = Context.current().withValue(GrpcCall.CURRENT, current);
        return new SimpleForwardingServerCallListener<Q>(Contexts.interceptCall(context, response, headers, next)) {
            @Override
            public void onComplete() {
                current.close();
                super.onComplete();
            }

            @Override
            public void onCancel() {
                current.close();
                super.onCancel();
            }
        };
    }

    private static GrpcCall.Origin origin(ServerCall<?, ?> call, Metadata headers) {
        Connection connection = call.getAttributes().get(CONNECTION);
        boolean hasTokenHeader = headers.containsKey(LoginInterceptor.TOKEN);
        String token = headers.get(hasTokenHeader ? LoginInterceptor.TOKEN : AUTHORIZATION);
        if (token != null && token.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            token = token.substring(BEARER.length());
        }
        byte[] client = connection.isInProcess() ? headers.get(FOR_CLIENT) : null;
        Credentials certificate =
                client == null ? connection.certificate() : certificateOf(new String(client, StandardCharsets.UTF_8));
        return new GrpcCall.Origin(
                connection.id(),
                token == null ? certificate : new Credentials.Token(token),
                "true".equals(headers.get(HAS_LEADER)),
                hasTokenHeader);
    }

    /** A call that ignores its service's message once an {@link IncrementalResponse} is open. */
    private static final class Incremental<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final Metadata requestHeaders;
        private boolean opened;

        Incremental(ServerCall<Q, R> call, Metadata requestHeaders) {
            super(call);
            this.requestHeaders = requestHeaders;
        }

        IncrementalResponse open(int bytes) {
            opened = true;
            return getAttributes().get(IncrementalResponse.FACTORY).open(delegate(), requestHeaders, bytes);
        }

        void reset() {
            CallReset reset = getAttributes().get(CallReset.KEY);
            if (reset != null) {
                reset.reset(requestHeaders);
            }
        }

        @Override
        public void sendHeaders(Metadata headers) {
            if (!opened) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public void sendMessage(R message) {
            if (!opened) {
                super.sendMessage(message);
            }
        }
    }
}
