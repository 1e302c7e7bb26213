package dev.seaworthy.node.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS 1.3 between members, with certificates of the same authorities on both sides. When the files change, new
 * connections use the new certificates; see {@link ReloadedTls}. Thread-safe.
 */
record PeerTls(
        TlsFiles files,
        ReloadedTls<Contexts> contexts,
        Executor handshakes,
        boolean optional,
        MemberCertificates members) {
    private static final Logger LOG = LoggerFactory.getLogger(PeerTls.class);

    private record Contexts(SslContext client, SslContext server, boolean namesNode) {}

    /**
     * Loads the certificates.
     *
     * @param handshakes computes the signatures and keys of handshakes, which would take milliseconds of the
     *     transport's thread, even for strangers
     * @throws IOException if the files cannot be read, are invalid, or the key does not match the certificate
     */
    static PeerTls load(TlsFiles files, PeerPortOptions port, Executor handshakes) throws IOException {
        ReloadedTls<Contexts> contexts = ReloadedTls.load(files, parts -> contexts(files, parts, port.allowedNames()));
        return new PeerTls(files, contexts, handshakes, port.tlsOptional(), new MemberCertificates(files));
    }

    /** See {@link PeerPortOptions#tlsOptional}. */
    boolean isOptional() {
        return optional;
    }

    /** See {@link ReloadedTls#chainExpiry}. */
    Instant expiry() {
        return contexts.chainExpiry();
    }

    SslHandler client(ByteBufAllocator alloc, HostPort to) {
        return withoutTimeout(contexts.latest().client().newHandler(alloc, to.host(), to.port(), handshakes));
    }

    ChannelHandler server(ByteBufAllocator alloc) {
        SslContext latest = contexts.latest().server();
        if (!optional) {
            return withoutTimeout(latest.newHandler(alloc, handshakes));
        }
        return new OptionalSslHandler(latest) {
            @Override
            protected SslHandler newSslHandler(ChannelHandlerContext connection, SslContext tls) {
                return withoutTimeout(tls.newHandler(alloc, handshakes));
            }
        };
    }

    /** A connection has one timeout for all of its handshake, which may be longer than Netty's for TLS. */
    private static SslHandler withoutTimeout(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    /**
     * Uses changed files, unless they are those of another node. To be called periodically, always by the same thread.
     */
    void reloadIfChanged(long nodeId) {
        contexts.reloadIfChanged(parts -> NodeNames.require(files, parts, nodeId));
    }

    /** Whether the peer's certificate allows it to be this node. */
    boolean mayBe(long nodeId, SSLSession session) {
        try {
            X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
            if (NodeNames.allow(certificate, nodeId, true)) {
                members.onNamed(nodeId);
                return true;
            }
            return NodeNames.allow(certificate, nodeId, needsName(certificate, nodeId));
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            LOG.warn("a certificate's names cannot be read: {}", e.toString());
            return false;
        }
    }

    /** {@link NodeNames#allowed} for the peer's certificate. */
    Optional<List<Long>> allowedNodes(SSLSession session) {
        try {
            X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
            return NodeNames.allowed(certificate, needsName(certificate, 0));
        } catch (SSLPeerUnverifiedException | CertificateParsingException unreadable) {
            return Optional.empty();
        }
    }

    private boolean needsName(X509Certificate certificate, long nodeId) throws CertificateParsingException {
        return members.needsName(certificate, nodeId, contexts.latest().namesNode());
    }

    private static Contexts contexts(TlsFiles files, TlsParts parts, AllowedNames names) throws IOException {
        TrustManager trust;
        boolean namesNode;
        try {
            namesNode = NodeNames.allowed(parts.chain().getFirst(), true).isPresent();
            trust = HostNameTrustManager.trusting(parts.authorities(), names);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use the authorities in " + files.authorities() + ": " + e.getMessage(), e);
        }
        SslContext client = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .protocols("TLSv1.3")
                .keyManager(parts.key(), parts.chain())
                .trustManager(trust)
                .endpointIdentificationAlgorithm(files.verifyHost() ? "HTTPS" : null)
                .build();
        SslContext server = SslContextBuilder.forServer(parts.key(), parts.chain())
                .sslProvider(SslProvider.JDK)
                .protocols("TLSv1.3")
                .trustManager(trust)
                .clientAuth(ClientAuth.REQUIRE)
                .build();
        return new Contexts(client, server, namesNode);
    }
}
