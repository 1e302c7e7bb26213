package dev.seaworthy.service.watch;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Collects the responses of a stream, and has the connection's own thread send them. gRPC flushes after every message:
 * from another thread, that means a system call for every few of them; on its own, one for all. For one thread.
 */
final class BackpressureBuffer<R extends MessageLite> {
    /** So much may be collected for one flush. */
    static final int BUFFER_BYTES_MAX = 32 << 10;

    /** So much may wait in the transport outside the budget of the watch core. gRPC's default is 32 KiB. */
    private static final int READY_BYTES = 4 << 10;

    private final ServerCallStreamObserver<R> client;
    private final Executor connection;
    private final Runnable onDrained;

    /** The flushes that the connection's thread has yet to send. */
    private final AtomicInteger pendingFlushes = new AtomicInteger();

    private List<R> collected = new ArrayList<>();
    private long collectedBytes;

    /**
     * Must be called inside the gRPC method.
     *
     * @param connection the thread of the client's connection
     * @param onDrained called by any thread when what was waiting here has left
     */
    BackpressureBuffer(ServerCallStreamObserver<R> client, Executor connection, Runnable onDrained) {
        this.client = client;
        this.connection = connection;
        this.onDrained = onDrained;
        client.setOnReadyThreshold(READY_BYTES);
    }

    /** Whether the client keeps up. If not, either {@code onDrained} or its ready handler follows the flush. */
    boolean hasCapacity() {
        return collectedBytes < BUFFER_BYTES_MAX && pendingFlushes.get() == 0 && client.isReady();
    }

    /** Keeps a response until the next {@link #flush}, even if the outbox is full. */
    void add(R response) {
        collected.add(response);
        collectedBytes += response.getSerializedSize();
    }

    /** Sends what was added. */
    void flush() {
        if (collected.isEmpty()) {
            return;
        }
        List<R> responses = collected;
        collected = new ArrayList<>();
        boolean wasFull = collectedBytes >= BUFFER_BYTES_MAX;
        collectedBytes = 0;
        if (responses.size() == 1 && pendingFlushes.get() == 0) {
            // It may be large: encoding it must not hold up the thread's other connections.
            client.onNext(responses.get(0));
            if (wasFull) {
                onDrained.run();
            }
            return;
        }
        pendingFlushes.incrementAndGet();
        onConnection(() -> {
            responses.forEach(client::onNext);
            if (pendingFlushes.decrementAndGet() == 0) {
                onDrained.run();
            }
        });
    }

    /** Sends what was added and ends the stream; with a failure unless {@code reason} is OK. */
    void end(Status reason) {
        flush();
        onConnection(() -> {
            if (client.isCancelled()) {
                return;
            }
            if (reason.isOk()) {
                client.onCompleted();
            } else {
                client.onError(reason.asRuntimeException());
            }
        });
    }

    private void onConnection(Runnable work) {
        try {
            connection.execute(work);
        } catch (RejectedExecutionException stopped) {
            // The connection has ended with its thread.
        }
    }
}
