package dev.seaworthy.service;

import static dev.seaworthy.service.BuilderChecks.require;

import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.storage.StoreIdentity;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The options that the builders of members and hosts share. Checks throw {@link IllegalArgumentException}. Not
 * thread-safe.
 */
final class ServerSettings {
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    Path directory;
    long nodeId;
    SortedMap<Long, HostPort> peers = new TreeMap<>();
    boolean joinOnly;
    /** Whether the ports were chosen just now, so that no earlier cluster knows them. */
    boolean hasNewPorts;

    Optional<String> bindHost = Optional.empty();
    Optional<TlsFiles> tls = Optional.empty();
    boolean plaintextAnywhere;
    Duration requestTimeout = REQUEST_TIMEOUT;
    DivergencePolicy divergencePolicy = DigestOptions.DEFAULT.policy();
    ClientLimits clientLimits = ClientLimits.DEFAULT;
    int requestBytesMax = StateMachineClient.REQUEST_BYTES_MAX;

    void setRequestBytesMax(int bytes, int ceiling) {
        require(
                bytes >= StateMachineClient.REQUEST_BYTES_MAX && bytes <= ceiling,
                "maxRequestBytes must be from " + StateMachineClient.REQUEST_BYTES_MAX + " to " + ceiling + ", not "
                        + bytes);
        requestBytesMax = bytes;
    }

    boolean hasLargeRequests() {
        return requestBytesMax > StateMachineClient.REQUEST_BYTES_MAX;
    }

    /** These options with the raised limit on requests, if there is one. */
    ApiOptions withRequestLimit(ApiOptions api) {
        return hasLargeRequests() ? api.withMaxRequestBytes(Math.max(api.maxRequestBytes(), requestBytesMax)) : api;
    }

    /** The address at which the others reach this node. */
    HostPort peerAddress() {
        return peers.get(nodeId);
    }

    /** Where to listen for an address. */
    HostPort bound(HostPort address) {
        return new HostPort(bindHost.orElse(address.host()), address.port());
    }

    void requireDirectoryAndId() {
        require(directory != null, "a server needs its data directory: call directory(path)");
        require(nodeId != 0, "a server needs its id: call nodeId(id)");
    }

    /** @param option the builder's name for the peers */
    void requireOwner(StoreIdentity identity, String option) {
        long owner = identity.member().nodeId();
        require(
                owner == nodeId,
                directory + " belongs to node " + owner + ", not to node " + nodeId + ": correct nodeId and " + option
                        + ", or name another directory");
    }

    /** @param option the builder's name for the peers */
    void requireOwnPort(HostPort client, String option) {
        require(
                client.port() == 0 || !client.equals(peerAddress()),
                option + " use " + client + " already: give clientAddress another port");
    }

    /**
     * Keeps plaintext at an address on the loopback interface. The listeners enforce this, too, but cannot name the
     * options.
     */
    void requireProtected(HostPort address) {
        if (tls.isEmpty() && !plaintextAnywhere) {
            InetSocketAddress resolved = new InetSocketAddress(address.host(), address.port());
            require(
                    resolved.isUnresolved() || resolved.getAddress().isLoopbackAddress(),
                    address + " is not on the loopback interface: call tls(files), or plaintextOnAnyNetwork()");
        }
    }

    /** @param token keeps members and hosts from forming one cluster */
    FormationOptions formation(String token) {
        MemberList members = MemberList.of(nodeId, peers, token);
        var options = new FormationOptions(directory, members, bound(peerAddress()), peers, tls, plaintextAnywhere);
        return hasNewPorts ? options.withoutListening() : options;
    }
}
