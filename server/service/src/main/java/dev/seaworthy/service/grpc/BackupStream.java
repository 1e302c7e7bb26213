package dev.seaworthy.service.grpc;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.BackupOrigin;
import dev.seaworthy.service.backup.CheckpointArchive;
import dev.seaworthy.service.backup.EtcdBackup;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.protocol.CallResults;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams a captured state to a client that backs it up, on a thread that writes no faster than the client reads. */
final class BackupStream {
    private static final Logger LOG = LoggerFactory.getLogger(BackupStream.class);

    private final GrpcCall call = GrpcCall.current();
    private final Blobs blobs;
    private final String version;
    private final boolean nativeFormat;

    /**
     * Must be created before the service's method returns.
     *
     * @param latest the member's current store
     */
    BackupStream(
            ServerCallStreamObserver<SnapshotResponse> client,
            String version,
            boolean nativeFormat,
            Supplier<StoreView> latest) {
        // Clients of 0.2.0 expect the native format without asking. Only gRPC's default user agent identifies them.
        this.nativeFormat = nativeFormat || call.origin().userAgent().startsWith("grpc-java");
        this.version = version;
        blobs = new Blobs(client, latest);
    }

    void start(MaintenanceRequest.Captured captured, ResponseHeader header) {
        // The backup counts against the limit until the thread ends, which can be long after a cancellation.
        if (!call.retain()) {
            return;
        }
        DaemonThreads.daemon("seaworthy-snapshot", () -> send(captured, header)).start();
    }

    private void send(MaintenanceRequest.Captured captured, ResponseHeader header) {
        try {
            // etcd's format has no place for the state of an application.
            if (nativeFormat || captured.hasApplication()) {
                sendNative(captured, header);
            } else {
                sendForEtcd(captured, header);
            }
            blobs.end();
        } catch (IOException gone) {
            LOG.info("node {} stops sending a snapshot: {}", header.getMemberId(), gone.getMessage());
            blobs.fail(EtcdErrors.TIMED_OUT.asRuntimeException());
        } catch (RuntimeException e) {
            blobs.fail(CallResults.toClientStatus(e));
        } finally {
            call.release();
        }
    }

    private void sendNative(MaintenanceRequest.Captured captured, ResponseHeader header) throws IOException {
        long stateBytes = Backup.sizeOf(captured.view());
        long checkpointBytes = captured.checkpoint()
                .map(it -> CheckpointArchive.sizeOf(it.manifest()))
                .orElse(0L);
        Backup backup =
                new Backup(header.getClusterId(), header.getMemberId(), captured.last(), stateBytes, checkpointBytes);
        blobs.begin(header, version, backup.bytes());
        backup.writeTo(blobs, out -> {
            captured.view().writeTo(out);
            if (captured.checkpoint().isPresent()) {
                CheckpointArchive.write(captured.checkpoint().get(), out);
            }
        });
    }

    private void sendForEtcd(MaintenanceRequest.Captured captured, ResponseHeader header) throws IOException {
        BackupOrigin origin =
                new BackupOrigin(header.getClusterId(), header.getMemberId(), captured.last(), captured.isNewCluster());
        EtcdBackup backup = new EtcdBackup(captured.store(), origin);
        blobs.begin(header, version, backup.bytes());
        backup.writeTo(blobs);
    }

    /** Sends bytes to a client in messages; writing blocks while the client does not read. */
    private static final class Blobs extends OutputStream {
        private static final int BLOB_BYTES = 64 << 10;
        /** A client that reads nothing for this long is disconnected, because its captured state occupies memory. */
        private static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
        /** A member that has to load a snapshot waits for this thread, which nothing wakes for that. */
        private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

        private final ServerCallStreamObserver<SnapshotResponse> client;
        private final Supplier<StoreView> latest;
        private final Object moved = new Object();
        private final byte[] blob = new byte[BLOB_BYTES];
        private SnapshotResponse form;
        private long left;
        private int filled;

        Blobs(ServerCallStreamObserver<SnapshotResponse> client, Supplier<StoreView> latest) {
            this.latest = latest;
            this.client = client;
            client.setOnReadyHandler(this::signalProgress);
            client.setOnCancelHandler(this::signalProgress);
        }

        void begin(ResponseHeader header, String version, long bytes) {
            form = SnapshotResponse.newBuilder()
                    .setHeader(header)
                    .setVersion(version)
                    .build();
            left = bytes;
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
            left -= filled;
            client.onNext(form.toBuilder()
                    .setBlob(ByteString.copyFrom(blob, 0, filled))
                    .setRemainingBytes(left)
                    .build());
            filled = 0;
        }

        private void requireStore() throws IOException {
            if (!latest.get().hasPairs()) {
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

        void end() throws IOException {
            if (filled > 0) {
                send();
            }
            if (left != 0) {
                throw new IllegalStateException("the state was written out differently the second time");
            }
            client.onCompleted();
        }

        void fail(Throwable failure) {
            if (!client.isCancelled()) {
                client.onError(failure);
            }
        }
    }
}
