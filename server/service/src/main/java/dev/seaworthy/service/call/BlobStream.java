package dev.seaworthy.service.call;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.SnapshotResponse;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sends a backup to a client in messages, from one thread; writing blocks while the client does not read. */
public final class BlobStream extends OutputStream {
    private static final int BLOB_BYTES = 64 << 10;
    /** A client that reads nothing for this long is disconnected, because its captured state occupies memory. */
    private static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    /** A member that has to load a snapshot waits for this thread, which nothing wakes for that. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ServerCallStreamObserver<SnapshotResponse> client;
    private final BooleanSupplier needsMemory;
    private final Object moved = new Object();
    private final byte[] blob = new byte[BLOB_BYTES];
    private SnapshotResponse form = SnapshotResponse.getDefaultInstance();

    /** The announced bytes that have yet to be sent. */
    private long left;

    private int filled;

    /**
     * Must be created before the service's method returns.
     *
     * @param needsMemory whether the state must be given up
     */
    public BlobStream(ServerCallStreamObserver<SnapshotResponse> client, BooleanSupplier needsMemory) {
        this.needsMemory = needsMemory;
        this.client = client;
        client.setOnReadyHandler(this::signalProgress);
        client.setOnCancelHandler(this::signalProgress);
    }

    /** Optionally sets the other fields of every message, and announces the size as its remaining bytes. */
    public void begin(SnapshotResponse fields) {
        form = fields;
        left = fields.getRemainingBytes();
    }

    private void signalProgress() {
        synchronized (moved) {
            moved.notifyAll();
        }
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] content, int from, int count) throws IOException {
        int done = 0;
        while (done < count) {
            int part = Math.min(count - done, BLOB_BYTES - filled);
            System.arraycopy(content, from + done, blob, filled, part);
            filled += part;
            done += part;
            if (filled == BLOB_BYTES) {
                send();
            }
        }
    }

    private void send() throws IOException {
        requireStore();
        awaitReady();
        left -= form.getRemainingBytes() == 0 ? 0 : filled;
        client.onNext(form.toBuilder()
                .setBlob(ByteString.copyFrom(blob, 0, filled))
                .setRemainingBytes(left)
                .build());
        filled = 0;
    }

    private void requireStore() throws IOException {
        if (needsMemory.getAsBoolean()) {
            throw new IOException("this member needs the memory for a snapshot from its leader");
        }
    }

    private void awaitReady() throws IOException {
        long deadline = System.nanoTime() + IDLE_TIMEOUT_NANOS;
        synchronized (moved) {
            while (!client.isReady() && !client.isCancelled()) {
                requireStore();
                long nanos = deadline - System.nanoTime();
                if (nanos <= 0) {
                    throw new IOException("the client has not read for too long");
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(moved, Math.min(nanos, POLL_NANOS));
                } catch (InterruptedException e) {
                    throw new IOException("interrupted", e);
                }
            }
        }
        if (client.isCancelled()) {
            throw new IOException("the client is gone");
        }
    }

    /** Sends the rest, and completes the call. */
    public void end() throws IOException {
        if (filled > 0) {
            send();
        }
        if (left != 0) {
            throw new IllegalStateException("the state was written out differently the second time");
        }
        client.onCompleted();
    }

    /** Fails the call. */
    public void fail(Throwable failure) {
        if (!client.isCancelled()) {
            client.onError(failure);
        }
    }
}
