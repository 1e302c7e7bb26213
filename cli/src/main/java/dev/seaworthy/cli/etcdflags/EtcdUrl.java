package dev.seaworthy.cli.etcdflags;

import dev.seaworthy.node.transport.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL in one of etcd's flags.
 *
 * @param encrypted whether the scheme is https
 */
public record EtcdUrl(HostPort address, boolean encrypted) {

    private static final Pattern FORM = Pattern.compile("(https?)://([^/?#@]{0,255}:[0-9]{1,5})/?");

    /** @throws IllegalArgumentException if the text is not {@code http://host:port} or the same with https */
    static EtcdUrl parse(String text) {
        Matcher url = FORM.matcher(text);
        if (!url.matches()) {
            throw new IllegalArgumentException((text.startsWith("unix") ? "Unix sockets are not supported; " : "")
                    + "expected http://HOST:PORT or https://HOST:PORT, not \"" + text + "\"");
        }
        String authority = url.group(2);
        return new EtcdUrl(
                HostPort.parse(authority.startsWith(":") ? "0.0.0.0" + authority : authority),
                url.group(1).equals("https"));
    }

    /** Whether the host stands for all addresses of a machine. */
    boolean isWildcard() {
        return Set.of("0.0.0.0", "::").contains(address.host());
    }

    /** Whether the host is written as a loopback address. No name is looked up. */
    boolean isLoopback() {
        return address.host().matches("localhost|::1|127(\\.[0-9]+){3}");
    }

    /** Whether both are the same URL, perhaps after looking up their hosts. */
    boolean isSameAs(EtcdUrl other) {
        return equals(other)
                || (encrypted == other.encrypted
                        && address.port() == other.address.port()
                        && !Collections.disjoint(resolve(), other.resolve()));
    }

    private List<InetAddress> resolve() {
        try {
            return List.of(InetAddress.getAllByName(address.host()));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    @Override
    public String toString() {
        return (encrypted ? "https://" : "http://") + address;
    }
}
