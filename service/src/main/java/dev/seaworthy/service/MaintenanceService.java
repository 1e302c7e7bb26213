package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.TransferOutcome;
import dev.seaworthy.etcd.AlarmMember;
import dev.seaworthy.etcd.AlarmRequest;
import dev.seaworthy.etcd.AlarmResponse;
import dev.seaworthy.etcd.AlarmType;
import dev.seaworthy.etcd.DefragmentRequest;
import dev.seaworthy.etcd.DefragmentResponse;
import dev.seaworthy.etcd.DowngradeRequest;
import dev.seaworthy.etcd.DowngradeResponse;
import dev.seaworthy.etcd.HashKVRequest;
import dev.seaworthy.etcd.HashKVResponse;
import dev.seaworthy.etcd.HashRequest;
import dev.seaworthy.etcd.HashResponse;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.MoveLeaderRequest;
import dev.seaworthy.etcd.MoveLeaderResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.TakeSnapshotRequest;
import dev.seaworthy.etcd.TakeSnapshotResponse;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ops.DiskUse;
import dev.seaworthy.service.ops.MeteredStateMachine;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** etcd's Maintenance service. Each request concerns the member that receives it. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {
    /** The version of etcd by which clients choose what they use. kubeadm requires 3.5.24 or later. */
    static final String ETCD_VERSION = "3.5.33";

    private static final String STORAGE_VERSION = "3.5.0";

    private final RaftNode node;
    private final Queries queries;
    private final Headers headers;
    private final SnapshotSending snapshots;
    private final Path data;
    private final String version;
    private final Executor files;

    /** @param files runs the scan of the data directory, which may take long */
    MaintenanceService(RaftNode node, Queries queries, Headers headers, Path data, String version, Executor files) {
        this.files = files;
        this.node = node;
        this.queries = queries;
        this.headers = headers;
        this.data = data;
        this.version = version;
        snapshots = new SnapshotSending(node, queries, headers, version);
    }

    /** Sends a {@link Backup} that includes everything acknowledged before the request. */
    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
        snapshots.send((ServerCallStreamObserver<SnapshotResponse>) client);
    }

    /** Takes a snapshot that includes everything acknowledged before the request. */
    @Override
    public void takeSnapshot(TakeSnapshotRequest request, StreamObserver<TakeSnapshotResponse> client) {
        CallResults.give(
                client,
                () -> queries.stateForRoot(Callers.current(), false)
                        .thenCompose(state -> node.takeSnapshot()
                                .thenApply(index -> TakeSnapshotResponse.newBuilder()
                                        .setHeader(headers.at(state.revision()))
                                        .setIndex(index.orElseThrow(EtcdErrors.STOPPED::asRuntimeException))
                                        .build())));
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
        CallResults.give(client, () -> queries.state(true).thenCombineAsync(node.status(), this::status, files));
    }

    private StatusResponse status(StoreView state, NodeStatus now) {
        Status replica = now.replica();
        long bytes = DiskUse.bytes(data);
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(headers.at(state.revision()))
                .setVersion(ETCD_VERSION)
                .setStorageVersion(STORAGE_VERSION)
                .setRelease(version)
                .setDbSize(bytes)
                .setDbSizeInUse(bytes)
                .setDbSizeQuota(MeteredStateMachine.FOOTPRINT_MAX)
                .setLeader(replica.leaderId())
                .setRaftIndex(replica.commitIndex())
                .setRaftTerm(replica.term())
                .setRaftAppliedIndex(now.appliedIndex())
                .setDiskCondition(replica.disk().name().toLowerCase(Locale.ROOT))
                .setIsLearner(replica.configuration().learners().contains(replica.self()));
        if (!replica.configuration().contains(replica.self())) {
            response.addErrors("it is no member of the cluster, or not yet");
        }
        if (replica.leaderId() == 0) {
            response.addErrors(EtcdErrors.NO_LEADER.getDescription());
        }
        if (replica.disk() != DiskCondition.OK) {
            response.addErrors("the disk is " + replica.disk());
        }
        if (replica.recovering()) {
            response.addErrors("this member's disk has lost entries that it is being given back");
        }
        return response.build();
    }

    /** Returns the hash of the keys at the latest revision: there is no database file to hash. */
    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> client) {
        CallResults.give(
                client,
                () -> queries.answer(
                        new HashAt(0),
                        0,
                        true,
                        reply -> HashResponse.newBuilder()
                                .setHash((int) ToEtcd.as(KvReply.HashReply.class, reply)
                                        .hash()
                                        .low())
                                .setHeader(headers.at(reply.revision()))
                                .build()));
    }

    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> client) {
        CallResults.give(
                client,
                () -> queries.stateForRoot(Callers.current(), true).thenApply(state -> {
                    throw Certainty.notExecuted(EtcdErrors.NO_DOWNGRADE);
                }));
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> client) {
        CallResults.give(
                client,
                () -> queries.answer(new HashAt(Math.max(0, request.getRevision())), 0, true, reply -> {
                    KvReply.HashReply hash = ToEtcd.as(KvReply.HashReply.class, reply);
                    return HashKVResponse.newBuilder()
                            .setHeader(headers.at(reply.revision()))
                            .setHash((int) hash.hash().low())
                            .setCompactRevision(hash.compactedRevision())
                            .setHashRevision(hash.hashRevision())
                            .build();
                }));
    }

    /** The only alarm is that disk or store are full. It clears itself when there is space again. */
    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> client) {
        Identity caller = Callers.current();
        CallResults.give(
                client,
                () -> queries.state(true).thenCombine(node.status(), (state, now) -> {
                    if (request.getAction() != AlarmRequest.AlarmAction.GET) {
                        Callers.require(state.auth(), caller, user -> false);
                    }
                    AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(headers.at(state.revision()));
                    if (now.replica().disk() == DiskCondition.FULL || MeteredStateMachine.isFull(state)) {
                        response.addAlarms(AlarmMember.newBuilder()
                                .setMemberID(node.self().nodeId())
                                .setAlarm(AlarmType.NOSPACE));
                    }
                    return response.build();
                }));
    }

    /** Does nothing: the store releases unused space by itself. */
    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> client) {
        CallResults.give(
                client,
                () -> queries.stateForRoot(Callers.current(), true)
                        .thenApply(state -> DefragmentResponse.newBuilder()
                                .setHeader(headers.at(state.revision()))
                                .build()));
    }

    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> client) {
        CallResults.give(
                client,
                () -> queries.stateForRoot(Callers.current(), true)
                        .thenCompose(state -> node.status())
                        .thenCompose(now -> transfer(now.replica(), request.getTargetID()))
                        .thenCompose(outcome -> {
                            if (outcome instanceof TransferOutcome.Failed failed) {
                                throw (failed.reason() == Reason.NO_TARGET
                                                ? EtcdErrors.BAD_TRANSFEREE
                                                : EtcdErrors.TRANSFER_TIMED_OUT)
                                        .asRuntimeException();
                            }
                            // Having handed over does not say who has won. A read waits for the election.
                            return queries.state(false);
                        })
                        .thenCompose(state -> {
                            if (node.leaderId() != request.getTargetID()) {
                                throw EtcdErrors.TRANSFER_TIMED_OUT.asRuntimeException();
                            }
                            return header();
                        })
                        .thenApply(header -> MoveLeaderResponse.newBuilder()
                                .setHeader(header)
                                .build()));
    }

    private CompletableFuture<TransferOutcome> transfer(Status replica, long target) {
        if (replica.role() != RoleName.LEADER) {
            throw EtcdErrors.NOT_LEADER.asRuntimeException();
        }
        if (target == 0) {
            throw EtcdErrors.BAD_TRANSFEREE.asRuntimeException();
        }
        if (target == replica.self().nodeId()) {
            return CompletableFuture.completedFuture(new TransferOutcome.HandedOver(replica.self()));
        }
        return node.transferLeadership(target);
    }

    /** A header with the revision that this member has reached. */
    private CompletableFuture<ResponseHeader> header() {
        return queries.state(true).thenApply(state -> headers.at(state.revision()));
    }
}
