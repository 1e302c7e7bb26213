package dev.seaworthy.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.machine.QueryRequest;
import dev.seaworthy.etcd.machine.StateMachineGrpc;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** The client with which a server calls itself. Public for the service, not for applications. Thread-safe. */
@ApiStatus.Internal
public final class InProcessClient {
    private final ClientRuntime runtime;
    private final Duration timeout;
    private final StateMachineClient stateMachine;

    /** @param timeout for each request, including retries */
    public InProcessClient(MemberChannel member, Duration timeout) {
        this(List.of(member), timeout);
    }

    /** The same over connections to several members. */
    public InProcessClient(List<MemberChannel> members, Duration timeout) {
        this.timeout = timeout;
        runtime = new ClientRuntime(members, StateMachineException::new);
        stateMachine = new StateMachineClient(runtime, timeout);
    }

    /** The client with which a host calls itself, through the first channel, and the other hosts. */
    public static GroupClient ofHosts(HostChannels hosts, Duration timeout) {
        return new GroupClient(hosts, timeout, /* ownedByServer= */ true);
    }

    /** Closes a result of {@link #ofHosts}. */
    public static void shutdown(GroupClient ofHosts) {
        ofHosts.shutdown();
    }

    /** The exception with which a handle fails its future. */
    public static StateMachineException exceptionOf(RequestOutcome.Failure failure) {
        return new StateMachineException(failure);
    }

    /** Why a request was refused. */
    public static RefusalCause causeOf(StateMachineException failure) {
        return failure.refusal;
    }

    /** The calls of the state machine. */
    public StateMachineClient stateMachine() {
        return stateMachine;
    }

    /** Queries the member's own state machine, once that has applied this entry. */
    public CompletableFuture<byte[]> queryAt(byte[] query, long minIndex) {
        QueryRequest request = QueryRequest.newBuilder()
                .setQuery(ByteString.copyFrom(query))
                .setSerializable(true)
                .setMinIndex(minIndex)
                .build();
        return call(
                StateMachineGrpc.getQueryMethod(),
                request,
                RetryPolicy.WAIT,
                answer -> answer.getResult().toByteArray());
    }

    /** Closes this client and its channel. Pending and later requests fail with this reason. */
    public void close(String reason) {
        runtime.loop().close(reason).join();
        runtime.close();
    }

    /** Calls any other unary method. The future fails with a {@link StateMachineException}. */
    public <Q extends Message, R, T> CompletableFuture<T> call(
            MethodDescriptor<Q, R> method, Q request, RetryPolicy policy, Function<R, T> decode) {
        return runtime.requests().call(method, request, policy, timeout, decode);
    }
}
