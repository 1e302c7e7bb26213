package dev.seaworthy.service;

import dev.seaworthy.etcd.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The responses of one stream of watches on their way to the connection's thread, which takes many at once. Given to
 * gRPC by another thread, each response would wake that one, and leave in a packet of its own.
 *
 * <p>For the {@link Watching} thread.
 */
final class WatchOutbox {
    /** As much as gRPC itself takes before it is no longer ready. */
    private static final int BYTES_MAX = 32 << 10;

    private final ServerCallStreamObserver<WatchResponse> client;
    private final Executor connection;
    private final Runnable emptied;
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private List<WatchResponse> collected = new ArrayList<>();

    /**
     * @param connection the connection's thread
     * @param emptied called on that thread when a full outbox may have room again
     */
    WatchOutbox(ServerCallStreamObserver<WatchResponse> client, Executor connection, Runnable emptied) {
        this.client = client;
        this.connection = connection;
        this.emptied = emptied;
    }

    /** Whether the client keeps up. */
    boolean hasRoom() {
        return unwrittenBytes.get() < BYTES_MAX && client.isReady();
    }

    /** Keeps a response until {@link #flush}. */
    void add(WatchResponse response) {
        collected.add(response);
        unwrittenBytes.addAndGet(response.getSerializedSize());
    }

    void flush() {
        if (!collected.isEmpty()) {
            List<WatchResponse> responses = collected;
            collected = new ArrayList<>();
            onConnection(() -> write(responses));
        }
    }

    /** Ends the call after all responses; with a failure unless {@code reason} is OK. */
    void close(Status reason) {
        flush();
        onConnection(reason.isOk() ? client::onCompleted : () -> client.onError(reason.asRuntimeException()));
    }

    private void write(List<WatchResponse> responses) {
        long bytes = 0;
        for (WatchResponse response : responses) {
            client.onNext(response);
            bytes += response.getSerializedSize();
        }
        if (unwrittenBytes.getAndAdd(-bytes) >= BYTES_MAX) {
            emptied.run();
        }
    }

    private void onConnection(Runnable work) {
        try {
            connection.execute(() -> {
                if (!client.isCancelled()) {
                    work.run();
                }
            });
        } catch (RejectedExecutionException stopping) {
            // The call ends with its connection.
        }
    }
}
