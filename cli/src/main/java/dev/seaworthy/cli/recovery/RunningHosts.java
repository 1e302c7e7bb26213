package dev.seaworthy.cli.recovery;

import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.etcd.groups.FenceRequest;
import dev.seaworthy.etcd.groups.GroupBackupsGrpc;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostStatusRequest;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ReplicaPositionResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.etcd.groups.RestoreGroupRequest;
import dev.seaworthy.etcd.groups.SaveGroupRequest;
import dev.seaworthy.etcd.groups.UnfenceCatalogRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.KvClientException;
import dev.seaworthy.service.SnapshotDownload;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The hosts that answer at a command's endpoints. Methods throw {@link KvClientException} if one stops doing so. */
final class RunningHosts {
    private static final long RETRY_NANOS = 200_000_000;
    private static final int PIECE_BYTES = 256 << 10;

    private final KvClient client;
    private final Duration timeout;
    private final TreeMap<Long, HostPort> endpoints = new TreeMap<>();
    private final TreeSet<Member> members = new TreeSet<>();

    private long clusterId;

    /** @throws KvClientException if none answers */
    RunningHosts(KvClient client, ClientOptions options) {
        this.client = client;
        timeout = options.timeout();
        KvClientException failure = null;
        for (HostPort endpoint : options.endpoints()) {
            try {
                add(endpoint);
            } catch (KvClientException e) {
                if (e.kind() != KvClientException.Kind.UNAVAILABLE) {
                    throw e;
                }
                failure = e;
            }
        }
        if (endpoints.isEmpty()) {
            throw failure;
        }
    }

    private void add(HostPort endpoint) {
        // Hosts of every release answer this, and members explain the mistake.
        statusAt(endpoint);
        ReplicaPositionResponse catalog;
        try {
            catalog = client.askAt(endpoint, GroupBackupsGrpc.getPositionMethod(), request(GroupCatalog.GROUP_ID));
        } catch (KvClientException e) {
            throw Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED
                    ? new BadInputException(
                            "the host at " + endpoint + " runs a release without backups: upgrade it", e)
                    : e;
        }
        if (!endpoints.isEmpty() && catalog.getCluster() != clusterId) {
            throw new BadInputException(
                    endpoint + " belongs to another cluster than " + endpoints.values() + ": correct --endpoints");
        }
        clusterId = catalog.getCluster();
        endpoints.put(catalog.getNode(), endpoint);
        members.add(new Member(catalog.getNode(), catalog.getReplica()));
    }

    private static GroupRequest request(long groupId) {
        return GroupRequest.newBuilder().setGroup(groupId).build();
    }

    long clusterId() {
        return clusterId;
    }

    /** Whether this very disk answers. */
    boolean contains(Member host) {
        return members.contains(host);
    }

    /** Those of these nodes that answer, or that are still heard by one that does when the timeout has passed. */
    List<Long> stillRunning(List<Long> nodeIds) {
        await(() -> nodeIds.stream().anyMatch(endpoints::containsKey) || Collections.disjoint(nodeIds, heard()));
        List<Long> heard = heard();
        return nodeIds.stream()
                .filter(it -> endpoints.containsKey(it) || heard.contains(it))
                .toList();
    }

    /** A host that was not asked may have more recent data, or run a release that halts when a group is restored. */
    void requireAll() {
        // A host that has just died is still reported as heard.
        await(() -> endpoints.keySet().containsAll(heard()));
        requireAnswers(heard(), "they run, so list them in --endpoints");
    }

    /** The hosts that run now, but did not answer at first. */
    List<Long> returned() {
        return heard().stream().filter(it -> !endpoints.containsKey(it)).toList();
    }

    boolean allStillAnswer() {
        try {
            endpoints.values().forEach(this::statusAt);
            return true;
        } catch (KvClientException silent) {
            return false;
        }
    }

    /** The hosts of the cluster that any of these hears from. */
    private List<Long> heard() {
        return endpoints.values().stream()
                .map(this::statusAt)
                .flatMap(it -> it.getReachableList().stream().filter(it.getHostsList()::contains))
                .distinct()
                .sorted()
                .toList();
    }

    private HostStatusResponse statusAt(HostPort endpoint) {
        return client.askAt(endpoint, GroupsGrpc.getHostStatusMethod(), HostStatusRequest.getDefaultInstance());
    }

    /** Returns when a condition holds, or the timeout has passed. */
    private void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    void requireAnswers(Collection<Long> nodeIds, String remedy) {
        List<Long> silent =
                nodeIds.stream().filter(it -> !endpoints.containsKey(it)).toList();
        if (!silent.isEmpty()) {
            throw new BadInputException("the hosts " + silent + " have not answered: " + remedy);
        }
    }

    Survivors ofCatalog() {
        return survivors(GroupCatalog.GROUP_ID, endpoints.keySet().stream());
    }

    Survivors of(GroupPlacement placement) {
        return survivors(
                        placement.groupId(),
                        placement.replicas().stream()
                                .map(GroupPlacement.Assignment::host)
                                .filter(this::contains)
                                .map(Member::nodeId))
                .among(placement);
    }

    private Survivors survivors(long groupId, Stream<Long> nodeIds) {
        return new Survivors(nodeIds.map(node -> positionOnceOpened(node, groupId))
                .filter(it -> it.getReplica() != 0)
                .map(it -> new ReplicaPosition(
                        new Member(it.getNode(), it.getReplica()),
                        new EntryId(it.getLastTerm(), it.getLastIndex()),
                        it.getRecovering(),
                        new Configuration(members(it.getVotersList()), members(it.getOutgoingList()), List.of())))
                .toList());
    }

    private ReplicaPositionResponse positionOnceOpened(long nodeId, long groupId) {
        ReplicaPositionResponse first = position(nodeId, groupId);
        if (first.getReplica() == first.getStoredReplica()) {
            return first;
        }
        await(() -> status(nodeId, groupId).getState() != ReplicaStatusResponse.State.NOT_HOSTED);
        return position(nodeId, groupId);
    }

    private ReplicaPositionResponse position(long nodeId, long groupId) {
        return client.askAt(endpoints.get(nodeId), GroupBackupsGrpc.getPositionMethod(), request(groupId));
    }

    private static List<Member> members(List<ReplicaPositionResponse.Voter> voters) {
        return voters.stream()
                .map(it -> new Member(it.getNode(), it.getReplica()))
                .toList();
    }

    /** Whether a host has not even created a replica. */
    boolean lacksReplica(GroupPlacement.Assignment replica, long groupId) {
        return position(replica.host().nodeId(), groupId).getStoredReplica() != replica.replicaId();
    }

    ReplicaStatusResponse status(long nodeId, long groupId) {
        return client.askAt(endpoints.get(nodeId), GroupsGrpc.getReplicaStatusMethod(), request(groupId));
    }

    /** The catalog with all committed changes, or else, if that is allowed, its most recent copy. */
    GroupCatalog catalog(boolean allowStale) throws IOException {
        return source(groupId -> ofCatalog(), allowStale).catalog();
    }

    /** Takes each backup from the most recent replica. One that needs a quorum may also come from another. */
    BackupSource source(LongFunction<Survivors> replicas, boolean allowStale) {
        return (groupId, out) -> download(
                SaveGroupRequest.newBuilder()
                        .setGroup(groupId)
                        .setAllowStale(allowStale)
                        .build(),
                replicas,
                out);
    }

    private boolean download(SaveGroupRequest request, LongFunction<Survivors> replicas, OutputStream out)
            throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        AtomicBoolean begun = new AtomicBoolean();
        for (int attempt = 0; ; attempt++) {
            Survivors found = replicas.apply(request.getGroup());
            if (found.mostRecent().isEmpty()) {
                return false;
            }
            ReplicaPosition source = request.getAllowStale()
                    ? found.mostRecent().get()
                    : found.replicas().get(attempt % found.replicas().size());
            try {
                client.readAt(
                        endpoints.get(source.member().nodeId()), GroupBackupsGrpc.getSaveMethod(), request, piece -> {
                            begun.set(true);
                            SnapshotDownload.append(piece.getBlob(), out);
                        });
                return true;
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } catch (KvClientException e) {
                if (begun.get() || e.kind() != KvClientException.Kind.UNAVAILABLE || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    /** Fences a group on hosts that answer. One that has more than the saved state refuses. */
    void fence(long groupId, List<Member> hosts, RecoveryFence fence, EntryId saved) {
        FenceRequest request = FenceRequest.newBuilder()
                .setGroup(groupId)
                .setVersion(fence.version())
                .addAllLostHosts(voters(fence.lostHosts()))
                .setSavedTerm(saved.term())
                .setSavedIndex(saved.index())
                .build();
        hosts.forEach(it -> client.askAt(endpoints.get(it.nodeId()), GroupBackupsGrpc.getFenceMethod(), request));
    }

    /** @param hosts those of the most recent catalog */
    void unfenceCatalog(List<Member> hosts) {
        UnfenceCatalogRequest request =
                UnfenceCatalogRequest.newBuilder().addAllHosts(voters(hosts)).build();
        endpoints.values().forEach(it -> client.askAt(it, GroupBackupsGrpc.getUnfenceCatalogMethod(), request));
    }

    private static List<ReplicaPositionResponse.Voter> voters(List<Member> members) {
        return members.stream()
                .map(it -> ReplicaPositionResponse.Voter.newBuilder()
                        .setNode(it.nodeId())
                        .setReplica(it.diskId())
                        .build())
                .toList();
    }

    /** Sends a backup to the first host of the target, and returns when that has stored it. */
    void restore(Path file, BackupCalls.Target target, ByteProgress progress) throws IOException {
        RestoreGroupRequest first = RestoreGroupRequest.newBuilder()
                .setGroup(target.groupId())
                .addAllHosts(target.nodeIds())
                .setReplacedVersion(target.replacedVersion())
                .addAllExemptHosts(target.exemptNodeIds())
                // They have shown their release, although the receiver may not have heard them yet.
                .addAllExemptHosts(endpoints.keySet())
                .build();
        try (InputStream in = progress.reading("restoring group " + target.groupId(), Files.newInputStream(file))) {
            client.uploadAt(
                    endpoints.get(target.nodeIds().get(0)),
                    GroupBackupsGrpc.getRestoreMethod(),
                    Stream.iterate(first, piece -> piece.getSerializedSize() > 0, previous -> nextPiece(in))
                            .iterator());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            progress.erase();
        }
    }

    /** The id of the replicas that {@link #restore} has just created. */
    long restoredReplicaId(BackupCalls.Target target) {
        return position(target.nodeIds().get(0), target.groupId()).getStoredReplica();
    }

    private static RestoreGroupRequest nextPiece(InputStream in) {
        try {
            return RestoreGroupRequest.newBuilder()
                    .setBlob(UnsafeByteOperations.unsafeWrap(in.readNBytes(PIECE_BYTES)))
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
