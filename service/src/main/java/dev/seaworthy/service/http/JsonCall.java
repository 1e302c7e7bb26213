package dev.seaworthy.service.http;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A call of a gRPC service whose messages are JSON on an {@link HttpConnection}. The service sees no difference: its
 * listener hears everything in the order and under the conditions that gRPC promises, on the connection's thread. As in
 * gRPC, one thread at a time may answer, and any thread.
 */
final class JsonCall<Q, R> extends ServerCall<Q, R> {
    private static final Logger LOG = LoggerFactory.getLogger(JsonCall.class);

    /** A stream is ready for more while fewer bytes than this wait for the client, as in gRPC. */
    private static final int READY_BYTES = 32 << 10;

    private final HttpConnection connection;
    private final MethodDescriptor<Q, R> method;
    private final Attributes attributes;
    private final Context.CancellableContext context = Context.ROOT.withCancellation();
    private final AtomicLong unsentBytes = new AtomicLong();

    // What follows belongs to the service's side.
    private ByteBuf onlyAnswer;
    private volatile boolean closed;
    private volatile boolean cancelled;

    // What follows belongs to the connection's thread.
    private final Deque<Q> requests;
    private ServerCall.Listener<Q> listener = new ServerCall.Listener<>() {};
    private int wanted;
    private boolean halfClosed;
    private boolean incremental;
    private boolean answered;
    private boolean over;

    /** @param requests all that the client sends */
    JsonCall(HttpConnection connection, MethodDescriptor<Q, R> method, Attributes attributes, List<Q> requests) {
        this.connection = connection;
        this.method = method;
        this.attributes = attributes.toBuilder()
                .set(IncrementalResponse.FACTORY, (call, headers, bytes) -> new IncrementalJson(this::sendPart))
                .build();
        this.requests = new ArrayDeque<>(requests);
    }

    /** Calls the service. Must run on the connection's thread, like {@link #cancel}. */
    void start(ServerCallHandler<Q, R> service, Metadata headers) {
        tell(() -> listener = service.startCall(this, headers));
        tell(() -> listener.onReady());
        deliver();
    }

    /** The client has gone. */
    void cancel() {
        end(false);
    }

    private void deliver() {
        while (!answered && !over && wanted > 0 && !requests.isEmpty()) {
            wanted--;
            Q next = requests.remove();
            tell(() -> listener.onMessage(next));
        }
        if (!answered && !over && requests.isEmpty() && !halfClosed) {
            halfClosed = true;
            tell(() -> listener.onHalfClose());
        }
    }

    private void tell(Runnable event) {
        if (over) {
            return;
        }
        try {
            context.run(event);
        } catch (RuntimeException e) {
            LOG.error("{} failed for a reason nobody foresaw", method.getFullMethodName(), e);
            answer(Status.UNKNOWN.withDescription("seaworthy: a bug, see the node's log"), null);
        }
    }

    @Override
    public void request(int count) {
        connection.execute(() -> {
            wanted += count;
            deliver();
        });
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // The status of an HTTP response comes first, and is not known yet.
    }

    @Override
    public void sendMessage(R message) {
        if (method.getType().serverSendsOneMessage()) {
            onlyAnswer = GatewayJson.of((Message) message);
            return;
        }
        ByteBuf line = GatewayJson.line((Message) message);
        int bytes = line.readableBytes();
        unsentBytes.addAndGet(bytes);
        connection.execute(() -> {
            if (!over && !answered) {
                connection.stream(line, taken -> sent(bytes));
            }
        });
    }

    /** Sends a part of an incremental response. */
    private CompletableFuture<Void> sendPart(ByteBuf part) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        HttpConnection.Receipt receipt = taken -> {
            if (taken) {
                sent.complete(null);
            } else {
                sent.completeExceptionally(new ClosedChannelException());
            }
        };
        connection.execute(() -> {
            if (over || answered) {
                receipt.taken(false);
            } else {
                incremental = true;
                connection.stream(part, receipt);
            }
        });
        return sent;
    }

    private void sent(int bytes) {
        long before = unsentBytes.getAndAdd(-bytes);
        if (before >= READY_BYTES && before - bytes < READY_BYTES) {
            tell(() -> listener.onReady());
        }
    }

    @Override
    public boolean isReady() {
        return !closed && !cancelled && unsentBytes.get() < READY_BYTES;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        closed = true;
        ByteBuf answer = onlyAnswer;
        connection.execute(() -> answer(status, answer));
    }

    private void answer(Status status, ByteBuf answer) {
        if (over || answered) {
            return;
        }
        answered = true;
        if (incremental && !status.isOk()) {
            // The status has been sent, so only a truncated response can signal the failure.
            connection.hangUp();
        } else if (!incremental && method.getType().serverSendsOneMessage()) {
            connection.answer(status, status.isOk() ? answer : GatewayJson.of(status), this::end);
        } else {
            connection.endStream(status, this::end);
        }
    }

    /** @param taken whether the client has received the whole answer */
    private void end(boolean taken) {
        if (over) {
            return;
        }
        if (taken) {
            tell(() -> listener.onComplete());
            over = true;
            context.cancel(null);
        } else {
            cancelled = true;
            tell(() -> listener.onCancel());
            over = true;
            context.cancel(
                    Status.CANCELLED.withDescription("the client has gone").asRuntimeException());
        }
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
        return method;
    }
}
