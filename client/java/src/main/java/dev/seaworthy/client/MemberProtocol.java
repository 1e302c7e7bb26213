package dev.seaworthy.client;

import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;
import dev.seaworthy.retry.StoreCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The gRPC service that carries the commands and queries of a {@link ClientLoop}. No future fails. */
interface MemberProtocol {
    /**
     * How an attempt has ended.
     *
     * @param leaderId the node that the member has named as the one to ask; 0 if none
     */
    record Response(MemberReply reply, long leaderId) {}

    /** A gRPC call with one response, and how to read that. */
    record SessionRpc<Q, R>(MethodDescriptor<Q, R> method, Q request, BiFunction<MemberChannel, R, Response> decode) {}

    /** The gRPC call for a call that is not a call of the store. */
    SessionRpc<?, ?> sessionRpcOf(MemberCall call);

    /** The gRPC call for any other call. */
    default Rpc<?, ?> rpcOf(StoreCall call) {
        return Rpc.of(call);
    }

    /** What the core learns if a call of either kind has failed. */
    default MemberReply replyToFailed(MemberCall call, String address, Status status, boolean notExecuted) {
        return StatusTable.replyTo(call, address, status, notExecuted);
    }

    /** Ends a session, with a short timeout. If that fails, the session expires by itself. */
    CompletableFuture<Void> closeSession(MemberChannel member, SessionId session);

    /** Finds out {@link MemberChannel#nodeId} in the background, if the member answers. */
    void identify(MemberChannel member);
}
