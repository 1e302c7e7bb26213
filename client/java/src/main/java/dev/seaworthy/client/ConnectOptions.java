package dev.seaworthy.client;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a client reaches a cluster. Begin with {@link #of}. Immutable: the {@code with...} methods return copies.
 *
 * @param members the addresses on which members listen for clients, as {@code host:port}, the nearest one first. A
 *     client of members calls no other address. A client of hosts learns the other hosts from these
 * @param timeout how long a request may take in total, unless it has a timeout of its own
 * @param security certificates, or none
 * @param user the user as whom to log in, if the cluster has enabled authentication
 */
public record ConnectOptions(
        List<String> members, Duration timeout, ChannelCredentials security, Optional<Credentials> user) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern ADDRESS = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+]):([1-9][0-9]{0,4})");
    private static final int PORT_MAX = 65_535;

    /** @throws IllegalArgumentException if there is no member, an address is malformed, or the timeout not positive */
    public ConnectOptions {
        members = List.copyOf(members);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("a client needs the address of at least one member");
        }
        for (String member : members) {
            if (!isAddress(member)) {
                throw new IllegalArgumentException("each member's address is one HOST:PORT, not \"" + member + "\"");
            }
        }
        requirePositive(timeout);
        Objects.requireNonNull(security, "security");
        Objects.requireNonNull(user, "user");
    }

    static boolean isAddress(String text) {
        Matcher address = ADDRESS.matcher(text);
        return address.matches() && Integer.parseInt(address.group(1)) <= PORT_MAX;
    }

    static void requirePositive(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("a timeout must be positive, not " + timeout);
        }
    }

    /**
     * Returns options for these members: plaintext, no user, and a timeout of 10 seconds per request.
     *
     * @param members the members' client addresses as {@code host:port}, the nearest one first
     * @throws IllegalArgumentException if there is no member or an address is malformed
     */
    public static ConnectOptions of(String... members) {
        return new ConnectOptions(List.of(members), TIMEOUT, InsecureChannelCredentials.create(), Optional.empty());
    }

    /**
     * Returns a copy with another timeout for each request, including its retries.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public ConnectOptions withTimeout(Duration each) {
        return new ConnectOptions(members, each, security, user);
    }

    /**
     * Returns a copy that uses mutual TLS. The members' certificates must name their hosts. All files are PEM, and this
     * method reads them.
     *
     * @param certificate the client's certificate
     * @param key its private key: PKCS#8, not encrypted
     * @param authorities the certificates of the authorities that sign the members' certificates
     * @throws IOException if a file cannot be read
     */
    public ConnectOptions withTls(Path certificate, Path key, Path authorities) throws IOException {
        return withTls(TlsChannelCredentials.newBuilder().keyManager(certificate.toFile(), key.toFile()), authorities);
    }

    /**
     * Like {@link #withTls(Path, Path, Path)}, for members that accept clients without a certificate.
     *
     * @throws IOException if the file cannot be read
     */
    public ConnectOptions withTls(Path authorities) throws IOException {
        return withTls(TlsChannelCredentials.newBuilder(), authorities);
    }

    private ConnectOptions withTls(TlsChannelCredentials.Builder tls, Path authorities) throws IOException {
        return new ConnectOptions(
                members, timeout, tls.trustManager(authorities.toFile()).build(), user);
    }

    /**
     * Returns a copy that authenticates as this user. For commands and queries, the user needs the role
     * {@code state-machine} or {@code root}.
     */
    public ConnectOptions withUser(String name, String password) {
        return new ConnectOptions(members, timeout, security, Optional.of(new Credentials(name, password)));
    }
}
