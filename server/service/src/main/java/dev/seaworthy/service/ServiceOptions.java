package dev.seaworthy.service;

import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerPortOptions;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.ops.OpsOptions;
import dev.seaworthy.storage.DataDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The configuration of a member that serves clients. Start from {@link #of}. Immutable.
 *
 * @param data its existing data directory, which also determines its identity
 * @param listenPeer the address on which it listens for the other members
 * @param listenClient the address on which it listens for clients
 * @param peers the addresses on which the members listen for each other, by node id
 * @param clients the addresses on which the members listen for clients, by node id
 * @param tls certificates for members and clients, who must present certificates, too; plaintext if empty
 * @param plaintextAnywhere whether plaintext may leave the loopback interface
 * @param requestTimeout how long a request may take, including the time it waits for a leader
 * @param version the version that it reports
 * @param ops the endpoint for probes and metrics; none if empty
 * @param clientsWithoutCertificate whether clients need no certificate, because they log in as users
 * @param name its name in the member list; {@code node-N} if empty
 * @param clientEndpoints if present, clients are served as it says, and not by {@code listenClient}, {@code tls} and
 *     {@code clientsWithoutCertificate}
 * @param peerPort further settings of the port for members; not part of the supported API
 */
@ApiStatus.Internal
public record ServiceOptions(
        Path data,
        HostPort listenPeer,
        HostPort listenClient,
        Map<Long, HostPort> peers,
        Map<Long, HostPort> clients,
        Optional<TlsFiles> tls,
        boolean plaintextAnywhere,
        Duration requestTimeout,
        String version,
        Optional<OpsOptions> ops,
        boolean clientsWithoutCertificate,
        String name,
        Optional<ClientEndpoints> clientEndpoints,
        PeerPortOptions peerPort) {
    /** The default request timeout: 5 seconds. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** Clients need a certificate if the member has one. */
    public ServiceOptions(
            Path data,
            HostPort listenPeer,
            HostPort listenClient,
            Map<Long, HostPort> peers,
            Map<Long, HostPort> clients,
            Optional<TlsFiles> tls,
            boolean plaintextAnywhere,
            Duration requestTimeout,
            String version,
            Optional<OpsOptions> ops) {
        this(
                data,
                listenPeer,
                listenClient,
                peers,
                clients,
                tls,
                plaintextAnywhere,
                requestTimeout,
                version,
                ops,
                false);
    }

    /** The member has the default name, one address for clients, and the same certificates for them as for members. */
    public ServiceOptions(
            Path data,
            HostPort listenPeer,
            HostPort listenClient,
            Map<Long, HostPort> peers,
            Map<Long, HostPort> clients,
            Optional<TlsFiles> tls,
            boolean plaintextAnywhere,
            Duration requestTimeout,
            String version,
            Optional<OpsOptions> ops,
            boolean clientsWithoutCertificate) {
        this(
                data,
                listenPeer,
                listenClient,
                peers,
                clients,
                tls,
                plaintextAnywhere,
                requestTimeout,
                version,
                ops,
                clientsWithoutCertificate,
                "",
                Optional.empty());
    }

    /** The port for members has its default settings. */
    public ServiceOptions(
            Path data,
            HostPort listenPeer,
            HostPort listenClient,
            Map<Long, HostPort> peers,
            Map<Long, HostPort> clients,
            Optional<TlsFiles> tls,
            boolean plaintextAnywhere,
            Duration requestTimeout,
            String version,
            Optional<OpsOptions> ops,
            boolean clientsWithoutCertificate,
            String name,
            Optional<ClientEndpoints> clientEndpoints) {
        this(
                data,
                listenPeer,
                listenClient,
                peers,
                clients,
                tls,
                plaintextAnywhere,
                requestTimeout,
                version,
                ops,
                clientsWithoutCertificate,
                name,
                clientEndpoints,
                PeerPortOptions.DEFAULT);
    }

    public ServiceOptions {
        Objects.requireNonNull(peerPort, "peerPort");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(clientEndpoints, "clientEndpoints");
        peers = Map.copyOf(peers);
        clients = Map.copyOf(clients);
    }

    /**
     * The options of the member whose data this is. It listens at its own addresses among the given ones, in plaintext
     * and therefore only on the loopback interface, and reports its version as {@code embedded}.
     *
     * @param peers as {@link #addresses} reads them
     * @param clients likewise
     * @throws IllegalArgumentException if the addresses are malformed, name different nodes, or lack this one
     * @throws dev.seaworthy.storage.StoreException if there is no such data directory
     */
    public static ServiceOptions of(Path data, String peers, String clients) {
        Map<Long, HostPort> forPeers = addresses(peers);
        Map<Long, HostPort> forClients = addresses(clients);
        long self = DataDirectory.identityOf(data).member().nodeId();
        if (!forPeers.containsKey(self) || !forPeers.keySet().equals(forClients.keySet())) {
            throw new IllegalArgumentException("peers and clients must name the same nodes, node " + self
                    + " among them, not " + forPeers.keySet() + " and " + forClients.keySet());
        }
        return new ServiceOptions(
                data,
                forPeers.get(self),
                forClients.get(self),
                forPeers,
                forClients,
                Optional.empty(),
                false,
                REQUEST_TIMEOUT,
                "embedded",
                Optional.empty());
    }

    /**
     * Reads {@code 1=host:port,2=host:port}.
     *
     * @throws IllegalArgumentException if it is anything else
     */
    public static TreeMap<Long, HostPort> addresses(String text) {
        TreeMap<Long, HostPort> addresses = new TreeMap<>();
        for (String part : text.split(",", -1)) {
            int sign = part.indexOf('=');
            if (sign < 1 || !part.substring(0, sign).strip().matches("[1-9][0-9]{0,17}")) {
                throw new IllegalArgumentException(
                        "\"" + part + "\" is not a node's address; expected 1=host:port,2=host:port");
            }
            long node = Long.parseLong(part.substring(0, sign).strip());
            HostPort address = HostPort.parse(part.substring(sign + 1).strip());
            if (addresses.put(node, address) != null) {
                throw new IllegalArgumentException("node " + node + " has two addresses");
            }
        }
        return addresses;
    }

    /**
     * Returns a copy that uses TLS with these certificates, for members and, without {@link #clientEndpoints}, for
     * clients.
     */
    public ServiceOptions withTls(TlsFiles files) {
        return new ServiceOptions(
                data,
                listenPeer,
                listenClient,
                peers,
                clients,
                Optional.of(files),
                plaintextAnywhere,
                requestTimeout,
                version,
                ops,
                clientsWithoutCertificate,
                name,
                clientEndpoints,
                peerPort);
    }

    /** How clients are served, with or without {@link #clientEndpoints}. */
    ClientEndpoints effectiveClientEndpoints() {
        return clientEndpoints.orElseGet(() -> ClientEndpoints.of(
                listenClient,
                tls,
                clientsWithoutCertificate ? ClientCertificates.OPTIONAL : ClientCertificates.REQUIRED));
    }
}
