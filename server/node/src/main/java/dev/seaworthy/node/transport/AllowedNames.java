package dev.seaworthy.node.transport;

import io.netty.util.NetUtil;
import java.security.Principal;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.jetbrains.annotations.ApiStatus;

/**
 * Limits members to some of the certificates of an authority. An empty list allows all. Not part of the supported API.
 *
 * @param commonNames one of these must be the common name of the certificate's subject
 * @param hosts the certificate must be valid for one of these host names or IP addresses
 */
@ApiStatus.Internal
public record AllowedNames(List<String> commonNames, List<String> hosts) {
    /** Allows every certificate. */
    public static final AllowedNames ANY = new AllowedNames(List.of(), List.of());

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    public AllowedNames {
        commonNames = List.copyOf(commonNames);
        hosts = List.copyOf(hosts);
    }

    void check(X509Certificate certificate) throws CertificateException {
        if (!commonNames.isEmpty()
                && commonName(certificate.getSubjectX500Principal())
                        .filter(commonNames::contains)
                        .isEmpty()) {
            throw new CertificateException(
                    "its certificate has none of the common names " + commonNames + " (peer-cert-allowed-cn)");
        }
        if (!hosts.isEmpty() && !hasAllowedHost(certificate.getSubjectAlternativeNames())) {
            throw new CertificateException(
                    "its certificate is valid for none of the hosts " + hosts + " (peer-cert-allowed-hostname)");
        }
    }

    /** Of several common names, the most specific one counts, as in etcd. */
    public static Optional<String> commonName(Principal subject) {
        try {
            List<Rdn> parts = new LdapName(subject.getName()).getRdns();
            return parts.stream()
                    .filter(part -> part.getType().equals("CN"))
                    .map(part -> part.getValue().toString())
                    .reduce((earlier, later) -> later);
        } catch (InvalidNameException unreadable) {
            return Optional.empty();
        }
    }

    private boolean hasAllowedHost(Collection<List<?>> names) {
        return names != null && names.stream().anyMatch(name -> hosts.stream().anyMatch(host -> covers(name, host)));
    }

    private static boolean covers(List<?> alternativeName, String host) {
        Object type = alternativeName.get(0);
        String name = alternativeName.get(1).toString();
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return type.equals(IP_ADDRESS) && Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
        }
        return type.equals(DNS_NAME)
                && (name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+\\.", "*.")));
    }
}
