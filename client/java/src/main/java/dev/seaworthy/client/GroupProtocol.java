package dev.seaworthy.client;

import dev.seaworthy.etcd.groups.GroupCloseRequest;
import dev.seaworthy.etcd.groups.GroupEventsRequest;
import dev.seaworthy.etcd.groups.GroupExecuteRequest;
import dev.seaworthy.etcd.groups.GroupQueryRequest;
import dev.seaworthy.etcd.groups.GroupQueryResponse;
import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostStatusRequest;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.retry.SessionId;
import dev.seaworthy.retry.StoreCall;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The service {@code Groups}, for one group. */
record GroupProtocol(long groupId) implements MemberProtocol {
    /** The codes with which a host says that every other one would refuse the call, too. */
    private static final Set<Status.Code> FINAL = Set.of(Status.Code.NOT_FOUND, Status.Code.FAILED_PRECONDITION);

    @Override
    public SessionRpc<?, ?> sessionRpcOf(MemberCall call) {
        if (call instanceof MemberCall.Execute execute) {
            GroupExecuteRequest request = GroupExecuteRequest.newBuilder()
                    .setGroup(groupId)
                    .setRequest(SessionMessages.encode(execute))
                    .setVersion(execute.version())
                    .build();
            return new SessionRpc<>(GroupsGrpc.getExecuteMethod(), request, SessionMessages::executed);
        }
        if (call instanceof MemberCall.Query query) {
            GroupQueryRequest request = GroupQueryRequest.newBuilder()
                    .setGroup(groupId)
                    .setRequest(SessionMessages.encode(query))
                    .build();
            return new SessionRpc<>(GroupsGrpc.getQueryMethod(), request, GroupProtocol::decode);
        }
        GroupRequest request = GroupRequest.newBuilder().setGroup(groupId).build();
        return new SessionRpc<>(GroupsGrpc.getOpenMethod(), request, SessionMessages::opened);
    }

    private static Response decode(MemberChannel member, GroupQueryResponse response) {
        member.setNodeId(response.getNode());
        return new Response(new MemberReply.Answered(response.getResult().toByteArray()), response.getLeader());
    }

    @Override
    public MemberReply replyToFailed(MemberCall call, String address, Status status, boolean notExecuted) {
        return FINAL.contains(status.getCode())
                ? new MemberReply.Refused(
                        status.getCode() == Status.Code.NOT_FOUND ? RefusalCause.NO_SUCH_GROUP : RefusalCause.OTHER,
                        address + ": " + status.getDescription())
                : StatusTable.replyTo(call, address, status, notExecuted);
    }

    @Override
    public Rpc<?, ?> rpcOf(StoreCall call) {
        return call instanceof StoreCall.AwaitEvents events
                ? Rpc.awaitEvents(
                        events,
                        GroupsGrpc.getAwaitEventsMethod(),
                        request -> GroupEventsRequest.newBuilder()
                                .setGroup(groupId)
                                .setRequest(request)
                                .build())
                : Rpc.of(call);
    }

    @Override
    public CompletableFuture<Void> closeSession(MemberChannel member, SessionId session) {
        return member.sendBriefly(
                GroupsGrpc.getCloseMethod(),
                GroupCloseRequest.newBuilder()
                        .setGroup(groupId)
                        .setRequest(SessionMessages.close(session))
                        .build());
    }

    @Override
    public void identify(MemberChannel member) {
        // Every answer identifies its host, and the status takes time for each of its groups.
        if (member.nodeId() == 0) {
            member.identify(
                    GroupsGrpc.getHostStatusMethod(),
                    HostStatusRequest.getDefaultInstance(),
                    HostStatusResponse::getNode);
        }
    }
}
