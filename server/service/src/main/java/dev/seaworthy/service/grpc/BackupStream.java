package dev.seaworthy.service.grpc;

import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.BackupOrigin;
import dev.seaworthy.service.backup.EtcdBackup;
import dev.seaworthy.service.call.BlobStream;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.protocol.CallResults;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams a captured state to a client that backs it up, on a thread that writes no faster than the client reads. */
final class BackupStream {
    private static final Logger LOG = LoggerFactory.getLogger(BackupStream.class);

    private final GrpcCall call = GrpcCall.current();
    private final BlobStream blobs;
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
        this.nativeFormat = nativeFormat;
        this.version = version;
        blobs = new BlobStream(client, () -> !latest.get().hasPairs());
    }

    /** etcd's tools expect a member's own state if there is no quorum. Ours promise all acknowledged writes. */
    boolean isForEtcdClient() {
        return !nativeFormat;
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
        Backup backup = Backup.of(
                header.getClusterId(), header.getMemberId(), captured.last(), captured.view(), captured.checkpoint());
        begin(captured, header, backup.bytes());
        backup.writeTo(blobs, captured.view(), captured.checkpoint());
    }

    private void sendForEtcd(MaintenanceRequest.Captured captured, ResponseHeader header) throws IOException {
        BackupOrigin origin =
                new BackupOrigin(header.getClusterId(), header.getMemberId(), captured.last(), captured.isNewCluster());
        EtcdBackup backup = new EtcdBackup(captured.store(), origin);
        begin(captured, header, backup.bytes());
        backup.writeTo(blobs);
    }

    private void begin(MaintenanceRequest.Captured captured, ResponseHeader header, long bytes) {
        if (captured.stale()) {
            LOG.warn(
                    "node {} reaches no quorum, so its backup may lack writes after entry {}",
                    header.getMemberId(),
                    captured.last().index());
        }
        blobs.begin(SnapshotResponse.newBuilder()
                .setHeader(header)
                .setVersion(version)
                .setRemainingBytes(bytes)
                .setStale(captured.stale())
                .build());
    }
}
