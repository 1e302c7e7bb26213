package dev.seaworthy.service;

import static dev.seaworthy.service.BuilderChecks.require;

import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.node.RaftNodeBuilder;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerPortOptions;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.application.MemberListeners;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.ops.OpsOptions;
import dev.seaworthy.storage.StoreIdentity;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of a member or a host, with their defaults. The builders and {@code seaworthy node} fill them in, and
 * the builders' methods describe them. A server keeps a {@link #copy}. Checks throw {@link IllegalArgumentException}.
 * Not thread-safe.
 */
@ApiStatus.Internal
public final class ServerSettings implements Cloneable {
    /** Exceeds the time for which a busy machine may delay a process, but yields a new leader in about a second. */
    public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);

    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The largest request that any member accepts, plus what the most operations add to it as a command. The options of
     * a member apply earlier, when it admits a request.
     */
    private static final int ENTRY_BYTES_MAX =
            ApiOptions.REQUEST_BYTES_CEILING + 64 * KvLimits.LARGE_OPERATIONS_IN_ALL_MAX;

    /**
     * Watchers at followers wait for this delay. Under load, the next entries are sent earlier and carry the commit
     * index, too.
     */
    private static final long COMMIT_DELAY_NANOS = 1_000;

    /** Heartbeats wait while an entry is encoded, sent and applied, so the largest one must not cause an election. */
    private static final Duration ELECTION_TIMEOUT_PER_MIB = Duration.ofMillis(64);

    private static final Duration ELECTION_TIMEOUT_LEAST = Duration.ofMillis(10);

    public Path directory;
    public long nodeId;

    /** The addresses at which the nodes listen for each other, by node id. */
    public Map<Long, HostPort> peers = Map.of();

    public Optional<TlsFiles> tls = Optional.empty();
    public boolean plaintextAnywhere;
    public DivergencePolicy divergencePolicy = DigestOptions.DEFAULT.policy();
    public ClientLimits clientLimits = ClientLimits.DEFAULT;
    public ClientEndpoints clientEndpoints =
            ClientEndpoints.of(HostPort.anyLoopback(), Optional.empty(), ClientCertificates.REQUIRED);

    /** The endpoint for probes and metrics. */
    public Optional<OpsOptions> ops = Optional.empty();

    boolean joinOnly;
    Optional<String> bindHost = Optional.empty();
    int requestBytesMax = StateMachineClient.REQUEST_BYTES_MAX;

    /** Whether the ports were chosen just now, so that no earlier cluster knows them. */
    boolean hasNewPorts;

    /** How long a call from the server's own process or its HTTP gateway may take, including retries. */
    Duration requestTimeout = REQUEST_TIMEOUT;

    // Only members have the following.

    public HostPort listenPeer = HostPort.anyLoopback();
    public PeerPortOptions peerPort = PeerPortOptions.DEFAULT;

    /** The addresses at which to reach other members instead of those in {@link #peers}, as through a tunnel. */
    public Map<Long, HostPort> peerRoutes = Map.of();

    /** The addresses at which the members listen for clients, by node id. */
    public Map<Long, HostPort> clients = Map.of();

    /** The name in the member list; {@code node-N} if empty. */
    public String name = "";

    /** The version that the member reports. */
    public String version = "embedded";

    public UserMachine machine = new UserMachine.None();
    public ApiOptions api = ApiOptions.DEFAULT;
    public Duration electionTimeout = ELECTION_TIMEOUT;
    public int electionPriority;

    /** How many entries lie between two snapshots; empty to space them by their cost. */
    public OptionalInt snapshotEntries = OptionalInt.empty();

    /** Whether clients wait after a start, for 5 s at most, until a majority has confirmed the member's state. */
    public boolean initialCorruptCheck;

    /** How long the member works on one attempt of a client, including the wait for a leader. */
    Duration attemptTimeout = Duration.ofSeconds(5);

    boolean listensForClients = true;

    /** Whether clients get keys, watches, leases, locks and elections. */
    boolean servesStore = true;

    /** Present if the member also serves its own process. Called on the replica's thread. */
    Optional<MemberListeners> listeners = Optional.empty();

    /** Sets further options of the node. */
    Consumer<RaftNodeBuilder> node = _ -> {};

    /**
     * Reads {@code 1=host:port,2=host:port}.
     *
     * @throws IllegalArgumentException if it is anything else
     */
    public static TreeMap<Long, HostPort> addresses(String text) {
        TreeMap<Long, HostPort> addresses = new TreeMap<>();
        for (String part : text.split(",", -1)) {
            int sign = part.indexOf('=');
            if (sign < 1 || !part.substring(0, sign).strip().matches("[1-9][0-9]{0,17}")) {
                throw new IllegalArgumentException(
                        "\"" + part + "\" is not a node's address; expected 1=host:port,2=host:port");
            }
            long node = Long.parseLong(part.substring(0, sign).strip());
            HostPort address = HostPort.parse(part.substring(sign + 1).strip());
            if (addresses.put(node, address) != null) {
                throw new IllegalArgumentException("node " + node + " has two addresses");
            }
        }
        return addresses;
    }

    ServerSettings copy() {
        try {
            return (ServerSettings) clone();
        } catch (CloneNotSupportedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Checks the ranges of a member's numbers. */
    public void checkRanges() {
        int entries = snapshotEntries.orElse(1);
        require(entries >= 1, "at least 1 entry lies between two snapshots, not " + entries);
        require(
                electionTimeout.compareTo(ELECTION_TIMEOUT_LEAST) >= 0,
                "an election timeout has at least 10 ms, not " + electionTimeout.toMillis());
        require(
                electionPriority >= 0 && electionPriority <= CoreOptions.PRIORITY_MAX,
                "an election priority is from 0 to " + CoreOptions.PRIORITY_MAX + ", not " + electionPriority);
    }

    DigestOptions digests() {
        return new DigestOptions(divergencePolicy, DigestOptions.DEFAULT.intervalNanos(), initialCorruptCheck);
    }

    /** The election timeout, extended if the largest request needs that. */
    Duration effectiveElectionTimeout() {
        Duration forRequests =
                ELECTION_TIMEOUT_PER_MIB.multipliedBy(api.maxRequestBytes()).dividedBy(1 << 20);
        boolean raised = api.maxRequestBytes() > ApiOptions.DEFAULT.maxRequestBytes();
        return raised && forRequests.compareTo(electionTimeout) > 0 ? forRequests : electionTimeout;
    }

    /** The replica's limits. The log keeps at most as many entries behind a snapshot as lie between two snapshots. */
    Limits limits() {
        long silence = effectiveElectionTimeout().toNanos();
        return Limits.DEFAULT
                .withTimeoutsNanos(silence / 3, silence, 2 * silence)
                .withEntryBytesMax(ENTRY_BYTES_MAX)
                .withCommitDelayNanos(COMMIT_DELAY_NANOS)
                .withTrailingEntries(
                        Math.min(Limits.DEFAULT.trailingEntries(), snapshotEntries.orElse(Integer.MAX_VALUE)));
    }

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
        MemberList members = MemberList.of(nodeId, new TreeMap<>(peers), token);
        var options = new FormationOptions(directory, members, bound(peerAddress()), peers, tls, plaintextAnywhere);
        return hasNewPorts ? options.withoutListening() : options;
    }
}
