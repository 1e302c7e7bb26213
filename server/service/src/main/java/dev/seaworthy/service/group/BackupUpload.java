package dev.seaworthy.service.group;

import dev.seaworthy.etcd.groups.RestoreGroupRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The backup that a client sends, as a stream for one other thread. The client sends no faster than that reads. */
final class BackupUpload extends InputStream implements StreamObserver<RestoreGroupRequest> {
    /** A client that sends nothing for this long must not keep others from restoring. */
    private static final long IDLE_SECONDS = 60;

    private final ServerCallStreamObserver<?> client;

    /** At most one message, and then nothing for the end. */
    private final BlockingQueue<Optional<RestoreGroupRequest>> messages = new LinkedBlockingQueue<>();

    private ByteBuffer piece = ByteBuffer.allocate(0);
    private long bytes;
    private boolean ended;
    private volatile boolean aborted;

    /** Must be created before the service's method returns. */
    BackupUpload(ServerCallStreamObserver<?> client) {
        this.client = client;
        client.disableAutoRequest();
        client.setOnCancelHandler(this::abort);
    }

    /** Waits for the next message, whose bytes are read next. Empty at the end. */
    Optional<RestoreGroupRequest> nextMessage() throws IOException {
        client.request(1);
        Optional<RestoreGroupRequest> next;
        try {
            next = messages.poll(IDLE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new IOException("interrupted", e);
        }
        if (aborted || Objects.isNull(next)) {
            throw new IOException("its upload has broken off");
        }
        ended = next.isEmpty();
        next.ifPresent(message -> piece = message.getBlob().asReadOnlyByteBuffer());
        bytes += piece.remaining();
        return next;
    }

    /** How many have been received. */
    long bytes() {
        return bytes;
    }

    /** Makes reading fail. Thread-safe. */
    void abort() {
        aborted = true;
        onCompleted();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? Byte.toUnsignedInt(piece.get()) : -1;
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        if (count > 0 && !hasMore()) {
            return -1;
        }
        int part = Math.min(count, piece.remaining());
        piece.get(into, from, part);
        return part;
    }

    private boolean hasMore() throws IOException {
        while (!piece.hasRemaining() && !ended) {
            nextMessage();
        }
        return !ended;
    }

    @Override
    public void onNext(RestoreGroupRequest message) {
        messages.add(Optional.of(message));
    }

    @Override
    public void onError(Throwable cause) {
        abort();
    }

    @Override
    public void onCompleted() {
        messages.add(Optional.empty());
    }
}
