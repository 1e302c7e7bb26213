package dev.seaworthy.service;

import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.MemberChannel;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.machine.ClusterListener;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.MoveLeaderRequest;
import dev.seaworthy.etcd.TakeSnapshotRequest;
import dev.seaworthy.etcd.TakeSnapshotResponse;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.application.MemberListeners;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.RestorePlan;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of a cluster that replicates your state machine. Start it with {@link #builder}, or in a test with
 * {@link EmbeddedCluster}.
 *
 * <p>Requests work on any member, and need no user if authentication is enabled. They wait for a leader and are retried
 * until the {@linkplain RaftServerBuilder#requestTimeout timeout}. Every future is completed, with its value or with a
 * {@link StateMachineException} that says whether the request may have been executed. Callbacks run on a pool of this
 * server and may wait for other futures, but the state machine must not wait for one. Arrays are copied, and the limits
 * are those of a {@link StateMachineClient}.
 *
 * <p>Thread-safe.
 */
public final class RaftServer implements StateMachineHandle, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftServer.class);

    private final KvServer server;
    private final MemberListeners listeners;
    private final InProcessClient client;
    private final boolean encrypted;
    private final CompletableFuture<Void> removal;
    private final Optional<HostPort> clientAddress;
    private final Object closeLock = new Object();
    private boolean closed;

    /**
     * A member of the cluster.
     *
     * @param peerAddress where the other members reach it; empty if this member does not know that
     * @param voter false while it is a learner
     */
    public record MemberInfo(long nodeId, Optional<HostPort> peerAddress, boolean voter) {}

    RaftServer(KvServer server, MemberListeners listeners, Duration requestTimeout, boolean encrypted) {
        this.server = server;
        this.listeners = listeners;
        this.encrypted = encrypted;
        clientAddress = server.clientAddresses().stream().findFirst();
        client = new InProcessClient(
                new MemberChannel("node " + server.nodeId(), server.inProcessChannel()), requestTimeout);
        String reason = "node " + server.nodeId() + " has been removed from its cluster";
        removal = server.removal().thenRun(() -> client.close(reason));
    }

    /** Returns a builder, which configures and starts a server. */
    public static RaftServerBuilder builder() {
        return new RaftServerBuilder();
    }

    void closeOnHalt(Consumer<NodeHalt> listener) {
        server.shell.whenHalted(halt -> onHalt(halt, listener));
    }

    private void onHalt(NodeHalt halt, Consumer<NodeHalt> listener) {
        closeAfter(halt);
        try {
            listener.accept(halt);
        } catch (RuntimeException e) {
            LOG.error("node {}: the halt listener has thrown an exception", nodeId(), e);
        }
    }

    /**
     * Executes a command: exactly once if the future succeeds, and at most once if it fails. Commands that are pending
     * together may be executed in any order.
     *
     * @return the state machine's result
     */
    @Override
    public CompletableFuture<byte[]> execute(byte[] command) {
        return client.stateMachine().execute(command);
    }

    /**
     * The same for a command whose format has this version. It is refused until all members support that version.
     *
     * @throws IllegalArgumentException if the version is not positive
     */
    @Override
    public CompletableFuture<byte[]> execute(byte[] command, int version) {
        return client.stateMachine().execute(command, version);
    }

    /** Subscribes to a topic's future events; see {@link StateMachineClient#subscribe(String, Consumer)}. */
    @Override
    public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        return client.stateMachine().subscribe(topic, listener);
    }

    /** The same, beginning with retained events; see {@link StateMachineClient#subscribe(String, long, Consumer)}. */
    @Override
    public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        return client.stateMachine().subscribe(topic, fromSequence, listener);
    }

    /** Queries this member's state machine linearizably: it reflects every command that was answered before. */
    @Override
    public CompletableFuture<byte[]> query(byte[] query) {
        return client.stateMachine().query(query);
    }

    /**
     * Queries this member's state machine as it is, which may be stale. Needs no leader once the member has caught up
     * after its start.
     */
    @Override
    public CompletableFuture<byte[]> queryNearest(byte[] query) {
        return client.stateMachine().queryNearest(query);
    }

    /**
     * Like {@link #queryNearest}, once this member has applied an entry. A state machine that puts each command's index
     * into its result thus lets a caller read its own writes at any member, without asking the leader.
     *
     * @param minIndex a log index; the query is unavailable if the member does not reach it within the timeout
     */
    public CompletableFuture<byte[]> queryAt(byte[] query, long minIndex) {
        return client.queryAt(query, minIndex);
    }

    /**
     * Like {@link RaftServerBuilder#leadershipListener}, for a listener that needs this server. If the member leads
     * already, the listener is called for that term.
     */
    public void addLeadershipListener(LeadershipListener listener) {
        listeners.addLeadershipListener(Objects.requireNonNull(listener, "listener"));
    }

    /** Like {@link RaftServerBuilder#clusterListener}, for a listener that needs this server. */
    public void addClusterListener(ClusterListener listener) {
        listeners.addClusterListener(Objects.requireNonNull(listener, "listener"));
    }

    /**
     * Hands this member's leadership over to a voter, and completes when that leads. Refused unless this member leads.
     * A member with a better {@linkplain RaftServerBuilder#electionPriority priority} later gets it back.
     */
    public CompletableFuture<Void> transferLeadership(long nodeId) {
        MoveLeaderRequest request =
                MoveLeaderRequest.newBuilder().setTargetID(nodeId).build();
        return client.call(MaintenanceGrpc.getMoveLeaderMethod(), request, RetryPolicy.WRITE, moved -> null);
    }

    /** Lists the members linearizably. */
    public CompletableFuture<List<MemberInfo>> members() {
        return client.call(
                ClusterGrpc.getMemberListMethod(),
                MemberListRequest.newBuilder().setLinearizable(true).build(),
                RetryPolicy.READ,
                list -> list.getMembersList().stream()
                        .map(it -> new MemberInfo(
                                it.getID(),
                                Optional.ofNullable(MemberUrls.first(it.getPeerURLsList())),
                                !it.getIsLearner()))
                        .toList());
    }

    /**
     * Adds a member, which is then started with {@link RaftServerBuilder#join}. It is a learner until it has caught up,
     * and then becomes a voter.
     *
     * @param peerAddress where the other members will reach it, as {@code host:port}
     * @return its node id
     * @throws IllegalArgumentException if the address is malformed
     */
    public CompletableFuture<Long> addMember(String peerAddress) {
        return add(peerAddress, /* staysLearner= */ false);
    }

    /** Like {@link #addMember}, for a member that serves requests, but neither votes nor leads until it is promoted. */
    public CompletableFuture<Long> addLearner(String peerAddress) {
        return add(peerAddress, /* staysLearner= */ true);
    }

    private CompletableFuture<Long> add(String peerAddress, boolean staysLearner) {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .setIsLearner(staysLearner)
                .addPeerURLs(MemberUrls.of(HostPort.parse(peerAddress), encrypted))
                .build();
        return client.call(
                ClusterGrpc.getMemberAddMethod(),
                request,
                RetryPolicy.WRITE,
                added -> added.getMember().getID());
    }

    /** Makes a learner a voter. Refused until it has caught up. */
    public CompletableFuture<Void> promoteMember(long nodeId) {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(nodeId).build();
        return client.call(ClusterGrpc.getMemberPromoteMethod(), request, RetryPolicy.WRITE, promoted -> null);
    }

    /** Removes a member. Close its server afterwards; its data cannot be used again. */
    public CompletableFuture<Void> removeMember(long nodeId) {
        MemberRemoveRequest request =
                MemberRemoveRequest.newBuilder().setID(nodeId).build();
        return client.call(ClusterGrpc.getMemberRemoveMethod(), request, RetryPolicy.WRITE, removed -> null);
    }

    /**
     * Completes when this member has learned of its removal from the cluster. Its requests and subscriptions have then
     * failed, and its client port is closed. It must still be {@linkplain #close closed}.
     */
    public CompletableFuture<Void> removal() {
        return removal.copy();
    }

    /**
     * Takes a snapshot, or syncs a durable state machine, and compacts this member's log. This shortens the next start,
     * and may take longer than the request timeout.
     *
     * @return the last log index that a restart need not apply again
     */
    public CompletableFuture<Long> takeSnapshot() {
        return client.call(
                MaintenanceGrpc.getTakeSnapshotMethod(),
                TakeSnapshotRequest.getDefaultInstance(),
                RetryPolicy.STREAM,
                TakeSnapshotResponse::getIndex);
    }

    /**
     * Writes a backup with every command that was answered before, as {@code seaworthy snapshot save} does. Blocks
     * until the file is complete and synced; it does not appear before.
     *
     * @throws IOException if the file exists or cannot be written, or this member reaches no quorum
     */
    public void saveBackup(Path file) throws IOException {
        SnapshotDownload.create(server.inProcessChannel(), file, /* allowStale= */ false);
    }

    /**
     * The same, also without a quorum. The backup then has this member's state and log, and may lack commands that were
     * answered, or have some whose outcome was unknown.
     */
    public void saveBackupAllowingStale(Path file) throws IOException {
        SnapshotDownload.create(server.inProcessChannel(), file, /* allowStale= */ true);
    }

    /**
     * Verifies a backup, and copies it into the empty data directory of a member. Do that with the same file for all
     * members of a new cluster, and start them as usual: they form the cluster with the backup's state. Their number,
     * ids and addresses need not be the old ones. May be repeated after an interruption.
     *
     * <p>Revisions, terms, event numbers and ids continue far above those of the old cluster. The history of the keys
     * and the retained events are dropped, so watches and subscriptions from an old number fail.
     *
     * <p>The backup of a typed service may also be that of a group, and may have had its tables in memory or on disk.
     * The first start converts it.
     *
     * @throws IOException if the file cannot be read or is not a valid backup; the directory is then unchanged
     * @throws dev.seaworthy.storage.StoreException if the directory holds data or is in use; it is then unchanged
     */
    public static void restoreBackup(Path file, Path directory) throws IOException {
        if (Files.isRegularFile(file) && BackupFiles.isAt(file)) {
            BackupFiles.selectGroup(file, OptionalLong.empty(), BackupProgress.NONE);
        } else {
            Backup.read(file, null);
        }
        RestorePlan.prepare(directory, file, 0, Optional.empty(), BackupProgress.NONE);
    }

    /** This member's node id. */
    public long nodeId() {
        return server.nodeId();
    }

    /** The leader as far as this member knows, or 0 if it knows none. */
    public long leaderId() {
        return server.leaderId();
    }

    /** Where this member listens for the other members. */
    public HostPort peerAddress() {
        return server.peerAddress();
    }

    /** Where this member listens for clients, with the actual port; empty if it does not. */
    public Optional<HostPort> clientAddress() {
        return clientAddress;
    }

    /** Where this member serves metrics and health probes, with the actual port; empty if it does not. */
    public Optional<HostPort> metricsAddress() {
        return server.opsAddress();
    }

    /**
     * Makes the checks of {@code /readyz}, which include a linearizable read. Blocks for a few seconds at most.
     *
     * @return the reasons of the failed checks, by their names; empty if requests should be sent to this member
     */
    public Map<String, String> checkReadiness() {
        return server.shell.checkReadiness();
    }

    /**
     * The same for {@code /livez}, which does not depend on other members.
     *
     * @return empty unless the member has halted or is stuck, so that it should be restarted; also empty after
     *     {@link #close}
     */
    public Map<String, String> checkLiveness() {
        return server.shell.checkLiveness();
    }

    /** This member's metrics, without those of the JVM, for your Prometheus registry; one member per registry. */
    public MultiCollector metrics() {
        return server.metrics();
    }

    /**
     * Blocks until the member has {@linkplain RaftServerBuilder#haltListener halted} and closed itself. An orderly
     * {@link #close} is not a halt.
     *
     * @throws InterruptedException if the calling thread is interrupted while it waits
     */
    public NodeHalt awaitHalt() throws InterruptedException {
        NodeHalt halt = server.awaitHalt();
        closeAfter(halt);
        return halt;
    }

    /**
     * Fails this server's pending requests and subscriptions, transfers the leadership, closes a durable state machine
     * and releases the directory. May be repeated, and called by a listener or a callback, but not by the state
     * machine.
     */
    @Override
    public void close() {
        close("the server was closed");
    }

    private void closeAfter(NodeHalt halt) {
        close("node " + nodeId() + " has halted: " + halt.evidence());
    }

    private void close(String reason) {
        synchronized (closeLock) {
            if (!closed) {
                closed = true;
                client.close(reason);
                server.close();
            }
        }
        // Outside the lock, because a listener may be waiting for it.
        listeners.close();
    }
}
