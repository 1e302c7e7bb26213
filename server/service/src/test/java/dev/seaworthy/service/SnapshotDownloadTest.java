package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Downloads from a member that has no leader at first. */
@Timeout(60)
class SnapshotDownloadTest {
    private static final ByteString EMPTY_SNAPSHOT =
            ByteString.copyFrom(Backup.sha256().digest());

    @TempDir
    Path home;

    private final AtomicInteger rejections = new AtomicInteger();
    private Server server;
    private volatile boolean overwritesFile;

    private final class Member extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
            if (rejections.getAndDecrement() > 0) {
                client.onError(EtcdErrors.NO_LEADER.asRuntimeException());
            } else {
                if (overwritesFile) {
                    assertDoesNotThrow(() -> Files.write(home.resolve("backup"), new byte[100]));
                }
                client.onNext(
                        SnapshotResponse.newBuilder().setBlob(EMPTY_SNAPSHOT).build());
                client.onCompleted();
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Member())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    private boolean save(Duration timeout) throws IOException {
        List<HostPort> endpoints = List.of(new HostPort("127.0.0.1", server.getPort()));
        try (KvClient client = new KvClient(endpoints, Optional.empty(), timeout)) {
            return SnapshotDownload.save(client, home.resolve("backup"));
        }
    }

    @Test
    void waitsForAnElection() throws IOException {
        rejections.set(3);
        assertTrue(save(Duration.ofSeconds(30)));
        assertEquals(EMPTY_SNAPSHOT.size(), Files.size(home.resolve("backup")));
    }

    @Test
    void givesUpAfterTheTimeout() {
        rejections.set(Integer.MAX_VALUE);
        KvClientException failure = assertThrows(KvClientException.class, () -> save(Duration.ofMillis(300)));
        assertEquals(KvClientException.Kind.UNAVAILABLE, failure.kind());
    }

    @Test
    void fileThatAnotherProgramHasChangedIsNotValid() throws IOException {
        overwritesFile = true;
        assertFalse(save(Duration.ofSeconds(30)));
    }
}
