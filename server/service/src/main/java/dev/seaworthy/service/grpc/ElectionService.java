package dev.seaworthy.service.grpc;

import com.google.protobuf.Message;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.election.CampaignRequest;
import dev.seaworthy.etcd.election.CampaignResponse;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.election.LeaderKey;
import dev.seaworthy.etcd.election.LeaderRequest;
import dev.seaworthy.etcd.election.LeaderResponse;
import dev.seaworthy.etcd.election.ProclaimRequest;
import dev.seaworthy.etcd.election.ProclaimResponse;
import dev.seaworthy.etcd.election.ResignRequest;
import dev.seaworthy.etcd.election.ResignResponse;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.FromEtcd;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** etcd's Election service. */
final class ElectionService extends ElectionGrpc.ElectionImplBase {
    private final UnaryCalls calls;
    private final int requestBytesMax;

    ElectionService(UnaryCalls calls, int requestBytesMax) {
        this.calls = calls;
        this.requestBytesMax = requestBytesMax;
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> client) {
        Supplier<Request<LockRequest.QueueEntry>> acquire = () -> new LockRequest.Acquire(
                checked(request).getName().toByteArray(),
                request.getLease(),
                request.getValue().toByteArray());
        calls.of(request, client, acquire)
                .serve((entry, header) -> CampaignResponse.newBuilder()
                        .setHeader(header)
                        .setLeader(LeaderKey.newBuilder()
                                .setName(request.getName())
                                .setKey(ToEtcd.bytes(entry.key()))
                                .setRev(entry.createRevision())
                                .setLease(entry.lease()))
                        .build());
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> client) {
        Supplier<Request<Void>> proclaim = () -> new LockRequest.Proclaim(
                entry(checked(request).getLeader()), request.getValue().toByteArray());
        calls.of(request, client, proclaim).acknowledge(ProclaimResponse.getDefaultInstance());
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> client) {
        calls.of(
                        request,
                        client,
                        () -> new LockRequest.Resign(entry(checked(request).getLeader())))
                .acknowledge(ResignResponse.getDefaultInstance());
    }

    private static LockRequest.QueueEntry entry(LeaderKey leader) {
        if (leader.getKey().isEmpty()) {
            throw ExecutionTracker.notExecuted(EtcdErrors.LEADER_KEY_MISSING);
        }
        return new LockRequest.QueueEntry(
                leader.getName().toByteArray(), leader.getKey().toByteArray(), leader.getLease(), leader.getRev());
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> client) {
        calls.of(
                        request,
                        client,
                        () -> new LockRequest.GetLeader(request.getName().toByteArray()))
                .serve(ToEtcd::leader);
    }

    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> client) {
        GrpcCall call = GrpcCall.current();
        call.submit(
                OpenStream.OBSERVE,
                0,
                new ObserveStream(call, request.getName().toByteArray(), calls.headers(), client));
    }

    private <Q extends Message> Q checked(Q request) {
        return FromEtcd.bounded(request, requestBytesMax);
    }
}
