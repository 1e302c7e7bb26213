package dev.seaworthy.node.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.jetbrains.annotations.ApiStatus;

/**
 * An {@link SslContext} that delegates to the latest context: changes affect only connections made afterwards.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class LatestTls extends SslContext {
    private final Supplier<SslContext> latest;

    /**
     * @param latest supplies either only client contexts or only server contexts, all with the same application
     *     protocols
     */
    public LatestTls(Supplier<SslContext> latest) {
        this.latest = latest;
    }

    /** Reads the certificates from a PEM file, at least one. */
    static X509Certificate[] certificates(InputStream pem) throws GeneralSecurityException {
        return toX509Certificates(pem);
    }

    @Override
    public boolean isClient() {
        return latest.get().isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return latest.get().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // required by SslContext
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return latest.get().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator alloc) {
        return latest.get().newEngine(alloc);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator alloc, String host, int port) {
        return latest.get().newEngine(alloc, host, port);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return latest.get().sessionContext();
    }
}
