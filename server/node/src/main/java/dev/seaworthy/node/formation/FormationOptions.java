package dev.seaworthy.node.formation;

import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.node.transport.FormationTransport;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerPortOptions;
import dev.seaworthy.node.transport.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What a node needs to form a cluster. Immutable.
 *
 * @param data its data directory
 * @param listen the address on which it listens for the other members
 * @param routes the address at which it reaches each of the other members, by node id
 * @param tls the certificates for connections between members; plaintext if empty
 * @param plaintextAnywhere whether plaintext may leave the loopback interface
 * @param port further settings of the port for members
 * @param listens whether to listen for the members of an existing cluster before forming a new one
 */
public record FormationOptions(
        Path data,
        MemberList members,
        HostPort listen,
        Map<Long, HostPort> routes,
        Optional<TlsFiles> tls,
        boolean plaintextAnywhere,
        PeerPortOptions port,
        boolean listens) {
    /** Listens, unless the operating system chooses the port, which no other member can then know. */
    public FormationOptions(
            Path data,
            MemberList members,
            HostPort listen,
            Map<Long, HostPort> routes,
            Optional<TlsFiles> tls,
            boolean plaintextAnywhere,
            PeerPortOptions port) {
        this(data, members, listen, routes, tls, plaintextAnywhere, port, listen.port() != 0);
    }

    /** With the default settings of the port. */
    public FormationOptions(
            Path data,
            MemberList members,
            HostPort listen,
            Map<Long, HostPort> routes,
            Optional<TlsFiles> tls,
            boolean plaintextAnywhere) {
        this(data, members, listen, routes, tls, plaintextAnywhere, PeerPortOptions.DEFAULT);
    }

    /** @throws IllegalArgumentException if one of the other members has no address */
    public FormationOptions {
        routes = Map.copyOf(routes);
        if (!routes.keySet().containsAll(members.peers())) {
            throw new IllegalArgumentException("each of the nodes " + members.peers() + " needs an address");
        }
    }

    /** For a node at a new address, or one that is meant to replace an existing cluster. */
    public FormationOptions withoutListening() {
        return new FormationOptions(data, members, listen, routes, tls, plaintextAnywhere, port, false);
    }

    /** Opens the peer port. Throws as the constructor of the transport does. */
    FormationTransport openTransport(long nodeId) throws IOException {
        return new FormationTransport(nodeId, listen, tls.orElse(null), plaintextAnywhere, port);
    }
}
