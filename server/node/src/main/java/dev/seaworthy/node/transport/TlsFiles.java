package dev.seaworthy.node.transport;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The PEM files for TLS. Immutable.
 *
 * @param certificate this node's certificate, followed by any intermediate certificates; null for a client that has
 *     none
 * @param key its private key: PKCS#8, PKCS#1 or SEC 1, not encrypted; null without a certificate
 * @param authorities the certificates of the authorities, one of which must have signed every peer's certificate
 * @param verifyHost whether the certificate of a peer that this node connects to must match the host name or address
 *     used
 * @param requireNodeName whether every certificate must name its node; one that names any node must always name the
 *     right one
 * @param reload how often to check whether the files have changed
 */
public record TlsFiles(
        Path certificate, Path key, Path authorities, boolean verifyHost, boolean requireNodeName, Duration reload) {

    /** Verifies hosts, and node names if a certificate has one; checks the files every second. */
    public static TlsFiles of(Path certificate, Path key, Path authorities) {
        return new TlsFiles(certificate, key, authorities, true, false, Duration.ofSeconds(1));
    }

    /** For a client without a certificate, which trusts the servers that one of these authorities has certified. */
    public static TlsFiles trusting(Path authorities) {
        return new TlsFiles(null, null, authorities, true, false, Duration.ofSeconds(1));
    }

    /** Whether there is a certificate. */
    public boolean hasCertificate() {
        return certificate != null;
    }

    /** The same files, but every member's certificate must name its node. */
    public TlsFiles withNodeNames() {
        return new TlsFiles(certificate, key, authorities, verifyHost, true, reload);
    }

    /**
     * @throws IllegalArgumentException if a path is the content of a PEM file, or {@code reload} is not positive
     * @throws NullPointerException if {@code authorities} is null, or only one of certificate and key is
     */
    public TlsFiles {
        Objects.requireNonNull(authorities, "authorities");
        if (certificate == null && key != null || certificate != null && key == null) {
            throw new NullPointerException(certificate == null ? "certificate" : "key");
        }
        Stream.of(certificate, key, authorities)
                .filter(Objects::nonNull)
                .forEach(file -> PemText.requirePath(file.toString()));
        if (reload.isNegative() || reload.isZero()) {
            throw new IllegalArgumentException("reload is positive, not " + reload);
        }
    }
}
