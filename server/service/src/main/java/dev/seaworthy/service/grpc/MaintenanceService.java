package dev.seaworthy.service.grpc;

import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.health.Health;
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
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.TakeSnapshotRequest;
import dev.seaworthy.etcd.TakeSnapshotResponse;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.port.QuotaUsage;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.ops.DiskUsage;
import dev.seaworthy.service.ops.QuotaMessages;
import dev.seaworthy.service.ops.StoreQuota;
import dev.seaworthy.service.protocol.CallResults;
import dev.seaworthy.service.protocol.EtcdErrors;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** etcd's Maintenance service. Each request concerns the member that receives it. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {
    private static final String STORAGE_VERSION = "3.5.0";

    private final UnaryCalls calls;
    private final Path data;
    private final String version;
    private final Executor files;
    private final Supplier<StoreView> latest;

    /** @param files runs the scan of the data directory, which may take long */
    MaintenanceService(UnaryCalls calls, Path data, String version, Executor files, Supplier<StoreView> latest) {
        this.calls = calls;
        this.latest = latest;
        this.data = data;
        this.version = version;
        this.files = files;
    }

    /** Sends a {@link Backup}, or one in etcd's format, that includes everything acknowledged before the request. */
    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
        BackupStream sending = new BackupStream(
                (ServerCallStreamObserver<SnapshotResponse>) client, version, request.getNativeFormat(), latest);
        MaintenanceRequest.Capture capture =
                new MaintenanceRequest.Capture(request.getAllowStale() || sending.isForEtcdClient());
        GrpcCall call = GrpcCall.current();
        // Without that requirement, only a member without a usable state refuses for lack of a leader.
        boolean acceptsStale = sending.isForEtcdClient() && !call.origin().requiresLeader();
        call.submit(capture, request.getSerializedSize(), (outcome, reserved) -> {
            if (outcome instanceof Outcome.Done<MaintenanceRequest.Captured> done) {
                sending.start(done.value(), calls.headers().at(done.revision()));
            } else if (acceptsStale && outcome.cause() == Cause.NO_LEADER) {
                client.onError(EtcdErrors.NO_STATE_FOR_BACKUP.asRuntimeException());
            } else {
                client.onError(EtcdErrors.failure(outcome));
            }
        });
    }

    @Override
    public void takeSnapshot(TakeSnapshotRequest request, StreamObserver<TakeSnapshotResponse> client) {
        calls.of(request, client, MaintenanceRequest.TakeSnapshot::new)
                .serve((index, header) -> TakeSnapshotResponse.newBuilder()
                        .setHeader(header)
                        .setIndex(index)
                        .build());
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
        UnaryCalls onFiles = new UnaryCalls(calls.headers(), files);
        calls.of(request, client, MaintenanceRequest.GetStatus::new)
                .submit(done -> onFiles.offload(client, () -> CallResults.send(client, () -> status(done))));
    }

    private StatusResponse status(Outcome.Done<MaintenanceRequest.MemberStatus> done) {
        Status replica = done.value().replica();
        ReplicaCondition condition = done.value().condition();
        // Clients divide by it.
        long bytes = Math.max(1, done.value().storeBytes());
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(calls.headers().at(done.value().provisional() ? 0 : done.revision()))
                .setReplica(ReplicaMessages.details(
                        replica,
                        condition,
                        done.value().serviceLog(),
                        done.value().provisional()))
                .setVersion(GrpcServices.ETCD_VERSION)
                .setStorageVersion(STORAGE_VERSION)
                .setRelease(version)
                .setDbSize(bytes)
                .setDbSizeInUse(bytes)
                .setDbSizeQuota(StoreQuota.BYTES_MAX)
                .setDirectoryBytes(DiskUsage.bytes(data))
                .setLeader(replica.leaderId())
                .setRaftTerm(replica.term())
                .setDiskCondition(replica.disk().name().toLowerCase(Locale.ROOT))
                .setIsLearner(replica.configuration().learners().contains(replica.self()));
        if (done.value().hasPosition()) {
            response.setRaftIndex(replica.commitIndex())
                    .setRaftAppliedIndex(done.value().appliedIndex());
        }
        if (!replica.configuration().contains(replica.self())) {
            response.addErrors("it is no member of the cluster, or not yet");
        }
        if (replica.leaderId() == 0) {
            response.addErrors(EtcdErrors.NO_LEADER.getDescription());
        }
        if (replica.disk() != DiskCondition.OK) {
            response.addErrors("the disk is " + replica.disk());
        }
        QuotaUsage quota = new QuotaUsage(done.value().storeBytes(), StoreQuota.BYTES_MAX);
        if (quota.level() != QuotaUsage.Level.OK) {
            response.addErrors(QuotaMessages.describe(quota));
        }
        if (replica.recovering()) {
            response.addErrors("this member's disk has lost entries that it is being given back");
        }
        if (condition.stalled()) {
            response.addErrors(Health.STALLED);
        }
        condition.divergences().stream()
                .filter(it -> it.isOfState() && it.member().equals(replica.self()))
                .forEach(it -> response.addErrors(it.describe()));
        return response.build();
    }

    /** Returns the hash of the keys at the latest revision: there is no database file to hash. */
    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> client) {
        calls.of(request, client, () -> KvRequest.Read.of(new HashAt(0), true))
                .serve((reply, header) -> HashResponse.newBuilder()
                        .setHeader(header)
                        .setHash((int) ((KvReply.HashReply) reply).hash().low())
                        .build());
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> client) {
        HashAt query = new HashAt(Math.max(0, request.getRevision()));
        calls.of(request, client, () -> KvRequest.Read.of(query, true)).serve((reply, header) -> {
            KvReply.HashReply hash = (KvReply.HashReply) reply;
            return HashKVResponse.newBuilder()
                    .setHeader(header)
                    .setHash((int) hash.hash().low())
                    .setCompactRevision(hash.compactedRevision())
                    .setHashRevision(hash.hashRevision())
                    .build();
        });
    }

    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> client) {
        calls.of(request, client, MaintenanceRequest.CheckRoot::new).serve((none, header) -> {
            throw ExecutionTracker.notExecuted(EtcdErrors.NO_DOWNGRADE);
        });
    }

    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> client) {
        boolean modifies = request.getAction() != AlarmRequest.AlarmAction.GET;
        calls.of(request, client, () -> new MaintenanceRequest.Alarm(modifies)).serve((alarms, header) -> {
            AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(header);
            alarms.corruptNodeIds()
                    .forEach(id -> response.addAlarmsBuilder().setMemberID(id).setAlarm(AlarmType.CORRUPT));
            if (alarms.noSpace()) {
                response.addAlarms(AlarmMember.newBuilder()
                        .setMemberID(header.getMemberId())
                        .setAlarm(AlarmType.NOSPACE));
            }
            return response.build();
        });
    }

    /** Does nothing: the store releases unused space by itself. */
    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> client) {
        calls.of(request, client, MaintenanceRequest.CheckRoot::new)
                .acknowledge(DefragmentResponse.getDefaultInstance());
    }

    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> client) {
        calls.of(request, client, () -> new MaintenanceRequest.MoveLeader(request.getTargetID()))
                .acknowledge(MoveLeaderResponse.getDefaultInstance());
    }
}
