package dev.seaworthy.service.grpc;

import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberAddResponse;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.MemberListResponse;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberPromoteResponse;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.MemberRemoveResponse;
import dev.seaworthy.etcd.MemberUpdateRequest;
import dev.seaworthy.etcd.MemberUpdateResponse;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.call.UnaryCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Supplier;

/** etcd's Cluster service: lists the members with their addresses, and changes the membership. */
final class ClusterService extends ClusterGrpc.ClusterImplBase {
    private final UnaryCalls calls;

    ClusterService(UnaryCalls calls) {
        this.calls = calls;
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> client) {
        calls.of(request, client, () -> new MemberRequest.ListMembers(!request.getLinearizable()))
                .serve((list, header) -> MemberListResponse.newBuilder()
                        .setHeader(header)
                        .addAllMembers(members(list))
                        .build());
    }

    @Override
    public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> client) {
        calls.of(request, client, () -> new MemberRequest.Add(request.getPeerURLsList(), request.getIsLearner()))
                .serve((list, header) -> MemberAddResponse.newBuilder()
                        .setHeader(header)
                        .setMember(added(list))
                        .addAllMembers(members(list))
                        .build());
    }

    @Override
    public void memberRemove(MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> client) {
        calls.of(request, client, () -> new MemberRequest.Remove(request.getID()))
                .serve((list, header) -> MemberRemoveResponse.newBuilder()
                        .setHeader(header)
                        .addAllMembers(members(list))
                        .build());
    }

    @Override
    public void memberUpdate(MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> client) {
        Supplier<Request<MemberList>> change = () -> request.getDiskID() == 0
                ? new MemberRequest.Update(
                        request.getID(), request.getName(), request.getPeerURLsList(), request.getClientURLsList())
                : new MemberRequest.Rebind(request.getID(), request.getDiskID());
        calls.of(request, client, change)
                .serve((list, header) -> MemberUpdateResponse.newBuilder()
                        .setHeader(header)
                        .addAllMembers(members(list))
                        .build());
    }

    @Override
    public void memberPromote(MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> client) {
        calls.of(request, client, () -> new MemberRequest.Promote(request.getID(), request.getReplaces()))
                .serve((list, header) -> MemberPromoteResponse.newBuilder()
                        .setHeader(header)
                        .addAllMembers(members(list))
                        .build());
    }

    /** Has only its id if it has been removed again meanwhile. */
    private static Member added(MemberList list) {
        return members(list).stream()
                .filter(member -> member.getID() == list.addedNodeId())
                .findFirst()
                .orElse(Member.newBuilder().setID(list.addedNodeId()).build());
    }

    private static List<Member> members(MemberList list) {
        return list.members().stream()
                .map(entry -> Member.newBuilder()
                        .setID(entry.member().nodeId())
                        .setDiskID(entry.member().diskId())
                        .setName(entry.name())
                        .addAllPeerURLs(entry.peerUrls())
                        .addAllClientURLs(entry.clientUrls())
                        .setIsLearner(entry.learner())
                        .build())
                .toList();
    }
}
