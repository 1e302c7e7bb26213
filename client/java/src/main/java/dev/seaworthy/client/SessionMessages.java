package dev.seaworthy.client;

import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.OpenResponse;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;

/** Converts the messages that both {@link MemberProtocol}s use. Decoding a response identifies its member. */
final class SessionMessages {
    private SessionMessages() {}

    static ExecuteRequest encode(MemberCall.Execute execute) {
        return ExecuteRequest.newBuilder()
                .setClusterId(execute.session().clusterId())
                .setSession(execute.session().number())
                .setSequence(execute.sequence())
                .setFirstUnanswered(execute.firstUnanswered())
                .setCommand(UnsafeByteOperations.unsafeWrap(execute.command()))
                .build();
    }

    static QueryRequest encode(MemberCall.Query query) {
        return QueryRequest.newBuilder()
                .setQuery(UnsafeByteOperations.unsafeWrap(query.query()))
                .setSerializable(query.stale())
                .build();
    }

    static CloseRequest close(SessionId session) {
        return CloseRequest.newBuilder()
                .setClusterId(session.clusterId())
                .setSession(session.number())
                .build();
    }

    static MemberProtocol.Response opened(MemberChannel member, OpenResponse response) {
        member.setNodeId(response.getHeader().getMemberId());
        SessionId session = new SessionId(response.getHeader().getClusterId(), response.getSession());
        return new MemberProtocol.Response(new MemberReply.Opened(session), response.getLeader());
    }

    static MemberProtocol.Response executed(MemberChannel member, ExecuteResponse response) {
        member.setNodeId(response.getHeader().getMemberId());
        MemberReply reply = MemberReply.ofCommand(
                member.address(),
                response.getOutcome().name(),
                response.getResult().toByteArray());
        return new MemberProtocol.Response(reply, response.getLeader());
    }
}
