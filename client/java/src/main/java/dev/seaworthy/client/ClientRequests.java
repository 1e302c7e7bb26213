package dev.seaworthy.client;

import com.google.protobuf.Message;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Begins the requests of a public client, and completes their futures on its pool for callbacks. Thread-safe. */
record ClientRequests(
        Admission admission, Executor callbacks, Function<RequestOutcome.Failure, Exception> toException) {
    /** How much pending requests may occupy. */
    static final int PENDING_BYTES_MAX = 64 << 20;

    /** No server can be set to accept a larger command or query. */
    private static final int REQUEST_BYTES_CEILING = 32 << 20;

    static final RequestOutcome.Failure OVERLOADED =
            new RequestOutcome.Unavailable("too many requests are pending in this client: wait for answers");

    /** What a request counts as at least, which bounds their number, too. */
    private static final int COUNTED_BYTES_MIN = 4 << 10;

    /** Admits requests to a loop, within a bound on their memory. Thread-safe. */
    interface Admission {
        /** Returns the loop for a request that takes so many bytes; empty if too many requests are pending. */
        Optional<ClientLoop> acquire(int bytes);

        /** The request has ended. */
        void release(int bytes);
    }

    CompletableFuture<byte[]> execute(byte[] command, int version, Duration timeout) {
        if (version < 1) {
            throw new IllegalArgumentException("the version of a command is at least 1, not " + version);
        }
        byte[] copy = command.clone();
        return submitToStateMachine(
                copy.length, timeout, (core, now, deadline) -> core.execute(now, copy, version, deadline));
    }

    CompletableFuture<byte[]> query(byte[] query, boolean stale, Duration timeout) {
        byte[] copy = query.clone();
        return submitToStateMachine(
                copy.length, timeout, (core, now, deadline) -> core.query(now, copy, stale, deadline));
    }

    Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        return new RemoteSubscription(topic, 0, listener, toException).start(admission);
    }

    Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        if (fromSequence < 1) {
            throw new IllegalArgumentException(
                    "sequence numbers begin at 1, not " + fromSequence + ": omit it to subscribe from now");
        }
        return new RemoteSubscription(topic, fromSequence, listener, toException).start(admission);
    }

    private CompletableFuture<byte[]> submitToStateMachine(int bytes, Duration timeout, ClientLoop.Submission request) {
        ConnectOptions.requirePositive(timeout);
        if (bytes > REQUEST_BYTES_CEILING) {
            String reason = "a request has at most " + REQUEST_BYTES_CEILING
                    + " bytes with the highest maxRequestBytes, not " + bytes;
            return CompletableFuture.failedFuture(
                    toException.apply(new RequestOutcome.Refused(RefusalCause.TOO_LARGE, reason)));
        }
        return submit(bytes, timeout, request, done -> ((RequestOutcome.Done) done).result());
    }

    /** Calls a unary method, and decodes its response on the pool for callbacks. */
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
        Optional<ClientLoop> loop = admission.acquire(counted);
        if (loop.isEmpty()) {
            return CompletableFuture.failedFuture(toException.apply(OVERLOADED));
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        loop.get().submit(request, timeout, news -> {
            admission.release(counted);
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
}
