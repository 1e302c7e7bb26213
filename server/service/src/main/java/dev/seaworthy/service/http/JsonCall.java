package dev.seaworthy.service.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A call of a gRPC service whose messages are JSON in an {@link Exchange}. The service sees no difference: its listener
 * hears everything in the order and under the conditions that gRPC promises, on the connection's thread. As in gRPC,
 * one thread at a time may answer, and any thread.
 */
final class JsonCall<Q extends Message, R> extends ServerCall<Q, R> {
    private static final Logger LOG = LoggerFactory.getLogger(JsonCall.class);

    private final Exchange exchange;
    private final JsonFactory parsers;
    private final Routes.Method<Q, R> route;
    private final MethodDescriptor<Q, R> method;
    private final Attributes attributes;
    private final Context.CancellableContext context = Context.ROOT.withCancellation();
    private final AtomicLong unsentBytes = new AtomicLong();

    /** A stream is ready for more while fewer bytes than this wait for the client, as in gRPC. */
    private volatile int readyBytes = 32 << 10;

    // What follows belongs to the service's side.
    private ByteBuf onlyAnswer;
    private volatile boolean closed;
    private volatile boolean cancelled;

    // What follows belongs to the connection's thread.
    private final RequestBodyBuffer body;
    private final Deque<Q> requests = new ArrayDeque<>();
    private ServerCall.Listener<Q> listener = new ServerCall.Listener<>() {};
    private int wanted;
    private boolean halfClosed;
    private boolean incremental;
    private boolean answered;
    private boolean over;

    JsonCall(
            Exchange exchange,
            Routes.Method<Q, R> route,
            Attributes attributes,
            RequestBodyBuffer body,
            JsonFactory parsers) {
        this.parsers = parsers;
        this.exchange = exchange;
        this.route = route;
        this.body = body;
        method = route.definition().getMethodDescriptor();
        this.attributes = attributes.toBuilder()
                .set(IncrementalResponse.FACTORY, (call, headers, bytes) -> new IncrementalJson(this::sendPart))
                .set(CallReset.KEY, headers -> exchange.execute(exchange::abort))
                .build();
    }

    /** Calls the service. Must run on the connection's thread, like {@link #deliver} and {@link #cancel}. */
    void start(Metadata headers) {
        if (method.getType().clientSendsOneMessage()) {
            parse();
            if (requests.size() > 1) {
                refuse(Status.INVALID_ARGUMENT.withDescription(
                        "seaworthy: the method takes one message, and here are " + requests.size()));
            } else if (requests.isEmpty()) {
                requests.add(route.form());
            }
        }
        if (answered) {
            return;
        }
        notifyListener(
                () -> listener = route.definition().getServerCallHandler().startCall(this, headers));
        notifyListener(() -> listener.onReady());
        deliver();
    }

    /** The client has gone. */
    void cancel() {
        end(false);
    }

    /** Passes the messages that have arrived on to the service, as far as it wants them. */
    void deliver() {
        if (body.refusal() != null) {
            refuse(body.refusal());
        }
        while (!answered && !over && hasRequest() && wanted > 0) {
            wanted--;
            Q next = requests.remove();
            notifyListener(() -> listener.onMessage(next));
        }
        if (!answered && !over && requests.isEmpty() && body.isEnded() && !halfClosed) {
            halfClosed = true;
            notifyListener(() -> listener.onHalfClose());
        }
    }

    /** Parses only when the queue is empty, so that further messages wait in the body, whose size is bounded. */
    private boolean hasRequest() {
        if (requests.isEmpty()) {
            parse();
        }
        return !requests.isEmpty();
    }

    private void parse() {
        ByteBuf text = body.removeMessages();
        try {
            if (text.isReadable()) {
                requests.addAll(GatewayJson.read(parsers, new ByteBufInputStream(text), route.form()));
            }
        } catch (IOException e) {
            refuse(Status.INVALID_ARGUMENT.withDescription("seaworthy: the request cannot be read: " + e.getMessage()));
        }
    }

    /** Ends the call because of what the client has sent. To the service, it is cancelled. */
    private void refuse(Status reason) {
        if (!answered) {
            answer(reason, null, taken -> {});
            cancel();
        }
    }

    private void notifyListener(Runnable event) {
        if (over) {
            return;
        }
        try {
            context.run(event);
        } catch (RuntimeException e) {
            LOG.error("{} failed unexpectedly", method.getFullMethodName(), e);
            answer(Status.UNKNOWN.withDescription("seaworthy: a bug, see the node's log"), null, this::end);
        }
    }

    @Override
    public void request(int count) {
        exchange.execute(() -> {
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
        exchange.execute(() -> {
            if (!over && !answered) {
                exchange.stream(line, taken -> sent(bytes));
            }
        });
    }

    /** Sends a part of an incremental response. */
    private CompletableFuture<Void> sendPart(ByteBuf part) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        Exchange.DeliveryListener receipt = taken -> {
            if (taken) {
                sent.complete(null);
            } else {
                sent.completeExceptionally(new ClosedChannelException());
            }
        };
        exchange.execute(() -> {
            if (over || answered) {
                receipt.onDelivered(false);
            } else {
                incremental = true;
                exchange.stream(part, receipt);
            }
        });
        return sent;
    }

    private void sent(int bytes) {
        long before = unsentBytes.getAndAdd(-bytes);
        if (before >= readyBytes && before - bytes < readyBytes) {
            notifyListener(() -> listener.onReady());
        }
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
        readyBytes = bytes;
    }

    @Override
    public boolean isReady() {
        return !closed && !cancelled && unsentBytes.get() < readyBytes;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        closed = true;
        ByteBuf answer = onlyAnswer;
        exchange.execute(() -> answer(status, answer, this::end));
    }

    private void answer(Status status, ByteBuf answer, Exchange.DeliveryListener receipt) {
        if (over || answered) {
            return;
        }
        answered = true;
        if (incremental && !status.isOk()) {
            // The status has been sent, so only a truncated response can signal the failure.
            exchange.abort();
        } else if (!incremental && method.getType().serverSendsOneMessage()) {
            exchange.answer(status, status.isOk() ? answer : GatewayJson.of(status), receipt);
        } else {
            exchange.endStream(status, receipt);
        }
    }

    /** @param taken whether the client has received the whole answer */
    private void end(boolean taken) {
        if (over) {
            return;
        }
        if (taken) {
            notifyListener(() -> listener.onComplete());
            over = true;
            context.cancel(null);
        } else {
            cancelled = true;
            notifyListener(() -> listener.onCancel());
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
