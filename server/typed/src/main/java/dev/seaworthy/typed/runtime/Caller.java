package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineException.Kind;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.CallFailedException.Reason;
import dev.seaworthy.typed.CallTracer;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Sends the calls of one view of a client. Thread-safe.
 *
 * @param position the newest that the client has seen
 * @param target null unless the client routes by key
 */
public record Caller(
        Contract contract, StateMachineHandle handle, AtomicLong position, View view, ShardedCaller.Target target) {
    /** @param key the idempotency key of its commands; null if there is none */
    public record View(long term, boolean readsNearest, String key, Tracing tracing) {}

    public static Caller of(Contract contract, StateMachineHandle handle) {
        return new Caller(
                contract, handle, new AtomicLong(), new View(Request.ANY_TERM, false, null, Tracing.NONE), null);
    }

    public Caller with(View other) {
        return new Caller(contract, handle, position, other, target);
    }

    /** For the built-in methods of the same group. */
    public Caller with(Contract builtIn) {
        return new Caller(builtIn, handle, position, new View(view.term(), false, null, Tracing.NONE), target);
    }

    /** Makes a call, and throws its failure with the stack of this thread. */
    public Object await(Invocation call) throws Exception {
        try {
            return send(call).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallFailedException(
                    Kind.UNKNOWN,
                    "interrupted while waiting for " + call.method().name(),
                    e);
        } catch (ExecutionException e) {
            throw (Exception) e.getCause().fillInStackTrace();
        }
    }

    /** The future fails only with a business error or a {@link CallFailedException}. */
    public CompletableFuture<Object> send(Invocation call) {
        ServiceMethod method = call.method();
        Map<String, String> headers = new TreeMap<>();
        CallTracer.Span span = view.tracing().begin(CallTracer.Side.CLIENT, method, headers);
        headers.values().removeIf(Objects::isNull);
        if (target != null
                && (method.kind() != ServiceMethod.Kind.QUERY || target.client().routesQuery())) {
            headers.putAll(target.route().headers());
        }
        CompletableFuture<Reply> sent =
                sendWith(call, headers.isEmpty() || !headerSupport().allowsNext() ? Map.of() : headers);
        // Of the handle's class, because that of a simulation waits in simulated time.
        CompletableFuture<Object> outcome = sent.newIncompleteFuture();
        CompletableFuture<Reply> _ = sent.whenComplete((reply, failure) -> {
            Exception error = failure != null ? translate(method, failure) : errorIn(method, reply);
            if (reply != null) {
                position.accumulateAndGet(reply.position(), Math::max);
            }
            span.end(error);
            if (error == null) {
                outcome.complete(reply.result());
            } else {
                outcome.completeExceptionally(error);
            }
        });
        return outcome;
    }

    private HeaderSupport headerSupport() {
        return target == null ? view.tracing().headers : target.client().headers;
    }

    /** Null if the call has succeeded. */
    private Exception errorIn(ServiceMethod method, Reply reply) {
        return view.key() != null && Request.isRefusalOfForm(reply.failure())
                ? new CallFailedException(
                        Reason.VERSION,
                        method.name() + " was refused: idempotency keys need a cluster that has switched to"
                                + " outcomes; see docs/operators/upgrade.md",
                        reply.failure())
                : reply.failure();
    }

    private CompletableFuture<Reply> sendWith(Invocation call, Map<String, String> headers) {
        ServiceMethod method = call.method();
        boolean isQuery = method.kind() == ServiceMethod.Kind.QUERY;
        Request.Encoded request;
        try {
            int firstVersion = contract.version() == 1 ? 0 : contract.version();
            request =
                    new Request(call, view.term(), firstVersion, isQuery ? null : view.key(), headers).encode(contract);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new CallFailedException(
                    Reason.INVALID_ARGUMENT, method.name() + " was not sent: " + e.getMessage(), e));
        }
        CompletableFuture<Reply> answer = isQuery ? query(method, request.bytes()) : execute(method, request);
        return headers.isEmpty()
                ? answer
                : answer.thenCompose(reply -> {
                    if (reply.status().equals(Reply.UNASSIGNED)) {
                        return sendAfterConfirmation(asSent(method, request));
                    } else if (!Request.isRefusalOfForm(reply.failure())) {
                        return CompletableFuture.completedFuture(reply);
                    }
                    headerSupport().onRefused();
                    return sendWith(asSent(method, request).invocation(), Map.of());
                });
    }

    private CompletableFuture<Reply> sendAfterConfirmation(Request refused) {
        boolean isQuery = refused.invocation().method().kind() == ServiceMethod.Kind.QUERY;
        return (isQuery ? target.client().check() : target.client().confirm()).thenCompose(isConfirmed -> {
            Map<String, String> headers = new TreeMap<>(Route.without(refused.headers()));
            headers.putAll(isConfirmed ? target.route().headers() : Map.of());
            return sendWith(refused.invocation(), headers);
        });
    }

    /** The caller may have changed its arguments meanwhile. */
    private Request asSent(ServiceMethod method, Request.Encoded request) {
        return Request.decode(contract, method.kind(), request.bytes(), contract.version());
    }

    private CompletableFuture<Reply> execute(ServiceMethod method, Request.Encoded request) {
        return decoded(method, handle.execute(request.bytes(), request.version()))
                .thenCompose(reply -> reply.status().equals(Reply.TOO_EARLY)
                        ? executeAfterUpgrade(method, request)
                        : CompletableFuture.completedFuture(reply));
    }

    /**
     * A new group begins at version 1, and needs a moment to reach that of its code. Its first commands wait for that,
     * so that they get the new behavior. If a replica is down or has older code, they run at the version that the group
     * has.
     */
    private CompletableFuture<Reply> executeAfterUpgrade(ServiceMethod method, Request.Encoded first) {
        Request sent = asSent(method, first);
        byte[] bytes = new Request(sent.invocation(), sent.term(), 0, sent.key(), sent.headers())
                .encode(contract)
                .bytes();
        return decoded(
                method,
                handle.execute(bytes, contract.version())
                        .exceptionallyCompose(
                                failure -> translate(method, failure).kind() == Kind.UNKNOWN
                                        ? CompletableFuture.failedFuture(failure)
                                        : handle.execute(bytes, first.version())));
    }

    private CompletableFuture<Reply> query(ServiceMethod method, byte[] query) {
        if (!view.readsNearest()) {
            return decoded(method, handle.query(query));
        }
        long seen = position.get();
        return decoded(method, handle.queryNearest(query))
                .thenCompose(nearest -> nearest.position() >= seen
                        ? CompletableFuture.completedFuture(nearest)
                        : decoded(method, handle.query(query)).thenApply(current -> {
                            // After a restore, no replica may have the position that was seen.
                            position.compareAndSet(seen, current.position());
                            return current;
                        }));
    }

    private static CompletableFuture<Reply> decoded(ServiceMethod method, CompletableFuture<byte[]> reply) {
        return reply.thenApply(bytes -> Reply.decode(method, bytes));
    }

    private static CallFailedException translate(ServiceMethod method, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof CallFailedException notSent) {
            return notSent;
        } else if (cause instanceof StateMachineException ofHandle) {
            return new CallFailedException(ofHandle.kind(), method.name() + ": " + ofHandle.getMessage(), ofHandle);
        }
        return new CallFailedException(
                Kind.UNKNOWN,
                method.name() + " may have been executed, but "
                        + (cause instanceof InvalidValueException
                                ? cause.getMessage() + ": give this client the service's current interface"
                                : cause),
                cause);
    }

    /** Adapts a listener to the events of a handle. */
    public static <E> Consumer<Subscription.Event> decoding(Topic<E> topic, Consumer<? super E> listener) {
        ValueFormat<E> format = ValueFormat.of(topic);
        return event -> listener.accept(format.decode(event.payload(), Decoder.ANY_VERSION));
    }
}
