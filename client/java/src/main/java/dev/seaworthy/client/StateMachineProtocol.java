package dev.seaworthy.client;

import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteVersionedRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;
import java.util.concurrent.CompletableFuture;

/** The service {@code StateMachine}, of a cluster with one group. */
final class StateMachineProtocol implements MemberProtocol {
    @Override
    public SessionRpc<?, ?> sessionRpcOf(MemberCall call) {
        if (call instanceof MemberCall.Execute execute) {
            ExecuteRequest request = SessionMessages.encode(execute);
            if (execute.version() == 1) {
                return new SessionRpc<>(StateMachineGrpc.getExecuteMethod(), request, SessionMessages::executed);
            }
            ExecuteVersionedRequest versioned = ExecuteVersionedRequest.newBuilder()
                    .setRequest(request)
                    .setVersion(execute.version())
                    .build();
            return new SessionRpc<>(StateMachineGrpc.getExecuteVersionedMethod(), versioned, SessionMessages::executed);
        }
        if (call instanceof MemberCall.Query query) {
            return new SessionRpc<>(
                    StateMachineGrpc.getQueryMethod(),
                    SessionMessages.encode(query),
                    (member, response) -> new Response(
                            new MemberReply.Answered(response.getResult().toByteArray()), 0));
        }
        return new SessionRpc<>(
                StateMachineGrpc.getOpenMethod(), OpenRequest.getDefaultInstance(), SessionMessages::opened);
    }

    @Override
    public CompletableFuture<Void> closeSession(MemberChannel member, SessionId session) {
        return member.sendBriefly(StateMachineGrpc.getCloseMethod(), SessionMessages.close(session));
    }

    @Override
    public void identify(MemberChannel member) {
        member.identify(
                ClusterGrpc.getMemberListMethod(),
                MemberListRequest.getDefaultInstance(),
                list -> list.getHeader().getMemberId());
    }
}
