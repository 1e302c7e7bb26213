package dev.seaworthy.client;

import com.google.protobuf.Message;
import dev.seaworthy.client.MemberProtocol.Response;
import dev.seaworthy.client.MemberProtocol.SessionRpc;
import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RefusalCause;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * The connection to one member, over which a {@link MemberProtocol} makes its calls. Public for the service, not for
 * applications. Thread-safe; futures are completed on threads that must not block.
 */
@ApiStatus.Internal
public final class MemberChannel {
    /** Longer than a member takes to say that an outcome is unknown. */
    private static final long CALL_SECONDS = 10;

    /** How often to ask for the node id at most; the leader may not be among the members that a client has. */
    private static final long IDENTIFY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long CLOSE_SECONDS = 1;
    /** The shortest time that gRPC allows; etcd accepts pings every 5 s, members every second. */
    private static final int PING_SECONDS = 10;
    /** The largest response, as in etcd's own client. A range can be as large as the store. */
    private static final int RESPONSE_BYTES_MAX = Integer.MAX_VALUE;

    private final String address;
    private final ManagedChannel channel;

    /** The same behind the client's {@link ClusterGuard}, if it has one. */
    private volatile Channel guarded;

    private volatile long nodeId;
    private long nextIdentifyNanos = System.nanoTime();

    /**
     * Uses a channel that does not retry, and accepts responses of any size.
     *
     * @param address names the member in the reasons of failures
     */
    public MemberChannel(String address, ManagedChannel channel) {
        this.address = address;
        this.channel = channel;
        guarded = channel;
    }

    /** Creates a channel to each member, which connects when it is first used. */
    static List<MemberChannel> connectAll(ConnectOptions options) {
        Optional<LoginInterceptor> login = options.user().map(LoginInterceptor::new);
        List<MemberChannel> members = new ArrayList<>();
        try {
            options.members().forEach(it -> members.add(connect(it, options.security(), login)));
        } catch (RuntimeException | LinkageError e) {
            members.forEach(MemberChannel::close);
            GrpcVersions.diagnose(e);
            throw e;
        }
        return List.copyOf(members);
    }

    static MemberChannel connect(String address, ChannelCredentials security, Optional<LoginInterceptor> login) {
        int colon = address.lastIndexOf(':');
        int port = Integer.parseInt(address.substring(colon + 1));
        GrpcProviders.registerMissing();
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.substring(0, colon), port, security);
        configure(builder.directExecutor());
        login.ifPresent(builder::intercept);
        return new MemberChannel(address, builder.build());
    }

    /** Sets what every channel to a member's port for clients needs. */
    public static void configure(ManagedChannelBuilder<?> builder) {
        builder.maxInboundMessageSize(RESPONSE_BYTES_MAX)
                // Otherwise a connection that has gone silent would be noticed after a quarter of an hour or more.
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
                // gRPC must not silently repeat a call that may have been executed.
                .disableRetry();
    }

    String address() {
        return address;
    }

    ManagedChannel channel() {
        return channel;
    }

    /** The channel for calls. */
    Channel guarded() {
        return guarded;
    }

    MemberChannel guardWith(ClientInterceptor guard) {
        guarded = ClientInterceptors.intercept(channel, guard);
        return this;
    }

    /** The node that has last answered at this address; 0 if none has. */
    long nodeId() {
        return nodeId;
    }

    void setNodeId(long answering) {
        nodeId = answering;
    }

    /** Finds out the {@link #nodeId} in the background, unless that was tried recently. Called on a loop's thread. */
    <Q, R> void identify(MethodDescriptor<Q, R> method, Q request, ToLongFunction<R> idOf) {
        if (System.nanoTime() - nextIdentifyNanos >= 0) {
            nextIdentifyNanos = System.nanoTime() + IDENTIFY_NANOS;
            CompletableFuture<Void> _ = unary(method, request, withDeadline(CALL_SECONDS))
                    .thenAccept(response -> nodeId = idOf.applyAsLong(response));
        }
    }

    /** Makes one attempt at a call. The future never fails. */
    <Q, R> CompletableFuture<Response> attempt(Send send, SessionRpc<Q, R> rpc, MemberProtocol protocol) {
        ExecutionTracker certainty = new ExecutionTracker();
        CompletableFuture<R> answer = unary(rpc.method(), rpc.request(), certainty.withTracer(optionsOf(send)));
        return answer.handle((response, failure) -> {
            if (failure == null) {
                return rpc.decode().apply(this, response);
            }
            Status status = Status.fromThrowable(failure);
            String excess = excessOf(failure, rpc.request());
            if (excess != null) {
                return new Response(new MemberReply.Refused(RefusalCause.TOO_LARGE, address + ": " + excess), 0);
            }
            boolean notExecuted = failure instanceof StatusRuntimeException known && certainty.isNotExecuted(known);
            GroupTrailers.identify(this, failure);
            return new Response(
                    protocol.replyToFailed(send.call(), address, status, notExecuted),
                    GroupTrailers.nodeId(failure, GroupTrailers.LEADER));
        });
    }

    /** The words for a refusal of the request's size; null for any other failure. */
    private static String excessOf(Throwable failure, Object request) {
        Status status = Status.fromThrowable(failure);
        int bytes = request instanceof Message message ? message.getSerializedSize() : 0;
        String description = String.valueOf(status.getDescription());
        return switch (status.getCode()) {
            case INVALID_ARGUMENT -> ExecutionTracker.hasCause(failure, RefusalCause.TOO_LARGE) ? description : null;
            // The port has refused to read it. gRPC has the same words for a response, so the size must match.
            case RESOURCE_EXHAUSTED ->
                description.matches(".*exceeds maximum size \\d+: " + bytes)
                        ? "the request is larger than this server's maxRequestBytes"
                        : null;
            default -> null;
        };
    }

    /** Makes a call whose outcome does not matter, with a short timeout. The future never fails. */
    <Q, R> CompletableFuture<Void> sendBriefly(MethodDescriptor<Q, R> method, Q request) {
        return unary(method, request, withDeadline(CLOSE_SECONDS)).handle((response, failure) -> null);
    }

    <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request, long timeoutNanos) {
        return unary(method, request, CallOptions.DEFAULT.withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS));
    }

    void close() {
        channel.shutdownNow();
    }

    /**
     * A query may take as long as its caller waits; pings detect a connection that is dead. A command ends with its
     * caller's timeout at the latest, so that a busy leader need not run it any more.
     */
    private static CallOptions optionsOf(Send attempt) {
        boolean endsEarlier = attempt.call() instanceof MemberCall.Execute
                && attempt.timeoutNanos() < TimeUnit.SECONDS.toNanos(CALL_SECONDS);
        return attempt.call() instanceof MemberCall.Query || endsEarlier
                ? withTimeoutOf(attempt)
                : withDeadline(CALL_SECONDS);
    }

    static CallOptions withTimeoutOf(Send attempt) {
        return attempt.timeoutNanos() == Send.NO_TIMEOUT
                ? CallOptions.DEFAULT
                : CallOptions.DEFAULT.withDeadlineAfter(attempt.timeoutNanos(), TimeUnit.NANOSECONDS);
    }

    private static CallOptions withDeadline(long seconds) {
        return CallOptions.DEFAULT.withDeadlineAfter(seconds, TimeUnit.SECONDS);
    }

    private <Q, R> CompletableFuture<R> unary(MethodDescriptor<Q, R> method, Q request, CallOptions options) {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            // Otherwise gRPC waits for up to two minutes before it connects again.
            channel.resetConnectBackoff();
        }
        return UnaryCall.send(guarded, method, options, request);
    }
}
