package dev.seaworthy.node.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The address of a node: a host name or IP address, and a port. Names are looked up again for each connection attempt,
 * in the cache of the JVM. Immutable.
 *
 * @param host a name, an IPv4 address, or an IPv6 address without brackets
 * @param port 0 to 65535; 0 is valid only for listening, on any free port
 */
public record HostPort(String host, int port) {
    private static final int PORT_MAX = 65535;
    private static final Pattern VISIBLE = Pattern.compile("[^\\p{C}\\p{Z}]+");

    /**
     * @throws IllegalArgumentException if the host is blank or has spaces or control characters, or the port is out of
     *     range
     */
    public HostPort {
        Objects.requireNonNull(host, "host");
        if (host.isBlank()) {
            throw new IllegalArgumentException("an address needs a host");
        }
        if (!VISIBLE.matcher(host).matches()) {
            // Addresses come from clients, and go into logs, files and terminals.
            throw new IllegalArgumentException("a host's name has no spaces and no control characters");
        }
        if (port < 0 || port > PORT_MAX) {
            throw new IllegalArgumentException("a port lies between 0 and " + PORT_MAX + ", not at " + port);
        }
    }

    /** Any free port on the loopback interface. */
    public static HostPort anyLoopback() {
        return new HostPort(InetAddress.getLoopbackAddress().getHostAddress(), 0);
    }

    /**
     * Parses {@code host:port}; IPv6 addresses are enclosed in brackets.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            throw new IllegalArgumentException("an address is host:port, not \"" + text + "\"");
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("an IPv6 address stands in brackets: \"" + text + "\"");
        }
        try {
            return new HostPort(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("an address is host:port, not \"" + text + "\"", e);
        }
    }

    static HostPort of(InetSocketAddress address) {
        return new HostPort(address.getAddress().getHostAddress(), address.getPort());
    }

    /** Returns the form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
