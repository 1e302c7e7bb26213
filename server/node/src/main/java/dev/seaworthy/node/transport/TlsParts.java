package dev.seaworthy.node.transport;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import javax.net.ssl.TrustManager;
import org.jetbrains.annotations.ApiStatus;

/**
 * A certificate with its matching key, and the trusted authorities.
 *
 * @param key the private key of the first certificate; null if there is none
 * @param chain this node's certificate, followed by any intermediate certificates; empty for a client without one
 * @param authorities the trusted authorities
 */
@ApiStatus.Internal
public record TlsParts(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> authorities) {
    public TlsParts {
        chain = List.copyOf(chain);
        authorities = List.copyOf(authorities);
    }

    /**
     * Parses PEM texts.
     *
     * @throws IOException if one of them is invalid, or the key does not match the certificate
     */
    static TlsParts of(String certificate, String key, String authorities) throws IOException {
        try {
            if (certificate.isEmpty() && key.isEmpty()) {
                return new TlsParts(null, List.of(), List.of(LatestTls.certificates(in(authorities))));
            }
            List<X509Certificate> chain = List.of(LatestTls.certificates(in(certificate)));
            PublicKey certified = chain.get(0).getPublicKey();
            TlsParts parts = new TlsParts(
                    PrivateKeys.read(key, certified), chain, List.of(LatestTls.certificates(in(authorities))));
            requirePair(parts.key, certified);
            return parts;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Trusts the authorities, for connections to servers. If the connection verifies host names, the name has to be
     * among the alternative names of the server's certificate.
     *
     * @throws IOException if this JVM cannot check certificates
     */
    public TrustManager trust() throws IOException {
        try {
            return HostNameTrustManager.trusting(authorities);
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static InputStream in(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Without this check, a mismatch would show only when the first peer connects. */
    private static void requirePair(PrivateKey key, PublicKey certified) throws GeneralSecurityException, IOException {
        String algorithm = key.getAlgorithm().equals("EC") ? "ECDSA" : key.getAlgorithm();
        boolean isComplete = algorithm.startsWith("Ed") || algorithm.equals("RSASSA-PSS");
        Signature signature = Signature.getInstance(isComplete ? algorithm : "SHA256with" + algorithm);
        if (algorithm.equals("RSASSA-PSS")) {
            signature.setParameter(new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1));
        }
        byte[] something = certified.getEncoded();
        signature.initSign(key);
        signature.update(something);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update(something);
        if (!signature.verify(signed)) {
            throw new IOException("the key is not the one of the certificate");
        }
    }
}
