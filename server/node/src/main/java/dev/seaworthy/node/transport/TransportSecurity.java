package dev.seaworthy.node.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * How the connections between members are secured.
 *
 * @param files the certificates for TLS, or null for plaintext
 * @param plaintextAnywhere whether plaintext may leave the loopback interface: anyone who can reach the port can then
 *     read the data and impersonate a member
 * @param port further settings of the port
 */
@ApiStatus.Internal
public record TransportSecurity(TlsFiles files, boolean plaintextAnywhere, PeerPortOptions port) {
    /** Plaintext, and therefore only on the loopback interface. */
    public static final TransportSecurity LOOPBACK = new TransportSecurity(null, false);

    /** Plaintext on any network. */
    public static final TransportSecurity PLAINTEXT_ANYWHERE = new TransportSecurity(null, true);

    /** With the default settings of the port. */
    public TransportSecurity(TlsFiles files, boolean plaintextAnywhere) {
        this(files, plaintextAnywhere, PeerPortOptions.DEFAULT);
    }

    /** TLS, with certificates on both sides. */
    public static TransportSecurity tls(TlsFiles files) {
        return new TransportSecurity(Objects.requireNonNull(files, "files"), false);
    }

    /**
     * Checks this node's own certificate against its node id, as the other members will. Does nothing for plaintext.
     *
     * @throws IOException if the other members would reject it, or it cannot be read
     */
    public void requireCertificateOf(long nodeId) throws IOException {
        if (isEncrypted()) {
            TlsParts parts = ReloadedTls.load(files, read -> read).latest();
            NodeNames.require(files, parts, nodeId);
            KeyFile.warnIfOpen(files.key());
        }
    }

    /**
     * Resolves all addresses at which to listen for members.
     *
     * @throws IllegalArgumentException if plaintext would leave the loopback interface without permission
     */
    Map<InetSocketAddress, HostPort> listenAddresses(HostPort first) throws IOException {
        Map<InetSocketAddress, HostPort> all = new LinkedHashMap<>();
        all.put(listenAddress(first), first);
        for (HostPort address : port.moreAddresses()) {
            all.putIfAbsent(listenAddress(address), address);
        }
        return all;
    }

    private InetSocketAddress listenAddress(HostPort listen) throws IOException {
        InetSocketAddress where = Diagnosis.toListen(listen, "members");
        if (!isEncrypted() && !plaintextAnywhere && !where.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("without certificates a node listens on the loopback interface, not at "
                    + listen + ", unless plaintext is asked for");
        }
        return where;
    }

    boolean isEncrypted() {
        return files != null;
    }
}
