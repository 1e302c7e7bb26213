package dev.seaworthy.service.grpc;

import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseKeepAliveRequest;
import dev.seaworthy.etcd.LeaseKeepAliveResponse;
import dev.seaworthy.etcd.LeaseLeasesRequest;
import dev.seaworthy.etcd.LeaseLeasesResponse;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.LeaseRevokeResponse;
import dev.seaworthy.etcd.LeaseStatus;
import dev.seaworthy.etcd.LeaseTimeToLiveRequest;
import dev.seaworthy.etcd.LeaseTimeToLiveResponse;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.SeaworthyRenewResponse;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.stub.StreamObserver;

/** etcd's Lease service. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {
    private final UnaryCalls calls;

    LeaseService(UnaryCalls calls) {
        this.calls = calls;
    }

    @Override
    public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> client) {
        calls.of(request, client, () -> new LeaseRequest.Grant(request.getID(), request.getTTL()))
                .serve((lease, header) -> LeaseGrantResponse.newBuilder()
                        .setHeader(header)
                        .setID(lease.id())
                        .setTTL(lease.ttlSeconds())
                        .build());
    }

    @Override
    public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> client) {
        calls.of(request, client, () -> new LeaseRequest.Revoke(request.getID()))
                .acknowledge(LeaseRevokeResponse.getDefaultInstance());
    }

    @Override
    public void seaworthyRenew(SeaworthyRenewRequest request, StreamObserver<SeaworthyRenewResponse> client) {
        calls.of(request, client, () -> new LeaseRequest.Renew(request.getIDsList()))
                .serve((ttls, header) -> SeaworthyRenewResponse.newBuilder()
                        .setHeader(header)
                        .addAllTTLs(ttls)
                        .build());
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(StreamObserver<LeaseKeepAliveResponse> client) {
        GrpcCall call = GrpcCall.current();
        KeepAliveStream stream = new KeepAliveStream(call, calls.headers(), client);
        call.submit(OpenStream.KEEP_ALIVE, 0, stream);
        return stream;
    }

    @Override
    public void leaseTimeToLive(LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> client) {
        calls.of(request, client, () -> new LeaseRequest.TimeToLive(request.getID(), request.getKeys()))
                .serve((lease, header) -> timeToLive(lease)
                        .setHeader(header)
                        .setID(request.getID())
                        .build());
    }

    private static LeaseTimeToLiveResponse.Builder timeToLive(LeaseRequest.Remaining lease) {
        LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder();
        if (lease == null) {
            return response.setTTL(-1);
        }
        lease.keys().forEach(key -> response.addKeys(ToEtcd.bytes(key)));
        return response.setTTL(lease.seconds()).setGrantedTTL(lease.ttlSeconds());
    }

    @Override
    public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> client) {
        calls.of(request, client, LeaseRequest.ListLeases::new).serve((ids, header) -> {
            LeaseLeasesResponse.Builder response =
                    LeaseLeasesResponse.newBuilder().setHeader(header);
            ids.forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
            return response.build();
        });
    }
}
