package dev.seaworthy.service.watch;

import com.google.protobuf.Message;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.server.watch.WatchStream;
import dev.seaworthy.service.protocol.Headers;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;

/** Connects one gRPC watch call to the watch core. Thread-safe: every event is handed to the watch thread. */
final class GrpcWatchStream implements StreamObserver<WatchRequest> {
    /** A response with more events is a {@link LazyWatchResponse}, which takes longer to encode. */
    private static final int EAGER_EVENTS_MAX = 25_000;

    /** The limit of protobuf, less some space for the header and gRPC's frame. */
    private static final long MESSAGE_BYTES_MAX = Integer.MAX_VALUE - 1024;

    private static final Status STALLED = Status.UNAVAILABLE.withDescription(
            "seaworthy: the client has not read its events, and other watch streams need their memory");

    private final WatchDispatcher dispatcher;
    private final ServerCallStreamObserver<WatchResponse> client;
    private final Headers headers;
    private final Hooks hooks;

    // Confined to the watch thread.
    private final Transport transport = new Transport();
    private final BackpressureBuffer<Message> outbox;
    private boolean halfClosed;
    private boolean ended;

    /**
     * Callbacks, which must not block.
     *
     * @param onRequest runs on the connection's thread for each request that is read
     * @param reset discards what the transport has not sent
     * @param onEnd runs once on the watch thread when the stream is over, for whatever reason
     */
    record Hooks(Runnable onRequest, Runnable reset, Runnable onEnd) {}

    /**
     * Must be called inside the gRPC method, because it installs the call's handlers. Reads no request yet.
     *
     * @param connection the thread of the client's connection
     */
    GrpcWatchStream(
            WatchDispatcher dispatcher,
            ServerCallStreamObserver<WatchResponse> client,
            Executor connection,
            Headers headers,
            Hooks hooks) {
        this.dispatcher = dispatcher;
        this.client = client;
        this.headers = headers;
        this.hooks = hooks;
        outbox = new BackpressureBuffer<>(forAnyMessage(client), connection, this::onCredit);
        client.disableAutoRequest();
        client.setOnReadyHandler(this::onCredit);
        client.setOnCancelHandler(this::onClosed);
        client.setOnCloseHandler(this::onClosed);
    }

    @SuppressWarnings("unchecked") // gRPC and the JSON gateway encode a response through the Message interface
    private static ServerCallStreamObserver<Message> forAnyMessage(ServerCallStreamObserver<?> client) {
        return (ServerCallStreamObserver<Message>) client;
    }

    /** Starts to serve the stream, unless it has ended. To be called at most once. */
    void onOpened(Credentials.Verified caller) {
        dispatcher.submit((core, nowNanos) -> {
            if (ended) {
                return;
            }
            core.open(transport, caller);
            // gRPC reports the half-close of a stream without requests although nothing is being read.
            if (halfClosed) {
                core.onHalfClose(nowNanos, transport);
            }
        });
    }

    /** Ends the stream, with an error unless {@code status} is OK. Only the first call has an effect. */
    void end(Status status) {
        dispatcher.submit((core, nowNanos) -> {
            core.endStream(transport);
            close(status);
        });
    }

    /** The call is cancelled, or its trailers have left. */
    private void onClosed() {
        dispatcher.submit((core, nowNanos) -> {
            core.removeStream(transport);
            close(Status.CANCELLED);
        });
    }

    @Override
    public void onNext(WatchRequest request) {
        hooks.onRequest().run();
        WatchCommand command = WatchMessages.command(request);
        dispatcher.submit((core, nowNanos) -> core.onCommand(nowNanos, transport, command));
    }

    @Override
    public void onError(Throwable failure) {
        onClosed();
    }

    @Override
    public void onCompleted() {
        dispatcher.submit((core, nowNanos) -> {
            halfClosed = true;
            core.onHalfClose(nowNanos, transport);
        });
    }

    private void onCredit() {
        dispatcher.submit((core, nowNanos) -> core.onCredit(nowNanos, transport));
    }

    private void close(Status status) {
        if (!ended) {
            ended = true;
            outbox.end(status);
            hooks.onEnd().run();
        }
    }

    /** The side that the core calls. */
    private final class Transport implements WatchStream {
        @Override
        public boolean hasCredit() {
            return outbox.hasCapacity();
        }

        @Override
        public void send(WatchReply reply) {
            if (reply instanceof WatchReply.Events batch) {
                dispatcher.meters().sentEvents(batch.events().size());
                if (batch.events().size() > EAGER_EVENTS_MAX) {
                    outbox.add(WatchMessages.lazyResponse(batch, headers));
                    return;
                }
            }
            outbox.add(WatchMessages.response(reply, headers, dispatcher.messages()));
        }

        @Override
        public boolean canCarry(WatchReply.Events reply, long bytesMax) {
            return bytesMax <= MESSAGE_BYTES_MAX
                    || WatchMessages.lazyResponse(reply, headers).encodedBytes() <= MESSAGE_BYTES_MAX;
        }

        @Override
        public void flush() {
            outbox.flush();
        }

        @Override
        public void readNext() {
            client.request(1);
        }

        @Override
        public void complete() {
            close(Status.OK);
        }

        @Override
        public void abort() {
            dispatcher.buffers().onAborted();
            hooks.reset().run();
            close(STALLED);
        }
    }
}
