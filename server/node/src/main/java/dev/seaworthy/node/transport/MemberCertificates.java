package dev.seaworthy.node.transport;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether a certificate that names no node may act as a member. Clients have certificates of the same
 * authorities, and a member can read and change all data. Thread-safe.
 */
final class MemberCertificates {
    private static final Set<Integer> HOST_NAME_TYPES = Set.of(2, 7);
    private static final Set<String> SERVER_USAGES = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

    private final TlsFiles files;
    /** The nodes that have presented a certificate with their name to this process. */
    private final Set<Long> named = ConcurrentHashMap.newKeySet();

    /** Null until they are known. */
    private List<Long> peers;

    /** It stays true when a member is added, which must then have a name, too. */
    private volatile boolean haveAllShownNames;

    MemberCertificates(TlsFiles files) {
        this.files = files;
    }

    /** These are the other members of the configuration that this node belongs to. */
    synchronized void onPeers(List<Long> nodeIds) {
        peers = nodeIds;
        haveAllShownNames |= named.containsAll(peers);
    }

    synchronized void onNamed(long nodeId) {
        named.add(nodeId);
        haveAllShownNames |= peers != null && named.containsAll(peers);
    }

    /**
     * Whether a certificate counts only if it names its node.
     *
     * @param nodeId what its holder claims to be; 0 for a node that joins
     * @param isSelfNamed whether the certificate of this node names it
     */
    boolean needsName(X509Certificate certificate, long nodeId, boolean isSelfNamed)
            throws CertificateParsingException {
        return files.requireNodeName()
                || !canServe(certificate)
                || isSelfNamed && (named.contains(nodeId) || haveAllShownNames);
    }

    /** The other members could not connect to the holder of any other certificate. */
    private boolean canServe(X509Certificate certificate) throws CertificateParsingException {
        List<String> usages = certificate.getExtendedKeyUsage();
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        boolean hasHost = names != null && names.stream().anyMatch(it -> HOST_NAME_TYPES.contains(it.getFirst()));
        return (usages == null || usages.stream().anyMatch(SERVER_USAGES::contains))
                && (hasHost || !files.verifyHost());
    }
}
