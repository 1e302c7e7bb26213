package dev.seaworthy.service;

import static dev.seaworthy.service.BuilderChecks.require;

import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.net.ClientTls;
import dev.seaworthy.service.net.TlsRestrictions;
import dev.seaworthy.service.ops.Meters;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Where and how a member serves clients, independently of its connections to other members. Immutable.
 *
 * @param listeners the addresses on which it listens; at least one
 * @param advertisedUrls the URLs that the member list shows for it; if empty, its address in
 *     {@link ServerSettings#clients}
 * @param tls the certificate for the encrypted listeners and the metrics, and the authorities of clients
 * @param certificates what the encrypted listeners ask of clients
 * @param restrictions the versions and cipher suites that they offer
 */
@ApiStatus.Internal
public record ClientEndpoints(
        List<Listener> listeners,
        List<String> advertisedUrls,
        Optional<TlsFiles> tls,
        ClientCertificates certificates,
        TlsRestrictions restrictions) {
    /** The most URLs that a member's replicated record can have. */
    public static final int ADVERTISED_URLS_MAX = 16;

    /** An address on which a member listens for clients, with TLS or in plaintext. */
    public record Listener(HostPort address, boolean encrypted) {}

    /**
     * @throws IllegalArgumentException if there is no listener, an encrypted one has no certificate, or the URLs are
     *     invalid or too many
     */
    public ClientEndpoints {
        listeners = List.copyOf(listeners);
        advertisedUrls = List.copyOf(advertisedUrls);
        Objects.requireNonNull(certificates, "certificates");
        Objects.requireNonNull(restrictions, "restrictions");
        require(
                advertisedUrls.size() <= ADVERTISED_URLS_MAX,
                "a member advertises at most " + ADVERTISED_URLS_MAX + " URLs");
        require(!listeners.isEmpty(), "a member needs at least one address for clients");
        require(
                tls.isPresent() || listeners.stream().noneMatch(Listener::encrypted),
                "an encrypted listener needs a certificate");
        for (String url : advertisedUrls) {
            require(MemberUrls.canonical(url) != null, "expected http://HOST:PORT or https://HOST:PORT, not " + url);
        }
    }

    /** The endpoints of a server with one address for clients, at which it uses its certificates for peers. */
    public static ClientEndpoints of(HostPort address, Optional<TlsFiles> tls, ClientCertificates certificates) {
        List<Listener> listeners = List.of(new Listener(address, tls.isPresent()));
        return new ClientEndpoints(listeners, List.of(), tls, certificates, TlsRestrictions.NONE);
    }

    /** Reads the certificates, if there are any, and adds their expiry to the metrics. */
    Optional<ClientTls> loadTls(long nodeId, ServerThreads threads, Meters meters) throws IOException {
        if (tls.isEmpty()) {
            return Optional.empty();
        }
        ClientTls loaded = ClientTls.load(tls.get(), nodeId, certificates, restrictions, threads.files());
        meters.addCertificate(loaded::expiry);
        return Optional.of(loaded);
    }
}
