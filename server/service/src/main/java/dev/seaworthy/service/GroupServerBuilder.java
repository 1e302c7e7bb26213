package dev.seaworthy.service;

import static dev.seaworthy.service.BuilderChecks.require;

import dev.seaworthy.client.GroupClient;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.formation.ClusterExistsException;
import dev.seaworthy.node.formation.ClusterFormation;
import dev.seaworthy.node.formation.ClusterJoin;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.application.DurableGroups;
import dev.seaworthy.service.application.UsedMachines;
import dev.seaworthy.service.backup.AddressFile;
import dev.seaworthy.service.backup.RestorePlan;
import dev.seaworthy.service.group.AdministratorCheck;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.ops.OpsOptions;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.FormationDirectory;
import dev.seaworthy.storage.directory.HostDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Configures and starts a {@link GroupServer}. The directory, the node id, the hosts, the client address and one kind
 * of state machines are required. Addresses are {@code host:port}. A method throws {@link IllegalArgumentException} if
 * its value is malformed or out of range. Not thread-safe.
 */
public final class GroupServerBuilder {
    private static final String ONE_KIND = "call either stateMachines or durableStateMachines, not both";

    /** An entry delays the heartbeats of all groups on its link. */
    private static final int REQUEST_BYTES_CEILING = 8 << 20;

    /** Twice that of a member, because the entries of several groups can precede a heartbeat. */
    private static final long ELECTION_MILLIS_PER_MIB = 125;

    /** What an entry has beside its command: the same margin as between the default limits. */
    private static final int ENTRY_OVERHEAD_BYTES = 512 << 10;

    /** As {@link HostOptions} requires. */
    private static final int ENTRIES_IN_MEMORY_MIN = 12;

    final ServerSettings settings = new ServerSettings();
    HostPort clientAddress;
    SortedMap<Long, HostPort> clientAddresses = new TreeMap<>();
    Optional<AdministratorCheck> administrators = Optional.empty();
    final List<LongFunction<? extends LeadershipListener>> leadershipListeners = new ArrayList<>();
    HostOptions options = HostOptions.DEFAULT;
    String zone = "";
    boolean concurrentListeners;
    int databaseThreadsMax = DurableGroups.THREADS_MAX;
    HostListener listener = HostListener.NONE;
    LongFunction<? extends StateMachine> inMemory;
    LongFunction<? extends DurableStateMachine.Factory> durable;

    private LogStoreKind logStore = LogStoreKind.LEVELDB;

    GroupServerBuilder() {}

    /** The host's data directory. If it is empty or missing, {@link #start} creates the data. */
    public GroupServerBuilder directory(Path path) {
        settings.directory = Objects.requireNonNull(path, "path");
        return this;
    }

    /** The store for the log of a new directory; LevelDB by default. An existing directory keeps its store. */
    public GroupServerBuilder logStore(LogStoreKind kind) {
        logStore = Objects.requireNonNull(kind, "kind");
        return this;
    }

    /** This host's id among the {@link #hosts(String) hosts}; at least 1. */
    public GroupServerBuilder nodeId(long id) {
        require(id > 0, "node ids begin at 1, not at " + id);
        settings.nodeId = id;
        return this;
    }

    /**
     * The addresses at which the hosts reach each other, by node id, including this one's:
     * {@code 1=host:port,2=host:port}. All hosts of a new cluster need the same list. Later, the catalog says which
     * hosts belong to the cluster, and this list only where they are. Of any two hosts, one must list the other.
     */
    public GroupServerBuilder hosts(String addresses) {
        return hosts(ServerSettings.addresses(addresses));
    }

    /** The same as a map. */
    public GroupServerBuilder hosts(Map<Long, HostPort> addresses) {
        settings.peers = BuilderChecks.checkedMembers(addresses);
        return this;
    }

    /**
     * Never forms a new cluster. With an empty directory, the server asks the other hosts to admit it, which they do
     * after {@link GroupClient#addHost}. Has no effect if the directory has data.
     */
    public GroupServerBuilder join() {
        settings.joinOnly = true;
        return this;
    }

    /**
     * Names the hosts that may fail together, such as those of a rack or a data center. Groups are placed in as many
     * zones as possible. By default, each host is a zone of its own. It may change at a restart; a rebalancing then
     * moves the groups.
     *
     * @throws IllegalArgumentException unless it has 1 to 64 ASCII letters, digits, dots, hyphens or underscores
     */
    public GroupServerBuilder zone(String name) {
        require(
                name.matches("[\\w.-]{1,64}"),
                "a zone has 1 to 64 letters, digits, dots, hyphens or underscores, not '" + name + "'");
        zone = name;
        return this;
    }

    /**
     * State machines whose state is in memory; an {@link InMemoryStateMachine} gets timers, events and versions.
     *
     * <p>The factory and all state machines are called on the host's one thread, so no call may take more than a few
     * milliseconds. Only a snapshot that a leader has sent is restored on another thread, while no other method of that
     * state machine is called. A backup is loaded in the same way, into an object that is dropped afterwards.
     *
     * @param factory returns a new, empty object for the group with the given id, whenever the host opens a replica. If
     *     it throws, or returns an object again, only that replica halts
     */
    public GroupServerBuilder stateMachines(LongFunction<? extends StateMachine> factory) {
        require(durable == null, ONE_KIND);
        Objects.requireNonNull(factory, "factory");
        inMemory = groupId -> UsedMachines.claim(
                Objects.requireNonNull(factory.apply(groupId), "the factory of state machines has returned null"),
                "the factory of stateMachines must return a new object for every call");
        return this;
    }

    /**
     * State machines with one database per replica, inside the data directory. The server opens, closes and deletes
     * them, on {@linkplain #databaseThreadsMax threads} that they share.
     *
     * @param factories returns what opens the database of the group with the given id. Called by several threads at
     *     once. If either throws, only that replica halts
     */
    public GroupServerBuilder durableStateMachines(LongFunction<? extends DurableStateMachine.Factory> factories) {
        require(inMemory == null, ONE_KIND);
        durable = Objects.requireNonNull(factories, "factories");
        return this;
    }

    /**
     * Serves {@link GroupClient}s and the {@code seaworthy} command at this address, for all groups. Port 0 means any
     * free one.
     */
    public GroupServerBuilder clientAddress(String address) {
        clientAddress = HostPort.parse(address);
        return this;
    }

    /**
     * Client addresses of hosts, by node id: {@code 1=host:port,2=host:port}. {@link GroupServer#client} and the HTTP
     * gateway prefer them to those in the catalog, and need them only for hosts that have not registered there. This
     * host's own is the default for {@link #clientAddress}.
     */
    public GroupServerBuilder clientAddresses(String addresses) {
        return clientAddresses(ServerSettings.addresses(addresses));
    }

    /** The same as a map. */
    public GroupServerBuilder clientAddresses(Map<Long, HostPort> addresses) {
        clientAddresses = BuilderChecks.checkedMembers(addresses);
        return this;
    }

    /** How long a request of {@link GroupServer#client} may take, including retries; 10 s by default. */
    public GroupServerBuilder requestTimeout(Duration timeout) {
        settings.requestTimeout = BuilderChecks.checkedRequestTimeout(timeout);
        return this;
    }

    /**
     * The size of the largest command or query that this host accepts, in bytes: from the default, 1.5 MiB, to 8 MiB.
     * Should be the same on all hosts. If raised, {@link #start} requires a heap of 32 times this size, and
     * {@link #options} with an election timeout of 125 ms per MiB and memory for 12 such commands. The default options
     * suffice for 4 MiB. {@link Limits#entryBytesMax} is raised as needed.
     *
     * @throws IllegalArgumentException if it is out of that range
     */
    public GroupServerBuilder maxRequestBytes(int bytes) {
        settings.setRequestBytesMax(bytes, REQUEST_BYTES_CEILING);
        return this;
    }

    /** See {@link RaftServerBuilder#clientLimits}. */
    public GroupServerBuilder clientLimits(ClientLimits limits) {
        settings.clientLimits = Objects.requireNonNull(limits, "limits");
        return this;
    }

    /** See {@link RaftServerBuilder#bindHost}. */
    public GroupServerBuilder bindHost(String host) {
        settings.bindHost = Optional.of(new HostPort(host, 0).host());
        return this;
    }

    /**
     * Enables mutual TLS on all ports. Every client with a valid certificate may use all groups, and manage them unless
     * there are {@link #administrators}. Without TLS, only the loopback interface is allowed.
     */
    public GroupServerBuilder tls(TlsFiles files) {
        require(files.hasCertificate(), "a host needs a certificate and a key, not only the authorities");
        settings.tls = Optional.of(files);
        return this;
    }

    /**
     * Restricts changes of groups, hosts and leaders, snapshots, backups and restores to the hosts themselves, and to
     * clients whose certificates have one of these common names. Other clients can still call every group, list, and
     * ask for a status. Set it on all hosts. It needs {@link #tls} with {@link TlsFiles#withNodeNames}: otherwise any
     * client could act as a host.
     */
    public GroupServerBuilder administrators(String... commonNames) {
        Set<String> names = Set.copyOf(List.of(commonNames));
        require(names.stream().noneMatch(String::isBlank), "an administrator's common name must not be blank");
        administrators = Optional.of(new AdministratorCheck(names));
        return this;
    }

    /** See {@link RaftServerBuilder#plaintextOnAnyNetwork}. */
    public GroupServerBuilder plaintextOnAnyNetwork() {
        settings.plaintextAnywhere = true;
        return this;
    }

    /**
     * Serves metrics and health probes over HTTP at this address, as the client port does. See also
     * {@link GroupServer#metrics}.
     */
    public GroupServerBuilder metricsAddress(String address) {
        settings.ops = Optional.of(new OpsOptions(HostPort.parse(address), false));
        return this;
    }

    /**
     * What a replica of this host does when it differs from the majority; {@link DivergencePolicy#HALT_ON_STATE} by
     * default.
     */
    public GroupServerBuilder divergencePolicy(DivergencePolicy policy) {
        settings.divergencePolicy = Objects.requireNonNull(policy, "policy");
        return this;
    }

    /** Timeouts, limits and budgets; {@link HostOptions#DEFAULT} by default. */
    public GroupServerBuilder options(HostOptions wanted) {
        options = Objects.requireNonNull(wanted, "wanted");
        return this;
    }

    /**
     * Receives the host's events, possibly before {@link #start} returns. It is called in order on a thread of its own,
     * so it may block briefly and use a client. Exceptions are logged.
     */
    public GroupServerBuilder listener(HostListener events) {
        listener = Objects.requireNonNull(events, "events");
        return this;
    }

    /**
     * Like {@link RaftServerBuilder#leadershipListener}, for each group, on the thread of the {@link #listener}.
     *
     * @param listeners called with a group's id whenever this host gains its leadership. The listener that it returns
     *     learns of that gain, and of the loss
     */
    public GroupServerBuilder leadershipListeners(LongFunction<? extends LeadershipListener> listeners) {
        leadershipListeners.add(Objects.requireNonNull(listeners, "listeners"));
        return this;
    }

    /**
     * Lets the calls of listeners for different groups run concurrently, so that one that blocks delays only its own
     * group. The calls for each group stay in order. State that listeners share must then be thread-safe.
     */
    public GroupServerBuilder concurrentListeners() {
        concurrentListeners = true;
        return this;
    }

    /**
     * Bounds the threads that call {@linkplain #durableStateMachines durable state machines}. A host has five pools:
     * for writes, queries, checkpoints, transfers, and for opening and closing. Each starts further threads while calls
     * block, by default up to 1,024. With a lower bound, groups whose calls block can delay the others.
     *
     * @throws IllegalArgumentException if it is less than 2
     */
    public GroupServerBuilder databaseThreadsMax(int perPool) {
        require(perPool >= 2, "a pool needs at least 2 threads, not " + perPool);
        databaseThreadsMax = perPool;
        return this;
    }

    /**
     * Starts the host, without waiting for leaders. Its replicas are opened in the background.
     *
     * <p>If the directory is empty, this first blocks, without a timeout, until <b>all</b> hosts have started and
     * formed the cluster, or, after {@link #join}, until this one has been added. Hosts in one process therefore have
     * to be started concurrently.
     *
     * @throws IllegalArgumentException if an option is missing, or does not fit the others or the data
     * @throws IllegalStateException if the directory is empty, but the cluster runs already: the host has lost its data
     * @throws InterruptedIOException if the thread is interrupted while it waits; the next start continues
     * @throws IOException if the server cannot listen, or cannot use the certificates
     * @throws StoreException if the directory is in use or damaged, or holds something else
     */
    public GroupServer start() throws IOException {
        validate();
        if (FormationDirectory.isUnformed(settings.directory)) {
            createData();
            // Marks a host that no earlier release has run, so that it registers without waiting for an operator.
            new AddressFile(settings.directory).write(settings.peers);
        }
        StoreIdentity identity = HostDirectory.identityOf(settings.directory);
        settings.requireOwner(identity, "hosts");
        settings.clientEndpoints = ClientEndpoints.of(
                settings.bound(ownClientAddress()), settings.tls, ClientCertificates.REQUIRED_WITHOUT_USER);
        return new GroupServer(this, identity);
    }

    private void validate() {
        settings.requireDirectoryAndId();
        require(
                settings.peers.containsKey(settings.nodeId),
                "node " + settings.nodeId + " is not among the hosts " + settings.peers.keySet() + ": call hosts(\""
                        + settings.nodeId + "=host:port,...\")");
        require(
                inMemory != null || durable != null,
                "a server needs state machines: call stateMachines or durableStateMachines");
        require(
                administrators.isEmpty()
                        || settings.tls.filter(TlsFiles::requireNodeName).isPresent(),
                "administrators needs TLS in which only the hosts' certificates can act as hosts: give those"
                        + " URI:seaworthy:node:ID, and call tls(files.withNodeNames())");
        HostPort client = ownClientAddress();
        require(client != null, "a server needs a port for clients: call clientAddress(address)");
        settings.requireOwnPort(client, "hosts");
        settings.requireProtected(settings.bound(settings.peerAddress()));
        settings.requireProtected(settings.bound(client));
        settings.ops.map(OpsOptions::listen).ifPresent(settings::requireProtected);
        if (settings.hasLargeRequests()) {
            validateLargeRequests();
        }
    }

    private void validateLargeRequests() {
        settings.withRequestLimit(ApiOptions.DEFAULT)
                .requireHeap(Runtime.getRuntime().maxMemory());
        String needs = "maxRequestBytes " + settings.requestBytesMax + " needs ";
        String remedy = ": lower it, or raise that in the options of all hosts";
        long millis = (ELECTION_MILLIS_PER_MIB * settings.requestBytesMax) >> 20;
        require(
                Duration.ofNanos(options.limits().electionTimeoutMinNanos()).toMillis() >= millis,
                needs + "an election timeout of " + millis + " ms" + remedy);
        long mebibytes = ((long) ENTRIES_IN_MEMORY_MIN * entryBytesMax() + (1 << 20) - 1) >> 20;
        require(
                options.memoryBytesMax() >= mebibytes << 20,
                needs + "a memoryBytesMax of " + mebibytes + " MiB" + remedy);
    }

    private int entryBytesMax() {
        return Math.max(options.limits().entryBytesMax(), settings.requestBytesMax + ENTRY_OVERHEAD_BYTES);
    }

    /** The options, with entries that hold the largest command. */
    HostOptions effectiveOptions() {
        return settings.hasLargeRequests()
                ? options.withLimits(options.limits().withEntryBytesMax(entryBytesMax()))
                : options;
    }

    private void createData() throws IOException {
        if (RestorePlan.isIn(settings.directory)) {
            throw new StoreException(settings.directory + " is not empty: move its folder '"
                    + FormationDirectory.RESTORED + "' away. Backups of groups are restored into running hosts");
        }
        require(
                !settings.joinOnly || settings.peers.size() > 1,
                settings.directory + " holds no data, and there is no host to join: list one in hosts, or omit join()");
        FormationOptions formation = settings.formation("groups");
        ClusterFormation.Formatter formatter = (data, identity, initial) ->
                RaftHost.format(data, identity.clusterId(), identity.member(), initial, logStore);
        try {
            if (settings.joinOnly) {
                ClusterJoin.run(formation, settings.peerAddress(), formatter).ifPresent(refusal -> {
                    throw new IllegalStateException("the cluster has refused this host as " + refusal
                            + ": check that hosts lists GroupServers, and the certificate");
                });
            } else {
                ClusterFormation.run(formation, formatter);
            }
        } catch (ClusterExistsException e) {
            throw new IllegalStateException(
                    e.getMessage() + ". Start a new host with join(), and call addHost. If the"
                            + " disk is lost, call removeHost first, and move its groups afterwards",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(
                    "node " + settings.nodeId + " was interrupted while it waited for the other hosts");
        }
    }

    /** Null if there is none. */
    HostPort ownClientAddress() {
        return clientAddress != null ? clientAddress : clientAddresses.get(settings.nodeId);
    }
}
