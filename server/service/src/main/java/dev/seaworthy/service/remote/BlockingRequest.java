package dev.seaworthy.service.remote;

import com.google.protobuf.Message;
import dev.seaworthy.client.ClientLoop;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.client.RequestListener;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.RequestOutcome;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A request of the {@link KvClient}, for which the calling thread waits. Records each member's failure, to explain the
 * outcome.
 */
final class BlockingRequest implements RequestListener {
    private final ClientLoop loop;
    /** The members that were asked, by position. */
    private final Map<Integer, HostPort> endpoints = new HashMap<>();

    /** The first notification. The loop's thread writes the fields below only before it. */
    private final CompletableFuture<ClientEffect.Notification> first = new CompletableFuture<>();

    private final CompletableFuture<RequestOutcome> outcome = new CompletableFuture<>();

    private final Map<HostPort, StatusRuntimeException> failures = new LinkedHashMap<>();
    private StatusRuntimeException lastFailure =
            Status.CANCELLED.withDescription("the client is closed").asRuntimeException();
    private volatile boolean cancelled;
    private final ClientLoop.Request request;

    /** Submits the request. */
    BlockingRequest(ClientLoop loop, ClientLoop.Submission submission, Duration timeout) {
        this.loop = loop;
        request = loop.submit(submission, timeout, this);
    }

    ClientLoop.Request request() {
        return request;
    }

    /** Completed on the loop's thread. */
    CompletableFuture<RequestOutcome> outcome() {
        return outcome;
    }

    @Override
    public void onAttempt(int member) {
        endpoints.put(member, HostPort.parse(loop.addressOf(member)));
        onAttemptFailed(member, Status.DEADLINE_EXCEEDED.asRuntimeException());
    }

    @Override
    public void onAttemptFailed(int member, StatusRuntimeException failure) {
        if (!first.isDone()) {
            lastFailure = failure;
            // An earlier answer from this member explains more than a later timeout.
            boolean isTimeout = failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
            failures.merge(endpoints.get(member), failure, (earlier, later) -> isTimeout ? earlier : later);
        }
    }

    @Override
    public void onNotification(ClientEffect.Notification news) {
        first.complete(news);
        if (news instanceof ClientEffect.Complete complete) {
            outcome.complete(complete.outcome());
        }
    }

    /**
     * Waits for the first notification. An interrupt, or the end of the current {@link Context}, cancels the request.
     *
     * @param message the request, to state its size if it is too large
     * @param repeatable whether the caller may repeat the request, and so need not know if it was executed
     * @throws KvClientException if the request has failed
     */
    ClientEffect.Notification await(Message message, boolean repeatable) {
        Context context = Context.current();
        Context.CancellationListener onCancel = ended -> cancel();
        context.addListener(onCancel, Runnable::run);
        try {
            first.get();
        } catch (InterruptedException | ExecutionException e) {
            cancel();
            Thread.currentThread().interrupt();
        } finally {
            context.removeListener(onCancel);
        }
        ClientEffect.Notification news = first.join();
        if (news instanceof ClientEffect.Complete end && end.outcome() instanceof RequestOutcome.Failure failure) {
            StatusRuntimeException cause =
                    cancelled ? Status.CANCELLED.asRuntimeException() : withSize(lastFailure, message);
            throw KvClientException.of(failures, cause, !(failure instanceof RequestOutcome.Unknown), repeatable);
        }
        return news;
    }

    /** Like {@link #await}, for a call whose value is the response of this method. */
    @SuppressWarnings("unchecked")
    <Q extends Message, R> R awaitResponse(MethodDescriptor<Q, R> unusedMethod, Q message, boolean repeatable) {
        ClientEffect.Complete end = (ClientEffect.Complete) await(message, repeatable);
        return (R) ((RequestOutcome.Returned) end.outcome()).value();
    }

    /** Gives up the request, unless it has had its first notification. */
    void cancel() {
        if (!first.isDone()) {
            cancelled = true;
            request.cancel();
        }
    }

    /** Adds the size, which etcd's message for an oversized request lacks. */
    private static StatusRuntimeException withSize(StatusRuntimeException failure, Message message) {
        Status status = failure.getStatus();
        if (!Objects.equals(ExecutionTracker.TOO_LARGE.getDescription(), status.getDescription())) {
            return failure;
        }
        return status.withDescription(status.getDescription() + ": it has " + message.getSerializedSize()
                        + " bytes, more than the member's --max-request-bytes")
                .asRuntimeException(failure.getTrailers());
    }
}
