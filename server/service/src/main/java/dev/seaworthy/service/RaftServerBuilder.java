package dev.seaworthy.service;

import static dev.seaworthy.service.BuilderChecks.require;

import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.host.PeerTransport;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.ClusterListener;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.RaftNodeBuilder;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.JoinReply;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.application.MemberListeners;
import dev.seaworthy.service.application.UsedMachines;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.MemberBootstrap;
import dev.seaworthy.service.backup.RestorePlan;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.ops.OpsOptions;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.FormationDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Configures and starts a {@link RaftServer}. The directory, the node id, the members, and a state machine or the
 * key-value store are required. Addresses are {@code host:port}. A method throws {@link IllegalArgumentException} if
 * its value is malformed or out of range. Not thread-safe.
 */
public final class RaftServerBuilder {
    private final List<LeadershipListener> leadershipListeners = new ArrayList<>();
    private final List<ClusterListener> clusterListeners = new ArrayList<>();
    final ServerSettings settings = new ServerSettings();
    private HostPort clientAddress = HostPort.anyLoopback();
    private boolean clientsWithoutCertificate;
    private LogStoreKind logStore = LogStoreKind.LEVELDB;
    private Optional<LogStoreProvider> customLogStore = Optional.empty();
    private Optional<PeerTransport> transport = Optional.empty();
    private Optional<ClockBound> leaseClock = Optional.empty();
    private Consumer<NodeHalt> haltListener = halt -> {};

    RaftServerBuilder() {
        settings.listensForClients = false;
        settings.servesStore = false;
    }

    /** The member's data directory. If it is empty or missing, {@link #start} creates the data. */
    public RaftServerBuilder directory(Path path) {
        settings.directory = Objects.requireNonNull(path, "path");
        return this;
    }

    /** This member's id among the {@link #members(String) members}; at least 1. */
    public RaftServerBuilder nodeId(long id) {
        require(id > 0, "node ids begin at 1, not at " + id);
        settings.nodeId = id;
        return this;
    }

    /**
     * The addresses at which the members reach each other, by node id, including this one's:
     * {@code 1=host:port,2=host:port}. All members of a new cluster need the same list. Later, the membership is that
     * in the log, whatever this list says.
     */
    public RaftServerBuilder members(String addresses) {
        return members(ServerSettings.addresses(addresses));
    }

    /** The same as a map. */
    public RaftServerBuilder members(Map<Long, HostPort> addresses) {
        settings.peers = BuilderChecks.checkedMembers(addresses);
        return this;
    }

    /**
     * Never forms a new cluster. With an empty directory, the server asks the other members to admit it, which they do
     * after {@link RaftServer#addMember}. Has no effect if the directory has data.
     */
    public RaftServerBuilder join() {
        settings.joinOnly = true;
        return this;
    }

    /**
     * A state machine whose state is in memory; an {@link InMemoryStateMachine} gets timers, events and versions. Every
     * start needs a new, empty object, which is rebuilt from snapshot and log.
     */
    public RaftServerBuilder stateMachine(StateMachine empty) {
        require(
                !(settings.machine instanceof UserMachine.Durable),
                "call either stateMachine or durableStateMachine, not both");
        settings.machine = new UserMachine.InMemory(Objects.requireNonNull(empty, "empty"));
        return this;
    }

    /** A state machine whose state is in a database, inside the data directory. The server opens and closes it. */
    public RaftServerBuilder durableStateMachine(DurableStateMachine.Factory factory) {
        require(
                !(settings.machine instanceof UserMachine.InMemory),
                "call either stateMachine or durableStateMachine, not both");
        settings.machine = new UserMachine.Durable(Objects.requireNonNull(factory, "factory"));
        return this;
    }

    /**
     * Serves {@link StateMachineClient}s and the {@code seaworthy} command at this address. Port 0 means any free one.
     * By default, only this process can send requests.
     */
    public RaftServerBuilder clientAddress(String address) {
        clientAddress = HostPort.parse(address);
        settings.listensForClients = true;
        return this;
    }

    /** How many connections and streams the {@link #clientAddress} admits; {@link ClientLimits#DEFAULT} by default. */
    public RaftServerBuilder clientLimits(ClientLimits limits) {
        settings.clientLimits = Objects.requireNonNull(limits, "limits");
        return this;
    }

    /**
     * The interface to listen on for members and clients, such as 0.0.0.0; by default, the hosts of this member's
     * addresses.
     */
    public RaftServerBuilder bindHost(String host) {
        settings.bindHost = Optional.of(new HostPort(host, 0).host());
        return this;
    }

    /** Enables mutual TLS for members and clients. Without it, only the loopback interface is allowed. */
    public RaftServerBuilder tls(TlsFiles files) {
        require(files.hasCertificate(), "a member needs a certificate and a key, not only the authorities");
        settings.tls = Optional.of(files);
        return this;
    }

    /** With {@link #tls}, admits clients without a certificate. Enable authentication, so that they have to log in. */
    public RaftServerBuilder clientsWithoutCertificate() {
        clientsWithoutCertificate = true;
        return this;
    }

    /** Allows plaintext beyond the loopback interface. Anyone who reaches a port can then read and change the state. */
    public RaftServerBuilder plaintextOnAnyNetwork() {
        settings.plaintextAnywhere = true;
        return this;
    }

    /**
     * Serves metrics and health probes over HTTP at this address, with {@link #tls} if that is set. See also
     * {@link RaftServer#metrics}.
     */
    public RaftServerBuilder metricsAddress(String address) {
        settings.ops = Optional.of(new OpsOptions(HostPort.parse(address), false));
        return this;
    }

    /** The store for the log of a new directory; LevelDB by default. An existing directory keeps its store. */
    public RaftServerBuilder logStore(LogStoreKind kind) {
        logStore = Objects.requireNonNull(kind, "kind");
        customLogStore = Optional.empty();
        return this;
    }

    /** A custom store for the log. An existing directory must have the same one; {@link LogMigration} changes it. */
    public RaftServerBuilder logStore(LogStoreProvider custom) {
        customLogStore = Optional.of(custom);
        // New data is created in segments, which need no native code, and then moved.
        logStore = LogStoreKind.SEGMENTS;
        return this;
    }

    /**
     * Carries the traffic between running members, all of which need it; {@link #tls} does not apply to it. Each start
     * needs a new object. Forming and joining a cluster still use TCP at the {@link #members(String) members}'
     * addresses.
     */
    public RaftServerBuilder peerTransport(PeerTransport custom) {
        transport = Optional.of(custom);
        return this;
    }

    /**
     * The shortest silence after which a follower suspects its leader; 500 ms by default, and at least 10 ms. Should be
     * the same on all members.
     */
    public RaftServerBuilder electionTimeout(Duration timeout) {
        settings.electionTimeout = timeout;
        settings.checkRanges();
        return this;
    }

    /**
     * Makes this member less likely to lead: it waits so many further election timeouts before it campaigns. If it
     * leads nevertheless, it hands over to a voter with a lower number once that has been stable for 16 of them. From
     * 0, the default, to {@link CoreOptions#PRIORITY_MAX}.
     */
    public RaftServerBuilder electionPriority(int priority) {
        settings.electionPriority = priority;
        settings.checkRanges();
        return this;
    }

    /**
     * Lets the leader answer linearizable queries under a lease, without a round trip. Takes effect once all voters
     * have it. <b>A query can be stale</b> unless they have the same {@link #electionTimeout}, and their clocks keep
     * this bound; the clock of a suspended machine does not. Off by default.
     */
    public RaftServerBuilder leaseClock(ClockBound bound) {
        leaseClock = Optional.of(bound);
        return this;
    }

    /**
     * Takes a snapshot, or syncs a durable state machine, and compacts the log whenever so many entries have been
     * applied. By default, the distance depends on the sizes of the state and the log.
     */
    public RaftServerBuilder snapshotEntries(int entries) {
        settings.snapshotEntries = OptionalInt.of(entries);
        settings.checkRanges();
        return this;
    }

    /** What this member does when it differs from the majority; {@link DivergencePolicy#HALT_ON_STATE} by default. */
    public RaftServerBuilder divergencePolicy(DivergencePolicy policy) {
        settings.divergencePolicy = Objects.requireNonNull(policy, "policy");
        return this;
    }

    /**
     * The size of the largest command or query that this member accepts, in bytes: from the default, 1.5 MiB, to
     * {@link ApiOptions#REQUEST_BYTES_CEILING}. Should be the same on all members. If raised, {@link #start} requires a
     * heap of 32 times this size, and the {@link #electionTimeout} is at least 64 ms per MiB. The
     * {@link #keyValueStore} shares a raised limit: the higher of this one and {@link ApiOptions#maxRequestBytes}
     * applies to both.
     *
     * @throws IllegalArgumentException if it is out of that range
     */
    public RaftServerBuilder maxRequestBytes(int bytes) {
        settings.setRequestBytesMax(bytes, ApiOptions.REQUEST_BYTES_CEILING);
        return this;
    }

    /** How long a request of the {@link RaftServer} may take, including retries; 10 s by default. */
    public RaftServerBuilder requestTimeout(Duration timeout) {
        settings.requestTimeout = BuilderChecks.checkedRequestTimeout(timeout);
        return this;
    }

    /**
     * Adds a listener, which may be called before {@link #start} returns. All listeners are called in order on one
     * thread, so one that blocks delays later calls, but not the member. Exceptions are logged.
     */
    public RaftServerBuilder leadershipListener(LeadershipListener listener) {
        leadershipListeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /** Adds a listener for changes of the leader and the members, as {@link #leadershipListener} does. */
    public RaftServerBuilder clusterListener(ClusterListener listener) {
        clusterListeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * Called once if the member halts, for example because its disk has failed or the state machine has thrown. The
     * server has then closed itself. The listener has a thread of its own, and may end the process.
     */
    public RaftServerBuilder haltListener(Consumer<NodeHalt> listener) {
        haltListener = Objects.requireNonNull(listener, "listener");
        return this;
    }

    /**
     * Serves the key-value store, with etcd's API, at the {@link #clientAddress}, with or without a state machine.
     * Start from {@link ApiOptions#DEFAULT}.
     */
    public RaftServerBuilder keyValueStore(ApiOptions options) {
        settings.api = Objects.requireNonNull(options, "options");
        settings.servesStore = true;
        return this;
    }

    /**
     * Starts the member, without waiting for a leader.
     *
     * <p>If the directory is empty, this first blocks, without a timeout, until <b>all</b> members have started and
     * formed the cluster, or until a running cluster has decided on this one. Members in one process therefore have to
     * be started concurrently, as {@link EmbeddedCluster} does.
     *
     * @throws IllegalArgumentException if an option is missing, or does not fit the others or the data
     * @throws IllegalStateException if a running cluster refuses this member: it was not added, or has lost its data
     * @throws InterruptedIOException if the thread is interrupted while it waits; the next start continues
     * @throws IOException if the server cannot listen, or cannot use the certificates
     * @throws StoreException if the directory is in use or damaged, or holds something else
     */
    public RaftServer start() throws IOException {
        validate();
        if (settings.machine instanceof UserMachine.InMemory inMemory) {
            UsedMachines.claim(inMemory.machine(), "call stateMachine with a new object for every start");
        }
        if (FormationDirectory.isUnformed(settings.directory)) {
            createData();
        }
        settings.requireOwner(DataDirectory.identityOf(settings.directory), "members");

        MemberListeners listeners = new MemberListeners(settings.nodeId);
        try {
            ServerSettings complete = settings.copy();
            complete.listeners = Optional.of(listeners);
            complete.node = this::configure;
            complete.api = settings.withRequestLimit(settings.api);
            complete.listenPeer = settings.bound(settings.peerAddress());
            complete.clients = clientAddress.port() == 0 ? Map.of() : Map.of(settings.nodeId, clientAddress);
            complete.clientEndpoints = ClientEndpoints.of(
                    settings.bound(clientAddress),
                    settings.tls,
                    clientsWithoutCertificate ? ClientCertificates.OPTIONAL : ClientCertificates.REQUIRED);
            RaftServer server = new RaftServer(
                    KvServer.start(complete), listeners, settings.requestTimeout, settings.tls.isPresent());
            leadershipListeners.forEach(server::addLeadershipListener);
            clusterListeners.forEach(server::addClusterListener);
            server.closeOnHalt(haltListener);
            return server;
        } catch (IOException | RuntimeException | Error e) {
            listeners.close();
            throw e;
        }
    }

    private void configure(RaftNodeBuilder node) {
        leaseClock.ifPresent(node::leaseClock);
        customLogStore.ifPresent(node::logStore);
        transport.ifPresent(node::peerTransport);
    }

    private void validate() {
        settings.requireDirectoryAndId();
        require(
                !settings.peers.isEmpty(),
                "a server needs the members' addresses: call members(\"" + settings.nodeId + "=host:port,...\")");
        require(
                settings.peers.containsKey(settings.nodeId),
                "node " + settings.nodeId + " is not among the members " + settings.peers.keySet()
                        + ": correct nodeId(id), or add its address to members(list)");
        require(
                !(settings.machine instanceof UserMachine.None) || settings.servesStore,
                "a server needs a state machine: call stateMachine, durableStateMachine or keyValueStore");
        require(settings.listensForClients || !settings.servesStore, "keyValueStore needs a port: call clientAddress");
        settings.withRequestLimit(settings.api).requireHeap(Runtime.getRuntime().maxMemory());
        settings.requireOwnPort(clientAddress, "members");
        require(
                settings.tls.isPresent() || !clientsWithoutCertificate,
                "clientsWithoutCertificate needs TLS: call tls(files)");
        settings.requireProtected(settings.bound(settings.peerAddress()));
        settings.requireProtected(settings.bound(clientAddress));
    }

    private void createData() throws IOException {
        require(
                !settings.joinOnly || settings.peers.size() > 1 || RestorePlan.isIn(settings.directory),
                settings.directory
                        + " holds no data, and there is no member to join: list one in members, or omit"
                        + " join() for a new cluster");
        HostPort own = settings.peerAddress();
        try {
            new MemberBootstrap(settings.formation(""), own, settings.joinOnly, logStore, customLogStore)
                    .run(settings.machine, (data, users) -> {})
                    .ifPresent(refusal -> {
                        throw new IllegalStateException(refusal.situation() + ". " + explain(refusal.reason(), own));
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(
                    "node " + settings.nodeId + " was interrupted while it waited for the other members");
        }
    }

    private static String explain(JoinReply.Refused refusal, HostPort own) {
        String add = "addMember(\"" + own + "\") on a running member, and start this one with the new id and join()";
        return switch (refusal) {
            case NOT_ADDED -> "The cluster has no member at this address. Call " + add;
            case HAS_RUN ->
                "If the data is lost, the member cannot rejoin under its old id. Call removeMember for it and " + add;
            case NOT_CERTIFIED ->
                "Its certificate needs URI:seaworthy:node:ID, with the id that addMember has returned";
        };
    }
}
