package dev.seaworthy.client;

import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.ExecuteVersionedRequest;
import dev.seaworthy.etcd.machine.OpenRequest;
import dev.seaworthy.etcd.machine.OpenResponse;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.etcd.machine.QueryResponse;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The connection to one member, and the calls of a user's state machine over it. Public for the service, not for
 * applications. Thread-safe; futures are completed on threads that must not block.
 */
public final class MemberChannel {
    /** Longer than a member takes to say that an outcome is unknown. */
    private static final long CALL_SECONDS = 10;

    private static final long CLOSE_SECONDS = 1;
    private static final int PING_SECONDS = 10;
    /** A range can be as large as the store. */
    private static final int RESPONSE_BYTES_MAX = Integer.MAX_VALUE;

    private final String address;
    private final ManagedChannel channel;
    private volatile long nodeId;

    /** @param leaderId the node that has executed the call as the leader; 0 if there is none */
    record Response(MemberReply reply, long leaderId) {}

    /**
     * Uses a channel that does not retry, and accepts responses of any size.
     *
     * @param address names the member in the reasons of failures
     */
    public MemberChannel(String address, ManagedChannel channel) {
        this.address = address;
        this.channel = channel;
    }

    /** Creates a channel, which connects when it is first used. */
    static MemberChannel connect(String address, ChannelCredentials security, Optional<LoginInterceptor> login) {
        int colon = address.lastIndexOf(':');
        int port = Integer.parseInt(address.substring(colon + 1));
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.substring(0, colon), port, security)
                .directExecutor()
                .maxInboundMessageSize(RESPONSE_BYTES_MAX)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
                .disableRetry();
        login.ifPresent(builder::intercept);
        return new MemberChannel(address, builder.build());
    }

    String address() {
        return address;
    }

    ManagedChannel channel() {
        return channel;
    }

    /** The node that has last answered at this address; 0 if none has. */
    long nodeId() {
        return nodeId;
    }

    /** Finds out the {@link #nodeId} in the background, if the member answers. */
    void fetchNodeId() {
        CompletableFuture<Void> unused = unary(
                        ClusterGrpc.getMemberListMethod(),
                        MemberListRequest.getDefaultInstance(),
                        withDeadline(CALL_SECONDS))
                .thenAccept(list -> nodeId = list.getHeader().getMemberId());
    }

    /** Sends a call of the state machine. The future never fails. */
    CompletableFuture<Response> send(MemberCall call) {
        if (call instanceof MemberCall.Execute execute) {
            ExecuteRequest request = ExecuteRequest.newBuilder()
                    .setClusterId(execute.session().clusterId())
                    .setSession(execute.session().number())
                    .setSequence(execute.sequence())
                    .setFirstUnanswered(execute.firstUnanswered())
                    .setCommand(UnsafeByteOperations.unsafeWrap(execute.command()))
                    .build();
            if (execute.version() == 1) {
                return attempt(call, StateMachineGrpc.getExecuteMethod(), request, this::fromExecuteResponse);
            }
            ExecuteVersionedRequest versioned = ExecuteVersionedRequest.newBuilder()
                    .setRequest(request)
                    .setVersion(execute.version())
                    .build();
            return attempt(call, StateMachineGrpc.getExecuteVersionedMethod(), versioned, this::fromExecuteResponse);
        }
        if (call instanceof MemberCall.Query query) {
            QueryRequest request = QueryRequest.newBuilder()
                    .setQuery(UnsafeByteOperations.unsafeWrap(query.query()))
                    .setSerializable(query.stale())
                    .build();
            return attempt(call, StateMachineGrpc.getQueryMethod(), request, MemberChannel::fromQueryResponse);
        }
        return attempt(
                call, StateMachineGrpc.getOpenMethod(), OpenRequest.getDefaultInstance(), this::fromOpenResponse);
    }

    private Response fromOpenResponse(OpenResponse response) {
        nodeId = response.getHeader().getMemberId();
        SessionId session = new SessionId(response.getHeader().getClusterId(), response.getSession());
        return new Response(new MemberReply.Opened(session), response.getLeader());
    }

    private Response fromExecuteResponse(ExecuteResponse response) {
        nodeId = response.getHeader().getMemberId();
        MemberReply reply = MemberReply.ofCommand(
                address, response.getOutcome().name(), response.getResult().toByteArray());
        return new Response(reply, response.getLeader());
    }

    private static Response fromQueryResponse(QueryResponse response) {
        return new Response(new MemberReply.Answered(response.getResult().toByteArray()), 0);
    }

    private <Q, R> CompletableFuture<Response> attempt(
            MemberCall call, MethodDescriptor<Q, R> method, Q request, Function<R, Response> read) {
        ExecutionTracker certainty = new ExecutionTracker();
        return unary(method, request, certainty.withTracer(withDeadline(CALL_SECONDS)))
                .handle((response, failure) -> failure == null
                        ? read.apply(response)
                        : new Response(toFailureReply(call, failure, certainty), 0));
    }

    private MemberReply toFailureReply(MemberCall call, Throwable failure, ExecutionTracker certainty) {
        boolean notExecuted = failure instanceof StatusRuntimeException received && certainty.isNotExecuted(received);
        return StatusTable.replyTo(call, address, Status.fromThrowable(failure), notExecuted);
    }

    /** Ends a session, and waits briefly for that. If it fails, the session expires by itself. */
    void closeSession(SessionId session) {
        CloseRequest request = CloseRequest.newBuilder()
                .setClusterId(session.clusterId())
                .setSession(session.number())
                .build();
        unary(StateMachineGrpc.getCloseMethod(), request, withDeadline(CLOSE_SECONDS))
                .exceptionally(failure -> null)
                .join();
    }

    void close() {
        channel.shutdownNow();
    }

    private static CallOptions withDeadline(long seconds) {
        return CallOptions.DEFAULT.withDeadlineAfter(seconds, TimeUnit.SECONDS);
    }

    private <Q, R> CompletableFuture<R> unary(MethodDescriptor<Q, R> method, Q request, CallOptions options) {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            // Otherwise gRPC waits for up to two minutes before it connects again.
            channel.resetConnectBackoff();
        }
        return UnaryCall.send(channel, method, options, request);
    }
}
