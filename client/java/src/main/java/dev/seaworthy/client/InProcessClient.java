package dev.seaworthy.client;

import com.google.protobuf.Message;
import dev.seaworthy.retry.RetryPolicy;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The client with which a server calls itself. Public for the service, not for applications. Thread-safe. */
public final class InProcessClient {
    private final ClientRuntime runtime;
    private final Duration timeout;
    private final StateMachineClient stateMachine;

    /** @param timeout for each request, including retries */
    public InProcessClient(MemberChannel member, Duration timeout) {
        this.timeout = timeout;
        runtime = new ClientRuntime(List.of(member), StateMachineException::new);
        stateMachine = new StateMachineClient(runtime, timeout);
    }

    /** The calls of the state machine. */
    public StateMachineClient stateMachine() {
        return stateMachine;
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
