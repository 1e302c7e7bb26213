package dev.seaworthy.client;

import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.ExecuteVersionedRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The service {@code StateMachine}, of a cluster with one group. */
final class StateMachineProtocol implements MemberProtocol {
    @Override
    public CompletableFuture<Response> send(MemberChannel member, Send attempt) {
        MemberCall call = attempt.call();
        BiFunction<Throwable, Boolean, Response> failed = (failure, notExecuted) -> new Response(
                StatusTable.replyTo(call, member.address(), Status.fromThrowable(failure), notExecuted), 0);
        if (call instanceof MemberCall.Execute execute) {
            Function<ExecuteResponse, Response> executed = response -> SessionMessages.decode(member, response);
            if (execute.version() == 1) {
                return member.attempt(
                        attempt,
                        StateMachineGrpc.getExecuteMethod(),
                        SessionMessages.encode(execute),
                        executed,
                        failed);
            }
            ExecuteVersionedRequest versioned = ExecuteVersionedRequest.newBuilder()
                    .setRequest(SessionMessages.encode(execute))
                    .setVersion(execute.version())
                    .build();
            return member.attempt(attempt, StateMachineGrpc.getExecuteVersionedMethod(), versioned, executed, failed);
        }
        if (call instanceof MemberCall.Query query) {
            return member.attempt(
                    attempt,
                    StateMachineGrpc.getQueryMethod(),
                    SessionMessages.encode(query),
                    response -> new Response(
                            new MemberReply.Answered(response.getResult().toByteArray()), 0),
                    failed);
        }
        return member.attempt(
                attempt,
                StateMachineGrpc.getOpenMethod(),
                OpenRequest.getDefaultInstance(),
                response -> SessionMessages.decode(member, response),
                failed);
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
