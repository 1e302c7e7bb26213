package dev.seaworthy.node;

import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.host.PeerTransport;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerObserver;
import dev.seaworthy.node.transport.PeerPortOptions;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.node.transport.TransportOptions;
import dev.seaworthy.node.transport.TransportSecurity;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.SyncObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

/**
 * Configures and starts a {@link RaftNode}. Identity, directory and state machine are required; everything else has a
 * default. Not thread-safe.
 */
public final class RaftNodeBuilder {
    /**
     * The default limits of a node: {@link Limits#DEFAULT} with election timeouts of 500 ms to 1 s. The paper's 150 ms
     * allow for the network only. A JVM under load is silent for longer when it collects garbage, for which G1 by
     * default allows itself 200 ms, or waits for a processor. 500 ms outlast two such pauses and a heartbeat interval,
     * and still replace a lost leader within about a second.
     *
     * <p>With {@linkplain #leaseClock leases}, the default is {@link Limits#DEFAULT}. Start from that to change single
     * limits: a leader whose shortest election timeout is longer than its followers' can answer stale reads.
     */
    public static final Limits DEFAULT_LIMITS =
            Limits.DEFAULT.withTimeoutsNanos(Limits.DEFAULT.heartbeatNanos(), 500_000_000L, 1_000_000_000L);

    Path directory;
    StateMachine stateMachine;
    HostPort listen = HostPort.anyLoopback();
    HostPort advertised;
    Map<Long, HostPort> addresses = Map.of();
    TransportSecurity security = TransportSecurity.LOOPBACK;
    TransportOptions transport = TransportOptions.DEFAULT;
    PeerPortOptions peerPort = PeerPortOptions.DEFAULT;
    StorageLimits storage = StorageLimits.DEFAULT;
    PeerTransport customTransport;
    Optional<LogStoreProvider> logStore = Optional.empty();
    private Limits limits;
    ClockBound leaseClock;
    int electionPriority;
    DigestOptions digests = DigestOptions.DEFAULT;
    private int ofStateMachine;
    IntSupplier required = () -> Capabilities.NONE;
    int snapshotEntries = 100_000;
    long snapshotLogBytesMax = Runtime.getRuntime().maxMemory() / 4;
    long logCacheBytesMax = Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 16);
    InternalLimits internalLimits = InternalLimits.DEFAULT;
    int requestsMax = 16_384;
    long requestBytesMax = 64L << 20;
    long inboxBytesMax = 64L << 20;
    Duration closeTimeout = Duration.ofSeconds(2);
    Executor callbacks;
    ServiceChannel service;
    DirectoryLock directoryLock;
    Consumer<SpaceBudget> budgetListener = budget -> {};
    Executor announcer = Runnable::run;
    NodeListener listener = NodeListener.NONE;
    ReplicaObserver observer = ReplicaObserver.NONE;
    PeerObserver peerObserver = PeerObserver.NONE;
    SyncObserver syncs = SyncObserver.NONE;
    LongConsumer applyObserver = nanos -> {};
    long clusterId;
    Member member;

    RaftNodeBuilder() {}

    /** The member's data directory, created by {@link RaftNode#format}. */
    public RaftNodeBuilder directory(Path path) {
        directory = Objects.requireNonNull(path, "path");
        return this;
    }

    /**
     * This node's identity, which must match its data directory and what the other members know it by.
     *
     * @param cluster the cluster id; members of different clusters never communicate
     * @param self the node id and disk id
     */
    public RaftNodeBuilder identity(long cluster, Member self) {
        clusterId = cluster;
        member = Objects.requireNonNull(self, "self");
        return this;
    }

    /**
     * The state machine that the log drives. The node owns it from now on and calls it from a single thread. Each node
     * that is started needs a new one. Only after an orderly end, and only if {@link StateMachine#lastApplied} says
     * what it reflects, may the same object serve another node of the same cluster.
     */
    public RaftNodeBuilder stateMachine(StateMachine machine) {
        stateMachine = Objects.requireNonNull(machine, "machine");
        return this;
    }

    /**
     * The address on which to listen for other members; a free port on the loopback interface by default. A host name
     * is looked up on this machine, where its own name may mean only the loopback interface, as on Debian: 0.0.0.0
     * means all addresses.
     */
    public RaftNodeBuilder listen(HostPort address) {
        listen = Objects.requireNonNull(address, "address");
        return this;
    }

    /**
     * The address at which other members reach this node, which it advertises when it connects; null, the default,
     * means the address it listens on or, if it listens on all, the one from which it connects.
     */
    public RaftNodeBuilder advertised(HostPort address) {
        advertised = address;
        return this;
    }

    /** The address on which each node of the cluster listens, by node id; see {@link RaftNode#addresses}. */
    public RaftNodeBuilder addresses(Map<Long, HostPort> ofNodes) {
        addresses = Map.copyOf(Objects.requireNonNull(ofNodes, "ofNodes"));
        return this;
    }

    /**
     * Enables TLS between members, with certificates on both sides.
     *
     * @throws IllegalArgumentException if the files have no certificate for this node
     */
    public RaftNodeBuilder tls(TlsFiles files) {
        if (!Objects.requireNonNull(files, "files").hasCertificate()) {
            throw new IllegalArgumentException("a member needs a certificate of its own");
        }
        security = TransportSecurity.tls(files);
        return this;
    }

    /**
     * Allows plaintext beyond the loopback interface: anyone who can reach the port can then read everything and
     * impersonate a member. Only for networks without other users.
     */
    public RaftNodeBuilder plaintextOnAnyNetwork() {
        security = TransportSecurity.PLAINTEXT_ANYWHERE;
        return this;
    }

    /** Limits and timeouts of the network layer. */
    public RaftNodeBuilder transport(TransportOptions options) {
        transport = Objects.requireNonNull(options, "options");
        return this;
    }

    /** Further settings of the port for members. Not part of the supported API. */
    public RaftNodeBuilder peerPort(PeerPortOptions options) {
        peerPort = Objects.requireNonNull(options, "options");
        return this;
    }

    /**
     * Replaces TCP with a custom transport, which the node starts and closes; each start needs a new one. The node then
     * opens no port, and ignores addresses and {@link TransportOptions}.
     */
    public RaftNodeBuilder peerTransport(PeerTransport custom) {
        customTransport = Objects.requireNonNull(custom, "custom");
        return this;
    }

    /** The custom log store with which the directory was formatted. A built-in store needs no option. */
    public RaftNodeBuilder logStore(LogStoreProvider custom) {
        logStore = Optional.of(custom);
        return this;
    }

    /** Limits of the disk's threads, and when a disk counts as full. */
    public RaftNodeBuilder storage(StorageLimits bounds) {
        storage = Objects.requireNonNull(bounds, "bounds");
        return this;
    }

    /**
     * Limits and timeouts of the protocol. The default is {@link #DEFAULT_LIMITS}, but {@link Limits#DEFAULT} with
     * {@linkplain #leaseClock leases}.
     */
    public RaftNodeBuilder limits(Limits bounds) {
        limits = Objects.requireNonNull(bounds, "bounds");
        return this;
    }

    Limits limits() {
        // A lease is as long as the leader's election timeout, and safe only if no follower's is shorter. Followers
        // with an older release have that of Limits.DEFAULT.
        return limits != null ? limits : leaseClock == null ? DEFAULT_LIMITS : Limits.DEFAULT;
    }

    /**
     * Enables leases for reads, based on this guarantee about the members' clocks. Null, the default, disables them.
     */
    public RaftNodeBuilder leaseClock(ClockBound bound) {
        leaseClock = bound;
        return this;
    }

    /**
     * Makes this node less likely to lead: with priority n, it waits n additional minimum election timeouts before it
     * campaigns.
     *
     * @param priority from 0, the default, to {@link dev.seaworthy.engine.core.CoreOptions#PRIORITY_MAX}
     */
    public RaftNodeBuilder electionPriority(int priority) {
        electionPriority = priority;
        return this;
    }

    /**
     * Takes a snapshot whenever this many entries have been applied, whatever it costs. By default, snapshots are
     * {@linkplain dev.seaworthy.engine.host.ReplicaOptions#snapshotLogBytesMax spaced by their cost}: 100,000 entries
     * apart for a small state, and further for a large one, up to a quarter of the maximum heap, which limits what a
     * node that starts has to replay.
     */
    public RaftNodeBuilder snapshotEntries(int entries) {
        snapshotEntries = entries;
        snapshotLogBytesMax = 0;
        return this;
    }

    /**
     * How many payload bytes of the {@linkplain Limits#trailingEntries trailing entries} stay on disk behind a
     * snapshot, for followers that lag; 32 MiB by default.
     *
     * @throws IllegalArgumentException if that is not positive
     */
    public RaftNodeBuilder trailingBytesMax(long bytes) {
        internalLimits = internalLimits.withTrailingBytesMax(bytes);
        return this;
    }

    /**
     * How many bytes of the log may stay in memory for followers that lag; by default 64 MiB, or a sixteenth of the
     * maximum heap if that is less.
     */
    public RaftNodeBuilder logCacheBytesMax(long bytes) {
        logCacheBytesMax = bytes;
        return this;
    }

    /**
     * How many requests of each kind (proposals, reads, reads at an index) may wait for their outcome, and their total
     * bytes; further requests are refused as {@link dev.seaworthy.engine.core.Reason#OVERLOADED}. 16,384 and 64 MiB by
     * default.
     */
    public RaftNodeBuilder requestsMax(int count, long bytes) {
        requestsMax = count;
        requestBytesMax = bytes;
        return this;
    }

    /**
     * How many bytes of received frames may wait for the replica before the node stops reading from connections; 64 MiB
     * by default.
     */
    public RaftNodeBuilder inboxBytesMax(long bytes) {
        inboxBytesMax = bytes;
        return this;
    }

    /** How long {@link RaftNode#close} may wait for outcomes and for a new leader; 2 s by default. */
    public RaftNodeBuilder closeTimeout(Duration timeout) {
        closeTimeout = Objects.requireNonNull(timeout, "timeout");
        return this;
    }

    /**
     * The executor that completes futures and calls the listener, one callback at a time; null, the default, means a
     * thread of the node's own. A callback that blocks delays those after it, but never the replica, unless the
     * executor runs tasks on the calling thread, which may be the replica's. A callback that waits for another future
     * of this node waits forever.
     */
    public RaftNodeBuilder callbacks(Executor executor) {
        callbacks = executor;
        return this;
    }

    /**
     * What the state machine supports in addition, as bits 5 to 15, which the engine leaves to it. A leader finds them
     * in the status of the members that have announced them.
     *
     * @throws IllegalArgumentException if a bit is among {@link Capabilities#ALL}
     */
    public RaftNodeBuilder announcing(int capabilities) {
        if ((capabilities & Capabilities.ALL) != 0) {
            throw new IllegalArgumentException("the engine itself announces some of these: " + capabilities);
        }
        ofStateMachine = capabilities;
        return this;
    }

    /**
     * What other members must have {@linkplain #announcing announced} to apply this node's log; nothing by default. The
     * node exchanges no message with those that lack some of it, so that they fall behind instead of diverging.
     *
     * @param capabilities may give more as commands are applied; called for every message, and must not block
     */
    public RaftNodeBuilder requiring(IntSupplier capabilities) {
        required = Objects.requireNonNull(capabilities, "capabilities");
        return this;
    }

    /**
     * The executor that notifies the replica's loop of new requests; by default the calling thread does. An executor
     * that runs tasks later, as an event loop does, lets the loop handle requests that arrived together at once, with a
     * single wakeup, and a single round of messages for linearizable reads. Requests wait for the executor; other
     * inputs do not. If it rejects a task, the calling thread notifies the loop.
     */
    public RaftNodeBuilder announcer(Executor executor) {
        announcer = Objects.requireNonNull(executor, "executor");
        return this;
    }

    /**
     * Runs a service on the replica's thread, with the node's peer transport. By default there is none. Internal: not
     * part of the supported API.
     */
    public RaftNodeBuilder service(ServiceChannel channel) {
        service = Objects.requireNonNull(channel, "channel");
        return this;
    }

    /** Shares the directory's lock with a caller that holds it already. Internal: not part of the supported API. */
    public RaftNodeBuilder directoryLock(DirectoryLock lock) {
        directoryLock = Objects.requireNonNull(lock, "lock");
        return this;
    }

    /**
     * Passes the disk's budget to another writer before the replica starts. Internal: not part of the supported API.
     */
    public RaftNodeBuilder shareSpaceBudget(Consumer<SpaceBudget> writer) {
        budgetListener = budgetListener.andThen(writer);
        return this;
    }

    /** What this node does when it differs from the majority; {@link DivergencePolicy#HALT_ON_STATE} by default. */
    public RaftNodeBuilder divergencePolicy(DivergencePolicy policy) {
        digests = digests.withPolicy(policy);
        return this;
    }

    /** Receives the node's events. */
    public RaftNodeBuilder listener(NodeListener who) {
        listener = Objects.requireNonNull(who, "who");
        return this;
    }

    /** Observes the replica on the replica's thread, for example counters or a tracer. Must not block. */
    public RaftNodeBuilder observer(ReplicaObserver who) {
        observer = Objects.requireNonNull(who, "who");
        return this;
    }

    /** Called for every sync of the log, on the thread that syncs, to measure it. Must not block. */
    public RaftNodeBuilder syncObserver(SyncObserver who) {
        syncs = Objects.requireNonNull(who, "who");
        return this;
    }

    /** Gets the nanoseconds in which the state machine has applied each command. Not part of the supported API. */
    public RaftNodeBuilder applyObserver(LongConsumer who) {
        applyObserver = Objects.requireNonNull(who, "who");
        return this;
    }

    /** Observes the connections to other nodes. Not part of the supported API. */
    public RaftNodeBuilder peerObserver(PeerObserver who) {
        peerObserver = Objects.requireNonNull(who, "who");
        return this;
    }

    /**
     * Opens the directory, restores the state machine, starts listening, and joins the protocol. To start another node
     * with this builder, set another {@link #stateMachine} first.
     *
     * @throws IOException if the node cannot listen, if the certificates cannot be read, or if the other members would
     *     reject this node's certificate
     * @throws dev.seaworthy.storage.StoreException if the directory cannot be opened or is damaged
     * @throws IllegalArgumentException if the options are inconsistent, or the state machine was given to another node
     */
    public RaftNode start() throws IOException {
        Objects.requireNonNull(member, "a node needs its identity: identity(cluster, self)");
        Objects.requireNonNull(directory, "a node needs its data directory: directory(path)");
        Objects.requireNonNull(stateMachine, "a node needs a state machine of its own: stateMachine(machine)");
        if (customTransport != null && service == null && security.files() != null) {
            throw new IllegalArgumentException(
                    "tls does not apply to a peerTransport: omit it, and encrypt in the transport");
        }
        RaftNode node = RaftNode.start(this);
        // Another node would apply the log a second time to the state that this one leaves behind.
        stateMachine = null;
        return node;
    }

    int capabilities() {
        int ofEngine = leaseClock == null ? Capabilities.ALL & ~Capabilities.LEASE : Capabilities.ALL;
        int ofServer = service == null ? Capabilities.NONE : Capabilities.SERVED_REPLICA;
        return ofEngine | ofServer | ofStateMachine;
    }
}
