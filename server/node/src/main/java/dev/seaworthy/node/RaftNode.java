package dev.seaworthy.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.group.BackgroundRestore;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaControl;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.host.TransferOutcome;
import dev.seaworthy.node.runtime.ApplyTimeSlice;
import dev.seaworthy.node.runtime.Inbox;
import dev.seaworthy.node.runtime.NodeRuntime;
import dev.seaworthy.node.runtime.ServerDrain;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerNetwork;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of a replicated service: your state machine, the log on the local disk that drives it, and the connections
 * to the other members.
 *
 * <pre>
 *   your threads ── propose, read ──► inbox ──► the loop: Replica ──► futures, by the executor for callbacks
 *   frames, on the same thread ─────────┤         │        │
 *   the disk's threads ── answers ──────┘         ▼        ▼
 *                                            disk, network, your state machine
 * </pre>
 *
 * <p>Outcomes are exact: a proposal is committed, refused (certainly not executed) or unknown. Every future is
 * completed, even if the node stops. A proposal that had not reached the replica is then refused as
 * {@link Reason#STOPPED}. One that had, and whose outcome can no longer be determined, is unknown; the reason is
 * {@link Reason#STOPPED} if the node was stopped, {@link Reason#HALTED} if it halted by itself. Neither outcome names
 * this node as the leader.
 *
 * <p>If the replica halts (because a disk fails or the state machine throws), the node notifies its listener and stops
 * by itself, and {@link #status} returns the reason. The rest of the process is not affected.
 *
 * <p>All methods may be called from any thread. They return immediately, except {@link #close} and {@link #stopNow}.
 */
public final class RaftNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    private final Member self;
    private final NodeDisk disk;
    private final PeerNetwork transport;
    private final Replica replica;
    private final NodeRuntime<Replica> runtime;
    private final ReplicaDriver driver;
    private final Inbox<Replica> inbox;
    private final ServiceChannel channel;
    private final NodeObserver observer;
    private final PendingRequests<Replica, ProposalOutcome> proposals;
    private final PendingRequests<Replica, ReadOutcome> reads;
    private final PendingRequests<Replica, ReadOutcome> readsAt;
    private final PendingRequests<Replica, ProposalOutcome> changes;
    private final PendingRequests<Replica, TransferOutcome> transfers;
    private final PendingRequests<Replica, NodeStatus> statuses;
    private final PendingRequests<Replica, CapturedState> captures;
    private final PendingRequests<Replica, OptionalLong> snapshots;
    private final ApplyTimeSlice turns = new ApplyTimeSlice();
    private final StateMachine stateMachine;
    private final UsedStateMachines.Use use;
    private volatile boolean ended;
    /** The final status, set when the node has stopped; null until then. */
    private volatile NodeStatus lastStatus;

    /** Returns a builder, which configures and starts a node. */
    public static RaftNodeBuilder builder() {
        return new RaftNodeBuilder();
    }

    /**
     * Creates the data directory of a member that has never run. Do this once per member: a lost directory must not be
     * recreated. Its replacement is a new member, with a new disk id.
     *
     * @param directory an empty or nonexistent directory
     * @param clusterId any number, the same for all members of the cluster
     * @param self the node id and disk id; generate a new disk id for every directory
     * @param initial the initial members of the cluster, including {@code self}, the same list for each of them; or
     *     {@link Configuration#NONE} if this node will join a running cluster later
     * @throws dev.seaworthy.storage.StoreException if {@code initial} has members and {@code self} is not one of them,
     *     or if the directory is not empty or cannot be written
     */
    public static void format(Path directory, long clusterId, Member self, Configuration initial) {
        format(directory, clusterId, self, initial, LogStoreKind.LEVELDB);
    }

    /** The same, with the log in this kind of store instead of LevelDB. A node uses the store that it finds. */
    public static void format(
            Path directory, long clusterId, Member self, Configuration initial, LogStoreKind logStore) {
        Objects.requireNonNull(directory, "directory");
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(initial, "initial");
        DataDirectory.init(directory, new StoreIdentity(clusterId, self), initial, logStore);
    }

    /** The same with a custom store, which every start then needs as {@link RaftNodeBuilder#logStore}. */
    public static void format(
            Path directory, long clusterId, Member self, Configuration initial, LogStoreProvider logStore) {
        Objects.requireNonNull(logStore, "logStore");
        format(directory, clusterId, self, initial, LogStoreKind.SEGMENTS);
        LogMigration.migrate(directory, logStore);
    }

    static RaftNode start(RaftNodeBuilder wanted) throws IOException {
        wanted.security.requireCertificateOf(wanted.member.nodeId());
        UsedStateMachines.Use use = UsedStateMachines.acquire(wanted);
        try {
            return start(wanted, use);
        } catch (IOException | RuntimeException | Error e) {
            // Nothing has been applied; what was restored will be replaced.
            use.cancel();
            throw e;
        }
    }

    private static RaftNode start(RaftNodeBuilder wanted, UsedStateMachines.Use use) throws IOException {
        Inbox<Replica> inbox = new Inbox<>(wanted.inboxBytesMax, wanted.announcer);
        ServiceChannel channel = wanted.service == null ? new ServiceChannel(new NoService()) : wanted.service;
        NodeDisk disk = new NodeDisk(wanted, inbox::add);
        PeerNetwork transport = null;
        try {
            InitialMembership founding = new InitialMembership(disk, inbox);
            transport =
                    NodeLinks.openNetwork(wanted, frame -> inbox.addFrame(frame, channel.service()::receive), founding);
            RaftNode node = new RaftNode(wanted, disk, new NodeLinks(wanted, transport, founding), inbox, use, channel);
            node.runtime.start(transport, node.driver, node.new Shutdown());
            transport.serveJoins(channel.joins());
            return node;
        } catch (IOException | RuntimeException | Error e) {
            if (transport != null) {
                transport.close();
            }
            disk.close();
            throw e;
        }
    }

    private RaftNode(
            RaftNodeBuilder wanted,
            NodeDisk disk,
            NodeLinks links,
            Inbox<Replica> inbox,
            UsedStateMachines.Use use,
            ServiceChannel channel) {
        this.channel = channel;
        this.disk = disk;
        this.use = use;
        transport = links.transport();
        this.inbox = inbox;
        self = wanted.member;
        runtime = new NodeRuntime<>(
                new NodeRuntime.Options(LOG, "node", self.nodeId(), wanted.callbacks, wanted.closeTimeout), inbox);
        observer = new NodeObserver(self.nodeId(), wanted.observer, wanted.listener, runtime.callbacks(), links);
        proposals = requests(wanted, this::refused, () -> new ProposalOutcome.Unknown(endReason()));
        changes = requests(wanted, this::refused, () -> new ProposalOutcome.Unknown(endReason()));
        reads = requests(wanted, this::readFailed, () -> readFailed(endReason()));
        readsAt = requests(wanted, this::readFailed, () -> readFailed(endReason()));
        transfers = requests(wanted, this::transferFailed, () -> transferFailed(endReason()));
        statuses = requests(wanted, reason -> lastStatus, () -> lastStatus);
        captures = requests(wanted, reason -> null, () -> null);
        snapshots = requests(wanted, reason -> OptionalLong.empty(), OptionalLong::empty);
        stateMachine = wanted.stateMachine;
        List<ReplicaExtension> extensions = new ArrayList<>(
                wanted.service == null
                        ? DigestChecker.addTo(
                                List.of(), DigestChecker.of(DigestSource.of(stateMachine), wanted.digests))
                        : channel.service().extensions());
        extensions.add(new StateMachineLog(
                "node " + self.nodeId(),
                wanted.limits().heartbeatNanos(),
                StateMachineLog.newWarnings(),
                wanted.applyObserver));
        CoreOptions core = new CoreOptions(
                self,
                wanted.limits(),
                new SecureRandom().nextLong(),
                wanted.electionPriority,
                wanted.leaseClock,
                wanted.capabilities(),
                wanted.internalLimits);
        replica = new Replica(
                new ReplicaOptions(core, wanted.snapshotEntries, wanted.logCacheBytesMax, wanted.snapshotLogBytesMax),
                new Ports(disk.log(), disk.snapshots(), transport, BackgroundRestore.ifAllowed(stateMachine), observer),
                disk.takeRestored(),
                extensions);
        channel.attach(inbox, runtime.callbacks());
        links.onConfiguration(replica.core().configuration());
        driver = new ReplicaDriver(replica, channel.service(), transport, observer, turns, wanted.leaseClock == null);
    }

    private <O> PendingRequests<Replica, O> requests(
            RaftNodeBuilder wanted, Function<Reason, O> refused, Supplier<O> lost) {
        PendingRequests.FailureOutcomes<O> ends = new PendingRequests.FailureOutcomes<>(refused, lost);
        return new PendingRequests<>(inbox, runtime.callbacks(), ends, wanted.requestsMax, wanted.requestBytesMax);
    }

    private ProposalOutcome refused(Reason reason) {
        return new ProposalOutcome.Refused(reason, leaderToAsk(reason));
    }

    private ReadOutcome readFailed(Reason reason) {
        return new ReadOutcome.Failed(reason, leaderToAsk(reason));
    }

    private TransferOutcome transferFailed(Reason reason) {
        return new TransferOutcome.Failed(reason, leaderToAsk(reason));
    }

    private Reason endReason() {
        return observer.halt() == null ? Reason.STOPPED : Reason.HALTED;
    }

    /** An ending node does not name itself as the leader, even if it has led until now. */
    private long leaderToAsk(Reason reason) {
        long known = leaderId();
        return reason != Reason.OVERLOADED && known == self.nodeId() ? 0 : known;
    }

    /** This member. */
    public Member self() {
        return self;
    }

    /**
     * The address on which this node listens for the other members.
     *
     * @throws IllegalStateException if it has a custom transport
     */
    public HostPort listening() {
        return transport.listening();
    }

    /**
     * Replaces the addresses on which the nodes of the cluster listen, by node id. This node can reach a node without
     * an address only after that node has connected to it.
     */
    public void addresses(Map<Long, HostPort> ofNodes) {
        Objects.requireNonNull(ofNodes, "ofNodes");
        transport.addresses(ofNodes, Map.of());
    }

    /**
     * Replaces the addresses of the nodes, which may be outdated for some: a node in {@code otherwise} may have moved.
     * If it cannot be reached at its address, this node tries the one given there, and then the one that the other node
     * advertises while it is connected.
     */
    public void addresses(Map<Long, HostPort> ofNodes, Map<Long, HostPort> otherwise) {
        Objects.requireNonNull(ofNodes, "ofNodes");
        Objects.requireNonNull(otherwise, "otherwise");
        transport.addresses(ofNodes, otherwise);
    }

    /**
     * The leader as far as this node knows, or 0 if it knows none. The leader may have changed by the time this
     * returns. A stopped node never returns its own id.
     */
    public long leaderId() {
        long known = observer.leaderId();
        return ended && known == self.nodeId() ? 0 : known;
    }

    /**
     * Proposes a command to be executed by the state machines. Only the leader accepts proposals. There is no timeout:
     * the proposal waits for as long as this node leads.
     *
     * @param command must not be modified afterwards
     */
    public CompletableFuture<ProposalOutcome> propose(byte[] command) {
        Objects.requireNonNull(command, "command");
        return proposals.submit(command.length, (it, callback) -> it.propose(command, callback::accept));
    }

    /** Queries the state machine with a linearizable read. Works on any member that knows the leader. */
    public CompletableFuture<ReadOutcome> read(byte[] query) {
        Objects.requireNonNull(query, "query");
        return read(reads, query, (it, listener) -> it.read(query, listener));
    }

    /** Queries this node's own state machine as it is; the answer may be stale. */
    public CompletableFuture<ReadOutcome> readLocal(byte[] query) {
        return readAt(query, 0);
    }

    /**
     * Queries this node's own state machine once it has applied entry {@code minIndex}, without a timeout. Cancelling
     * or completing the future ends the wait.
     */
    public CompletableFuture<ReadOutcome> readAt(byte[] query, long minIndex) {
        Objects.requireNonNull(query, "query");
        if (minIndex <= 0) {
            return read(reads, query, (it, listener) -> it.readAt(query, minIndex, listener));
        }
        ReadCancellation cancellation = new ReadCancellation();
        // Reads of an index that never comes must not take the places of all others.
        return cancellation.watch(
                read(
                        readsAt,
                        query,
                        (it, listener) -> cancellation.start(
                                waiter -> {
                                    it.readAt(query, minIndex, waiter);
                                    return () -> it.cancelReadAt(minIndex, waiter);
                                },
                                listener)),
                readsAt::executeInOrder);
    }

    private CompletableFuture<ReadOutcome> read(
            PendingRequests<Replica, ReadOutcome> kind, byte[] query, BiConsumer<Replica, ReadOutcome.Listener> ask) {
        return turns.takenOnCompletion(kind.submit(query.length, (it, done) -> ask.accept(it, turns.counting(done))));
    }

    /**
     * Changes the membership, starting from the configuration in force, such as {@code changeMembership(members ->
     * members.withLearner(fourth))}. Only the leader can do this. The outcome is {@link ProposalOutcome.Committed} once
     * the new configuration is in force and final.
     *
     * @param change makes the wanted configuration from the one in force; called only on the leader. If it throws, the
     *     future completes with that exception
     */
    public CompletableFuture<ProposalOutcome> changeMembership(UnaryOperator<Configuration> change) {
        Objects.requireNonNull(change, "change");
        return status().thenCompose(now -> {
            if (now != null && now.running()) {
                return new RelativeChange(change).submit(now.replica(), this::changeMembership);
            }
            return CompletableFuture.completedFuture(refused(runtime.isClosing() ? Reason.STOPPED : Reason.OVERLOADED));
        });
    }

    /**
     * Changes the membership to a given configuration, unless another one is in force by now than the one it was
     * computed from. The outcome is {@link ProposalOutcome.Committed} once the target is in force and final.
     */
    public CompletableFuture<ProposalOutcome> changeMembership(MembershipChange wanted) {
        Objects.requireNonNull(wanted, "wanted");
        return changes.submit(0, (it, callback) -> it.changeMembership(wanted, callback::accept));
    }

    /**
     * Transfers leadership to another voter.
     *
     * @param nodeId the voter to lead, or 0 for the most suitable one
     */
    public CompletableFuture<TransferOutcome> transferLeadership(long nodeId) {
        return transfers.submit(0, (it, callback) -> it.transferLeadership(nodeId, callback::accept));
    }

    /**
     * Captures this node's state machine, for example for a backup. The caller writes the view out on its own thread.
     *
     * @return a future that yields null if the node has stopped
     */
    public CompletableFuture<CapturedState> capture() {
        return captures.submit(
                0,
                (it, callback) -> new ReplicaControl(it)
                        .whenLoaded(
                                () -> callback.accept(new CapturedState(
                                        new EntryId(it.core().term(), it.appliedIndex()), stateMachine.snapshot())),
                                () -> callback.accept(null)));
    }

    /** Takes a snapshot and yields its last index, or nothing if the node stops first or is overloaded. */
    public CompletableFuture<OptionalLong> takeSnapshot() {
        return snapshots.submit(0, Replica::takeSnapshot);
    }

    /** The state of the node now, or its final state if it has stopped. */
    public CompletableFuture<NodeStatus> status() {
        return statuses.submit(0, (it, callback) -> callback.accept(statusNow(true)));
    }

    private NodeStatus statusNow(boolean running) {
        return new NodeStatus(
                replica.core().status(),
                replica.appliedIndex(),
                replica.refusedFrames(),
                proposals.count() + channel.service().waitingProposals(),
                reads.count() + readsAt.count() + channel.service().waitingReads(),
                transport.status(),
                disk.statistics(),
                observer.copyCounters(),
                running,
                observer.halt(),
                replica.condition());
    }

    /**
     * Stops the node in an orderly way: it accepts no new proposals, waits for the outcomes of pending ones, transfers
     * leadership if it leads, and stops. Returns when the node has stopped; later calls wait for the first one. If the
     * calling thread is interrupted meanwhile, the node stops at once; the call still waits for that, and the thread is
     * interrupted afterwards. Must not be called from a callback, because it waits for outcomes that callbacks deliver.
     */
    @Override
    public void close() {
        drainAndClose(ServerDrain.NONE);
    }

    /** The same for a node in a server. Not part of the supported API. */
    public void drainAndClose(ServerDrain server) {
        runtime.close(server);
    }

    /** Stops the node immediately, as a crash would. Returns when it has stopped. */
    public void stopNow() {
        runtime.stopNow();
    }

    private final class Shutdown implements NodeRuntime.Shutdown<Replica> {
        @Override
        public void awaitRequests(long nanos) throws InterruptedException {
            proposals.close();
            proposals.awaitNone(nanos);
        }

        @Override
        public void transferLeadership(Replica target, Runnable done) {
            if (target.core().role() != RoleName.LEADER) {
                done.run();
                return;
            }
            target.transferLeadership(0, outcome -> {
                LOG.info("node {} transfers leadership before it stops: {}", self.nodeId(), outcome);
                done.run();
            });
        }

        @Override
        public void endRequests() {
            ended = true;
            runtime.runShutdownStep("ask the replica", () -> lastStatus = statusNow(false));
            inbox.close();
            channel.close();
            List.of(proposals, reads, readsAt, changes, transfers, statuses, captures, snapshots)
                    .forEach(PendingRequests::endAll);
        }

        @Override
        public void closeStorage() {
            try {
                disk.close();
            } finally {
                use.release(observer.halt() == null);
            }
        }
    }
}
