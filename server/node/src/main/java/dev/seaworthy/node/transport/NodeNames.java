package dev.seaworthy.node.transport;

import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jetbrains.annotations.ApiStatus;

/**
 * The nodes that certificates name, each with a URI among its subject alternative names: {@code seaworthy:node:3}. A
 * certificate that names any node is valid for no other.
 */
@ApiStatus.Internal
public final class NodeNames {
    private static final String NODE_NAME = "seaworthy:node:";
    private static final int URI_NAME = 6;

    private NodeNames() {}

    /**
     * Checks a node's own certificate against its node id, as the other members will.
     *
     * @param files where the certificate was read
     * @throws IOException if it names only other nodes, names none although that is required, or cannot be read
     */
    public static void require(TlsFiles files, TlsParts parts, long nodeId) throws IOException {
        List<String> names;
        try {
            names = in(parts.chain().get(0));
        } catch (CertificateParsingException e) {
            throw new IOException("the names in the certificate " + files.certificate() + " cannot be read", e);
        }
        String wanted = NODE_NAME + nodeId;
        if (names.isEmpty() && files.requireNodeName()) {
            throw new IOException("the certificate " + files.certificate() + " names no node, and members are held to"
                    + " certificates that do: the others would refuse this node. It needs one with URI:" + wanted
                    + " among its alternative names");
        }
        if (!names.isEmpty() && !names.contains(wanted)) {
            throw new IOException("the certificate " + files.certificate() + " names " + String.join(", ", names)
                    + ", and this is node " + nodeId + ": the other members would refuse it. Give this node its own"
                    + " certificate, with URI:" + wanted + " among its alternative names, or correct which node it is");
        }
    }

    /**
     * Whether this certificate allows its holder to be this node.
     *
     * @param required whether a certificate that names no node allows nothing
     */
    static boolean allow(Certificate certificate, long nodeId, boolean required) throws CertificateParsingException {
        List<String> names = in(certificate);
        return names.isEmpty() ? !required : names.contains(NODE_NAME + nodeId);
    }

    /** The node ids that a certificate names: an empty list if it allows all, and no list if it allows none. */
    static Optional<List<Long>> allowed(Certificate certificate, boolean required) throws CertificateParsingException {
        List<String> names = in(certificate);
        List<Long> ids = names.stream()
                .map(name -> name.substring(NODE_NAME.length()))
                .filter(id -> id.matches("[1-9][0-9]{0,17}"))
                .map(Long::valueOf)
                .toList();
        return ids.isEmpty() && (required || !names.isEmpty()) ? Optional.empty() : Optional.of(ids);
    }

    /** Whether the other end of a connection has presented a certificate that names a node. */
    public static boolean isNode(SSLSession session) {
        try {
            return allowed(session.getPeerCertificates()[0], true).isPresent();
        } catch (SSLPeerUnverifiedException | CertificateParsingException none) {
            return false;
        }
    }

    private static List<String> in(Certificate certificate) throws CertificateParsingException {
        List<String> names = new ArrayList<>();
        Collection<List<?>> alternatives = ((X509Certificate) certificate).getSubjectAlternativeNames();
        if (alternatives != null) {
            for (List<?> alternative : alternatives) {
                if (alternative.get(0).equals(URI_NAME)
                        && alternative.get(1).toString().startsWith(NODE_NAME)) {
                    names.add(alternative.get(1).toString());
                }
            }
        }
        return names;
    }
}
