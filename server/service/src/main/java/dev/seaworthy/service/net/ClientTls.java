package dev.seaworthy.service.net;

import dev.seaworthy.node.transport.LatestTls;
import dev.seaworthy.node.transport.NodeNames;
import dev.seaworthy.node.transport.ReloadedTls;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.node.transport.TlsParts;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * A member's TLS for clients, for operators' tools, and for its own calls to other members, with certificates of the
 * same authorities on both sides. When the files change, new connections use the new certificates. Invalid files,
 * including a partly replaced set, change nothing. Thread-safe.
 */
public final class ClientTls {
    /** HTTP/2 is preferred, as in etcd: proxies offer both, and can forward gRPC only over HTTP/2. */
    private static final ApplicationProtocolConfig HTTP_AND_GRPC = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private record Contexts(SslContext clients, SslContext http, SslContext client) {}

    private final ReloadedTls<Contexts> contexts;

    private ClientTls(ReloadedTls<Contexts> contexts) {
        this.contexts = contexts;
    }

    /**
     * Reads the files, and checks them for changes at the configured interval.
     *
     * @param nodeId the member, which uses no changed files that name only other nodes
     * @param timer checks the files until it is shut down
     * @throws IOException if the files cannot be read, are invalid, or the key does not match the certificate
     */
    public static ClientTls load(
            TlsFiles files,
            long nodeId,
            ClientCertificates certificates,
            TlsRestrictions restrictions,
            ScheduledExecutorService timer)
            throws IOException {
        ClientAuth ofClients = switch (certificates) {
            case NOT_REQUESTED -> ClientAuth.NONE;
            case OPTIONAL -> ClientAuth.OPTIONAL;
            case REQUIRED, REQUIRED_WITHOUT_USER -> ClientAuth.REQUIRE;
        };
        ReloadedTls<Contexts> contexts = ReloadedTls.load(files, parts -> contexts(parts, ofClients, restrictions));
        long every = files.reload().toNanos();
        ReloadedTls.Check ofThisNode = parts -> NodeNames.require(files, parts, nodeId);
        ScheduledFuture<?> _ = timer.scheduleWithFixedDelay(
                () -> contexts.reloadIfChanged(ofThisNode), every, every, TimeUnit.NANOSECONDS);
        return new ClientTls(contexts);
    }

    /**
     * The TLS context for clients that are not members, from the current files; it does not change with them.
     *
     * @throws IOException if the files cannot be read, are invalid, or the key does not match the certificate
     */
    public static SslContext client(TlsFiles files) throws IOException {
        return ReloadedTls.load(files, ClientTls::client).latest();
    }

    /** See {@link ReloadedTls#chainExpiry}. */
    public Instant expiry() {
        return contexts.chainExpiry();
    }

    /** For the endpoint that serves clients, over HTTP/2 and HTTP/1.1. */
    SslContext clients() {
        return new LatestTls(() -> contexts.latest().clients());
    }

    /** For the endpoint that serves operators' tools. */
    public SslContext http() {
        return new LatestTls(() -> contexts.latest().http());
    }

    /** For calls to other members. */
    SslContext client() {
        return new LatestTls(() -> contexts.latest().client());
    }

    private static Contexts contexts(TlsParts parts, ClientAuth ofClients, TlsRestrictions restrictions)
            throws IOException {
        return new Contexts(
                restrictions
                        .applyTo(GrpcSslContexts.configure(SslContextBuilder.forServer(parts.key(), parts.chain())))
                        .applicationProtocolConfig(HTTP_AND_GRPC)
                        .trustManager(parts.authorities())
                        .clientAuth(ofClients)
                        .build(),
                restrictions
                        .applyTo(SslContextBuilder.forServer(parts.key(), parts.chain()))
                        .sslProvider(SslProvider.JDK)
                        .trustManager(parts.authorities())
                        .clientAuth(ofClients == ClientAuth.NONE ? ClientAuth.NONE : ClientAuth.REQUIRE)
                        .build(),
                client(parts));
    }

    private static SslContext client(TlsParts parts) throws IOException {
        SslContextBuilder context = GrpcSslContexts.forClient().trustManager(parts.trust());
        return (parts.chain().isEmpty() ? context : context.keyManager(parts.key(), parts.chain())).build();
    }
}
