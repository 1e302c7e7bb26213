package dev.seaworthy.service.repair;

import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.etcd.ReplicaDetails;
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
import dev.seaworthy.server.repair.HostCallException;
import dev.seaworthy.server.repair.HostConnection;
import dev.seaworthy.server.repair.HostEndpoints;
import dev.seaworthy.service.SnapshotDownload;
import dev.seaworthy.service.group.GroupMessages;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls a host over gRPC. Thread-safe. Internal: not part of the supported API. */
@ApiStatus.Internal
public record GrpcHostConnection(KvClient client, HostPort endpoint) implements HostConnection {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcHostConnection.class);
    private static final int PIECE_BYTES = 256 << 10;

    public interface Procedure {
        void run(HostEndpoints hosts) throws IOException;
    }

    /**
     * @param groups reaches the same hosts
     * @throws KvClientException if a call fails
     */
    public static void run(
            KvClient client, GroupClient groups, List<HostPort> endpoints, Duration timeout, Procedure procedure)
            throws IOException {
        List<GrpcHostConnection> hosts =
                endpoints.stream().map(it -> new GrpcHostConnection(client, it)).toList();
        try {
            procedure.run(new HostEndpoints(
                    List.copyOf(hosts),
                    timeout.toNanos(),
                    System::nanoTime,
                    LockSupport::parkNanos,
                    new GrpcServiceCommands(hosts, groups, timeout)));
        } catch (HostCallException e) {
            throw (KvClientException) e.getCause();
        }
    }

    /**
     * The endpoints, and the other hosts of their cluster that answer. A procedure may insist on an answer from each
     * host that it is given, and the user could not leave out one that is down.
     */
    public static List<HostPort> withRunningHosts(KvClient client, List<HostPort> endpoints) {
        List<HostPort> all = new ArrayList<>(endpoints);
        for (HostPort other : client.unlistedHosts()) {
            try {
                client.askAt(other, GroupsGrpc.getHostStatusMethod(), HostStatusRequest.getDefaultInstance());
                all.add(other);
            } catch (KvClientException e) {
                LOG.debug("leaving out the host at {}", other, e);
            }
        }
        return all;
    }

    private static HostCallException failure(KvClientException e) {
        return new HostCallException(HostCallException.Kind.valueOf(e.kind().name()), e.getMessage(), e);
    }

    private <Q extends Message, R extends Message> R ask(MethodDescriptor<Q, R> method, Q request) {
        try {
            return client.askAt(endpoint, method, request);
        } catch (KvClientException e) {
            throw failure(e);
        }
    }

    private static void stream(Runnable call) throws IOException {
        try {
            call.run();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (KvClientException e) {
            throw failure(e);
        }
    }

    @Override
    public List<Long> heard() {
        HostStatusResponse status = ask(GroupsGrpc.getHostStatusMethod(), HostStatusRequest.getDefaultInstance());
        return status.getReachableList().stream()
                .filter(status.getHostsList()::contains)
                .toList();
    }

    @Override
    public ReplicaInfo replica(long groupId) {
        ReplicaPositionResponse found = ask(GroupBackupsGrpc.getPositionMethod(), request(groupId));
        Optional<ReplicaPosition> position = Optional.of(found)
                .filter(it -> it.getReplica() != 0)
                .map(it -> new ReplicaPosition(
                        new Member(it.getNode(), it.getReplica()),
                        new EntryId(it.getLastTerm(), it.getLastIndex()),
                        it.getRecovering(),
                        new Configuration(
                                GroupMessages.members(it.getVotersList()),
                                GroupMessages.members(it.getOutgoingList()),
                                List.of())));
        return new ReplicaInfo(found.getCluster(), found.getNode(), found.getStoredReplica(), position);
    }

    @Override
    public Optional<String> whyHalted(long groupId) {
        return Optional.of(ask(GroupsGrpc.getReplicaStatusMethod(), request(groupId)))
                .filter(it -> it.getState() == ReplicaStatusResponse.State.HALTED)
                .map(ReplicaStatusResponse::getDetail);
    }

    /** Whether the group runs a typed service whose log has outcomes, or will; empty if no replica runs here. */
    Optional<Boolean> hasOutcomes(long groupId) {
        return Optional.of(ask(GroupsGrpc.getReplicaStatusMethod(), request(groupId)))
                .filter(ReplicaStatusResponse::hasReplica)
                .filter(it ->
                        !it.getProvisional() || it.getReplica().getServiceLog() == ReplicaDetails.ServiceLog.OUTCOMES)
                .map(it -> it.getReplica().getServiceLog())
                .map(it -> it == ReplicaDetails.ServiceLog.OUTCOMES || it == ReplicaDetails.ServiceLog.UNDECIDED);
    }

    @Override
    public void save(long groupId, boolean allowStale, OutputStream out) throws IOException {
        SaveGroupRequest request = SaveGroupRequest.newBuilder()
                .setGroup(groupId)
                .setAllowStale(allowStale)
                .build();
        stream(() -> client.readAt(
                endpoint,
                GroupBackupsGrpc.getSaveMethod(),
                request,
                piece -> SnapshotDownload.append(piece.getBlob(), out)));
    }

    @Override
    public void fence(long groupId, RecoveryFence fence, EntryId saved) {
        ask(
                GroupBackupsGrpc.getFenceMethod(),
                FenceRequest.newBuilder()
                        .setGroup(groupId)
                        .setVersion(fence.version())
                        .addAllLostHosts(GroupMessages.voters(fence.lostHosts()))
                        .setSavedTerm(saved.term())
                        .setSavedIndex(saved.index())
                        .build());
    }

    @Override
    public void unfenceCatalog(List<Member> hosts) {
        ask(
                GroupBackupsGrpc.getUnfenceCatalogMethod(),
                UnfenceCatalogRequest.newBuilder()
                        .addAllHosts(GroupMessages.voters(hosts))
                        .build());
    }

    @Override
    public void restore(BackupCalls.Target target, boolean acceptsDamagedDatabase, InputStream backup)
            throws IOException {
        RestoreGroupRequest first = RestoreGroupRequest.newBuilder()
                .setGroup(target.groupId())
                .addAllHosts(target.nodeIds())
                .setReplacedVersion(target.replacedVersion())
                .setAcceptDamagedDatabase(acceptsDamagedDatabase)
                .build();
        stream(() -> client.uploadAt(
                endpoint,
                GroupBackupsGrpc.getRestoreMethod(),
                Stream.iterate(first, piece -> piece.getSerializedSize() > 0, previous -> nextPiece(backup))
                        .iterator()));
    }

    private static GroupRequest request(long groupId) {
        return GroupRequest.newBuilder().setGroup(groupId).build();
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

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
