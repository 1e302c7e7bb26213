package dev.seaworthy.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.host.TransferOutcome;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerNetwork;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.LogStoreProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private final MainLoop<Replica> loop;
    private final Inbox<Replica> inbox;
    private final ServiceChannel channel;
    private final NodeObserver observer;
    private final CallbackExecutor callbacks;
    private final ExecutorService ownCallbacks;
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
    private final long closeNanos;
    private final AtomicBoolean closing = new AtomicBoolean();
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
        NodeDisk.format(directory, clusterId, self, initial, logStore);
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
            node.loop.start();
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
        closeNanos = wanted.closeTimeout.toNanos();
        ownCallbacks = wanted.callbacks == null ? CallbackExecutor.newThread(self.nodeId()) : null;
        callbacks = new CallbackExecutor(wanted.callbacks == null ? ownCallbacks : wanted.callbacks);
        observer = new NodeObserver(self.nodeId(), wanted.observer, wanted.listener, callbacks, links);
        proposals = requests(wanted, this::refused, () -> new ProposalOutcome.Unknown(endReason()));
        changes = requests(wanted, this::refused, () -> new ProposalOutcome.Unknown(endReason()));
        reads = requests(wanted, this::readFailed, () -> readFailed(endReason()));
        readsAt = requests(wanted, this::readFailed, () -> readFailed(endReason()));
        transfers = requests(wanted, this::transferFailed, () -> transferFailed(endReason()));
        statuses = requests(wanted, reason -> lastStatus, () -> lastStatus);
        captures = requests(wanted, reason -> null, () -> null);
        snapshots = requests(wanted, reason -> OptionalLong.empty(), OptionalLong::empty);
        stateMachine = wanted.stateMachine;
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
                new Ports(disk.log(), disk.snapshots(), transport, new LoggedStateMachine(wanted), observer),
                disk.takeRestored(),
                channel.service().extensions());
        channel.attach(inbox, callbacks);
        links.onConfiguration(replica.core().configuration());
        ReplicaDriver driver =
                new ReplicaDriver(replica, channel.service(), transport, observer, turns, wanted.leaseClock == null);
        loop = new MainLoop<>(
                new MainLoop.Parts<>("seaworthy-end-" + self.nodeId(), transport.thread(), driver, inbox, callbacks),
                transport::resume,
                this::onLoopEnded);
    }

    private <O> PendingRequests<Replica, O> requests(
            RaftNodeBuilder wanted, Function<Reason, O> refused, Supplier<O> lost) {
        PendingRequests.FailureOutcomes<O> ends = new PendingRequests.FailureOutcomes<>(
                () -> refused.apply(Reason.OVERLOADED), () -> refused.apply(Reason.STOPPED), lost);
        return new PendingRequests<>(inbox, callbacks, ends, wanted.requestsMax, wanted.requestBytesMax);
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

    /** Queries this node's own state machine once it has applied entry {@code minIndex}, without a timeout. */
    public CompletableFuture<ReadOutcome> readAt(byte[] query, long minIndex) {
        Objects.requireNonNull(query, "query");
        // Reads of an index that never comes must not take the places of all others.
        return read(minIndex > 0 ? readsAt : reads, query, (it, listener) -> it.readAt(query, minIndex, listener));
    }

    private CompletableFuture<ReadOutcome> read(
            PendingRequests<Replica, ReadOutcome> kind, byte[] query, BiConsumer<Replica, ReadOutcome.Listener> ask) {
        CompletableFuture<ReadOutcome> answer = kind.submit(
                query.length,
                (it, callback) -> ask.accept(it, outcome -> {
                    turns.onAnswered(outcome);
                    callback.accept(outcome);
                }));
        CompletableFuture<ReadOutcome> unused = answer.whenComplete((outcome, failure) -> turns.onDelivered(outcome));
        // If the caller could end this one, by a timeout for example, its answer would never count as taken.
        return answer.copy();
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
            Reason objection = objectionToChange(now);
            if (objection != null) {
                return CompletableFuture.completedFuture(refused(objection));
            }
            Status known = now.replica();
            return changeMembership(
                    new MembershipChange(known.configurationIndex(), change.apply(known.configuration())));
        });
    }

    /** Why a node with this status, null if it did not answer, cannot change the membership; null if it can. */
    private Reason objectionToChange(NodeStatus now) {
        if (now == null) {
            return closing.get() ? Reason.STOPPED : Reason.OVERLOADED;
        }
        if (!now.running()) {
            return Reason.STOPPED;
        }
        Reason atLeader = now.replica().configuration().isJoint() ? Reason.CHANGE_PENDING : null;
        return now.replica().role() == RoleName.LEADER ? atLeader : Reason.NOT_LEADER;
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
                (it, callback) -> callback.accept(
                        new CapturedState(new EntryId(it.core().term(), it.appliedIndex()), stateMachine.snapshot())));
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
                observer.halt());
    }

    /**
     * Stops the node in an orderly way: it accepts no new proposals, waits for the outcomes of pending ones, transfers
     * leadership if it leads, and stops. Returns when the node has stopped; later calls wait for the first one. If the
     * calling thread is interrupted meanwhile, the node stops at once; the call still waits for that, and the thread is
     * interrupted afterwards. Must not be called from a callback, because it waits for outcomes that callbacks deliver.
     */
    @Override
    public void close() {
        stop(closeNanos);
    }

    /** Stops the node immediately, as a crash would. Returns when it has stopped. */
    public void stopNow() {
        stop(0);
    }

    private void stop(long patienceNanos) {
        if (loop.isCurrentThread()) {
            throw new IllegalStateException("the replica's own thread cannot wait for its end");
        }
        // An interrupt from before does not concern the orderly part.
        boolean interrupted = Thread.interrupted();
        if (patienceNanos == 0) {
            loop.stop();
        } else if (closing.compareAndSet(false, true)) {
            try {
                proposals.close();
                proposals.awaitNone(patienceNanos / 2);
                handOver(patienceNanos / 2);
            } catch (InterruptedException e) {
                interrupted = true;
            } finally {
                loop.stop();
            }
        }
        loop.join();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void handOver(long patienceNanos) throws InterruptedException {
        CountDownLatch over = new CountDownLatch(1);
        boolean taken = inbox.add(it -> {
            if (it.core().role() == RoleName.LEADER) {
                it.transferLeadership(0, outcome -> {
                    LOG.info("node {} transfers leadership before it stops: {}", self.nodeId(), outcome);
                    over.countDown();
                });
            } else {
                over.countDown();
            }
        });
        if (taken && !over.await(patienceNanos, TimeUnit.NANOSECONDS)) {
            LOG.warn("node {} stops as leader: the leadership transfer timed out", self.nodeId());
        }
    }

    /** The loop's last action, on a thread of its own. */
    private void onLoopEnded() {
        ended = true;
        ShutdownSequence.run(self.nodeId(), "ask the replica", () -> lastStatus = statusNow(false));
        inbox.close();
        channel.close();
        List.of(proposals, reads, readsAt, changes, transfers, statuses, captures, snapshots)
                .forEach(PendingRequests::endAll);
        callbacks.finish();
        ShutdownSequence.run(self.nodeId(), "close the network", transport::close);
        ShutdownSequence.run(self.nodeId(), "close the disk", disk::close);
        use.release(observer.halt() == null);
        if (ownCallbacks != null) {
            ownCallbacks.shutdown();
        }
        ShutdownSequence.run(self.nodeId(), "say so", () -> LOG.info("node {} has stopped", self.nodeId()));
    }
}
