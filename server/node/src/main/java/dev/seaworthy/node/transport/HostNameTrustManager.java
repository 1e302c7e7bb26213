package dev.seaworthy.node.transport;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts the configured authorities. Where a server's certificate has to match the host name, the name must be among
 * its alternative names: the JDK alone also accepts the common name of a certificate that has no names of hosts, which
 * RFC 9525 forbids. Thread-safe.
 */
final class HostNameTrustManager extends X509ExtendedTrustManager {
    private static final int DNS_NAME = 2;

    private final X509ExtendedTrustManager jdk;
    private final AllowedNames allowed;

    private HostNameTrustManager(X509ExtendedTrustManager jdk, AllowedNames allowed) {
        this.jdk = jdk;
        this.allowed = allowed;
    }

    static TrustManager trusting(List<X509Certificate> authorities) throws GeneralSecurityException, IOException {
        return trusting(authorities, AllowedNames.ANY);
    }

    /** Trusts only the certificates with allowed names, of servers and of clients. */
    static TrustManager trusting(List<X509Certificate> authorities, AllowedNames allowed)
            throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (int i = 0; i < authorities.size(); i++) {
            trusted.setCertificateEntry(Integer.toString(i), authorities.get(i));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager jdk) {
                return new HostNameTrustManager(jdk, allowed);
            }
        }
        throw new GeneralSecurityException("this JVM cannot check certificates");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm, SSLEngine engine)
            throws CertificateException {
        jdk.checkServerTrusted(chain, algorithm, engine);
        allowed.check(chain[0]);
        if (engine != null && verifiesHost(engine.getSSLParameters())) {
            requireHostNames(chain[0], engine.getHandshakeSession());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm, Socket socket)
            throws CertificateException {
        jdk.checkServerTrusted(chain, algorithm, socket);
        allowed.check(chain[0]);
        if (socket instanceof SSLSocket tls && verifiesHost(tls.getSSLParameters())) {
            requireHostNames(chain[0], tls.getHandshakeSession());
        }
    }

    private static boolean verifiesHost(SSLParameters connection) {
        String algorithm = connection.getEndpointIdentificationAlgorithm();
        return algorithm != null && !algorithm.isEmpty();
    }

    /** The JDK has compared the names, and never compares an IP address with the common name. */
    private static void requireHostNames(X509Certificate server, SSLSession session) throws CertificateException {
        String host = session.getPeerHost();
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return;
        }
        Collection<List<?>> names = server.getSubjectAlternativeNames();
        if (names == null || names.stream().noneMatch(name -> name.get(0).equals(DNS_NAME))) {
            // Begins as the JDK's own message does, by which it is recognized.
            throw new CertificateException("No subject alternative DNS name matching " + host + " found");
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm) throws CertificateException {
        jdk.checkServerTrusted(chain, algorithm);
        allowed.check(chain[0]);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm) throws CertificateException {
        jdk.checkClientTrusted(chain, algorithm);
        allowed.check(chain[0]);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm, Socket socket)
            throws CertificateException {
        jdk.checkClientTrusted(chain, algorithm, socket);
        allowed.check(chain[0]);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm, SSLEngine engine)
            throws CertificateException {
        jdk.checkClientTrusted(chain, algorithm, engine);
        allowed.check(chain[0]);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
