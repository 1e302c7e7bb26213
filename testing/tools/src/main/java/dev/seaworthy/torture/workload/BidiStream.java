package dev.seaworthy.torture.workload;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A blocking stream to one node. Its users do not distinguish a failed stream from a silent one. For one thread. */
record BidiStream<Q, R>(int node, BlockingClientCall<Q, R> call) implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 2;

    /** Sends a request, unless the stream has failed or is stalled. */
    boolean send(Q request) {
        try {
            return call.write(request, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (StatusException | TimeoutException failed) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the next response, or null if the stream has ended or is stalled. */
    R receive() {
        try {
            return call.read(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (StatusException | TimeoutException failed) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public void close() {
        call.cancel("closed", null);
        // The call's callbacks run only while it is read. Until they have, unread responses hold pooled buffers.
        R unread;
        do {
            unread = receive();
        } while (unread != null);
    }
}
