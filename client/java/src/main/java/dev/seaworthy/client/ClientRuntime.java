package dev.seaworthy.client;

import com.google.protobuf.Message;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;

/** What a public client runs on: connections, the loop, a bound on pending requests, and a pool for callbacks. */
final class ClientRuntime {
    /** How much pending requests may occupy. */
    private static final int PENDING_BYTES_MAX = 64 << 20;

    /** What a request counts as at least, which bounds their number, too. */
    private static final int COUNTED_BYTES_MIN = 4 << 10;

    private final List<MemberChannel> members = new ArrayList<>();
    private final ClientLoop loop;
    private final Function<RequestOutcome.Failure, Exception> toException;
    private final Semaphore budget = new Semaphore(PENDING_BYTES_MAX);
    private final ExecutorService callbacks = Executors.newWorkStealingPool();

    ClientRuntime(ConnectOptions options, Function<RequestOutcome.Failure, Exception> toException) {
        Optional<LoginInterceptor> login = options.user().map(LoginInterceptor::new);
        try {
            options.members().forEach(it -> members.add(MemberChannel.connect(it, options.security(), login)));
        } catch (RuntimeException e) {
            members.forEach(MemberChannel::close);
            throw e;
        }
        this.toException = toException;
        loop = new ClientLoop(members);
    }

    /** Uses one channel, and closes it at the end. */
    ClientRuntime(MemberChannel member, Function<RequestOutcome.Failure, Exception> toException) {
        members.add(member);
        this.toException = toException;
        loop = new ClientLoop(members);
    }

    ClientLoop loop() {
        return loop;
    }

    CompletableFuture<byte[]> execute(byte[] command, int version, Duration timeout) {
        if (version < 1) {
            throw new IllegalArgumentException("the version of a command is at least 1, not " + version);
        }
        byte[] copy = command.clone();
        return submitToStateMachine(
                copy.length, timeout, (core, now, deadline) -> core.execute(now, copy, version, deadline));
    }

    Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        return RemoteSubscription.start(loop, topic, 0, listener, toException);
    }

    Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        if (fromSequence < 1) {
            throw new IllegalArgumentException(
                    "sequence numbers begin at 1, not " + fromSequence + ": omit it to subscribe from now");
        }
        return RemoteSubscription.start(loop, topic, fromSequence, listener, toException);
    }

    CompletableFuture<byte[]> query(byte[] query, boolean stale, Duration timeout) {
        byte[] copy = query.clone();
        return submitToStateMachine(
                copy.length, timeout, (core, now, deadline) -> core.query(now, copy, stale, deadline));
    }

    private CompletableFuture<byte[]> submitToStateMachine(int bytes, Duration timeout, ClientLoop.Submission request) {
        ConnectOptions.requirePositive(timeout);
        if (bytes > StateMachineClient.REQUEST_BYTES_MAX) {
            String reason = "a request has at most " + StateMachineClient.REQUEST_BYTES_MAX + " bytes, not " + bytes;
            return CompletableFuture.failedFuture(toException.apply(new RequestOutcome.Refused(reason)));
        }
        return submit(bytes, timeout, request, done -> ((RequestOutcome.Done) done).result());
    }

    /** Calls the store, and decodes its response on the pool for callbacks. */
    @SuppressWarnings("unchecked") // the value of the outcome is the method's response
    <Q extends Message, R, T> CompletableFuture<T> call(
            MethodDescriptor<Q, R> method, Q request, RetryPolicy policy, Duration timeout, Function<R, T> decode) {
        Rpc<Q, R> rpc = Rpc.unary(method, request);
        return submit(
                request.getSerializedSize(),
                timeout,
                (core, now, deadline) -> core.call(now, rpc, policy, deadline),
                returned -> decode.apply((R) ((RequestOutcome.Returned) returned).value()));
    }

    private <T> CompletableFuture<T> submit(
            int bytes, Duration timeout, ClientLoop.Submission request, Function<RequestOutcome, T> decode) {
        int counted = Math.min(Math.max(bytes, COUNTED_BYTES_MIN), PENDING_BYTES_MAX);
        if (!budget.tryAcquire(counted)) {
            String reason = "too many requests are pending in this client: wait for answers";
            return CompletableFuture.failedFuture(toException.apply(new RequestOutcome.Unavailable(reason)));
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        loop.submit(request, timeout, news -> {
            budget.release(counted);
            RequestOutcome outcome = ((ClientEffect.Complete) news).outcome();
            runCallback(() -> {
                if (outcome instanceof RequestOutcome.Failure failure) {
                    answer.completeExceptionally(toException.apply(failure));
                } else {
                    answer.complete(decode.apply(outcome));
                }
            });
        });
        return answer;
    }

    private void runCallback(Runnable callback) {
        try {
            callbacks.execute(callback);
        } catch (RejectedExecutionException closed) {
            // Only the refusal of a request after close() gets here, on the thread that made it.
            callback.run();
        }
    }

    void close() {
        loop.close().join();
        members.forEach(MemberChannel::close);
        callbacks.shutdown();
    }
}
