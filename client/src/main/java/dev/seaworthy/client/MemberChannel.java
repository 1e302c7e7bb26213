package dev.seaworthy.client;

import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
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
import io.netty.handler.ssl.NotSslRecordException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Carries calls to one member over gRPC. Thread-safe; futures are completed on threads that must not block. */
final class MemberChannel {
    /** Longer than a member takes to say that an outcome is unknown. */
    private static final long CALL_SECONDS = 10;

    private static final long CLOSE_SECONDS = 1;
    private static final int PING_SECONDS = 10;
    private static final int RESPONSE_BYTES_MAX = 96 << 20;

    /** The status codes of what any member would refuse in the same way. */
    private static final Set<Status.Code> FINAL = Set.of(
            Status.Code.INVALID_ARGUMENT,
            Status.Code.UNIMPLEMENTED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.PERMISSION_DENIED);

    private final String address;
    private final ManagedChannel channel;
    private volatile long nodeId;

    /** @param leaderId the node that has executed the call as the leader; 0 if there is none */
    record Response(MemberReply reply, long leaderId) {}

    MemberChannel(String address, ChannelCredentials security, Optional<Login> login) {
        this.address = address;
        int colon = address.lastIndexOf(':');
        int port = Integer.parseInt(address.substring(colon + 1));
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.substring(0, colon), port, security)
                .directExecutor()
                .maxInboundMessageSize(RESPONSE_BYTES_MAX)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
                .disableRetry();
        login.ifPresent(builder::intercept);
        channel = builder.build();
    }

    /** The node that has last answered at this address; 0 if none has. */
    long nodeId() {
        return nodeId;
    }

    /** Finds out the {@link #nodeId} in the background, if the member answers. */
    void identify() {
        CompletableFuture<Void> unused = unary(
                        ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance(), within(CALL_SECONDS))
                .thenAccept(list -> nodeId = list.getHeader().getMemberId());
    }

    /** Sends a call. The future never fails. */
    CompletableFuture<Response> send(MemberCall call) {
        if (call instanceof MemberCall.Execute execute) {
            ExecuteRequest request = ExecuteRequest.newBuilder()
                    .setClusterId(execute.session().clusterId())
                    .setSession(execute.session().number())
                    .setSequence(execute.sequence())
                    .setFirstUnanswered(execute.firstUnanswered())
                    .setCommand(UnsafeByteOperations.unsafeWrap(execute.command()))
                    .build();
            return attempt(StateMachineGrpc.getExecuteMethod(), request, this::executed);
        }
        if (call instanceof MemberCall.Query query) {
            QueryRequest request = QueryRequest.newBuilder()
                    .setQuery(UnsafeByteOperations.unsafeWrap(query.query()))
                    .setSerializable(query.stale())
                    .build();
            return attempt(StateMachineGrpc.getQueryMethod(), request, MemberChannel::answered);
        }
        return attempt(StateMachineGrpc.getOpenMethod(), OpenRequest.getDefaultInstance(), this::opened);
    }

    private Response opened(OpenResponse response) {
        nodeId = response.getHeader().getMemberId();
        SessionId session = new SessionId(response.getHeader().getClusterId(), response.getSession());
        return new Response(new MemberReply.Opened(session), response.getLeader());
    }

    private Response executed(ExecuteResponse response) {
        nodeId = response.getHeader().getMemberId();
        MemberReply reply = switch (response.getOutcome()) {
            case EXECUTED -> new MemberReply.Answered(response.getResult().toByteArray());
            case EXPIRED -> new MemberReply.Expired();
            case OVERRUN, STALE -> new MemberReply.Refused(address + " answered " + response.getOutcome());
            case UNRECOGNIZED ->
                new MemberReply.Failed(false, address + " answered with an outcome of a later release");
        };
        return new Response(reply, response.getLeader());
    }

    private static Response answered(QueryResponse response) {
        return new Response(new MemberReply.Answered(response.getResult().toByteArray()), 0);
    }

    private <Q, R> CompletableFuture<Response> attempt(
            MethodDescriptor<Q, R> method, Q request, Function<R, Response> read) {
        Certainty certainty = new Certainty();
        return unary(method, request, certainty.watching(within(CALL_SECONDS)))
                .handle((response, failure) ->
                        failure == null ? read.apply(response) : new Response(failed(failure, certainty), 0));
    }

    private MemberReply failed(Throwable failure, Certainty certainty) {
        Status status = Status.fromThrowable(failure);
        String reason = address + ": " + words(status);
        boolean notExecuted = failure instanceof StatusRuntimeException told && certainty.isNotExecuted(told);
        return notExecuted && FINAL.contains(status.getCode()) && !Login.isOutdated(status)
                ? new MemberReply.Refused(reason)
                : new MemberReply.Failed(notExecuted, reason);
    }

    private static String words(Status status) {
        if (status.getCause() instanceof NotSslRecordException) {
            return "this client uses TLS, and the member does not";
        }
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        // Further lines are gRPC's inner state.
        return description.lines().findFirst().orElse(status.getCode().name())
                + (status.getCause() == null ? "" : ": " + status.getCause().getMessage());
    }

    /** Ends a session, and waits briefly for that. If it fails, the session expires by itself. */
    void end(SessionId session) {
        CloseRequest request = CloseRequest.newBuilder()
                .setClusterId(session.clusterId())
                .setSession(session.number())
                .build();
        unary(StateMachineGrpc.getCloseMethod(), request, within(CLOSE_SECONDS))
                .exceptionally(failure -> null)
                .join();
    }

    void close() {
        channel.shutdownNow();
    }

    private static CallOptions within(long seconds) {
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
