package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.etcd.TakeSnapshotRequest;
import dev.seaworthy.etcd.TakeSnapshotResponse;
import io.grpc.Context;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code seaworthy snapshot} must not pass off as a backup, destroy or expose. */
class SnapshotCommandTest {
    private static final Path BACKUP =
            Path.of(System.getProperty("seaworthy.home"), "cli/src/test/resources/released/0.1.0/backup");

    @TempDir
    Path home;

    @Test
    void whatAMemberSendsThatIsBehindIsNoBackup() throws IOException {
        Server etcd = behind(ByteString.copyFrom(Files.readAllBytes(BACKUP)), 1_000_000);
        try {
            Path file = home.resolve("backup");
            String said = Shell.run("snapshot", "save", file.toString(), "--endpoints", "127.0.0.1:" + etcd.getPort())
                    .expect(1)
                    .err();
            assertTrue(said.contains("the cluster had reached 1000000"), said);
            assertFalse(Files.exists(file));
            assertFalse(Files.exists(home.resolve("backup.part")));
        } finally {
            etcd.shutdownNow();
        }
    }

    @Test
    void aMemberHasTheWholeTimeoutToTakeASnapshot() throws IOException {
        Server member = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new MaintenanceGrpc.MaintenanceImplBase() {
                    @Override
                    public void takeSnapshot(TakeSnapshotRequest request, StreamObserver<TakeSnapshotResponse> client) {
                        long hours = Context.current().getDeadline().timeRemaining(TimeUnit.HOURS);
                        client.onNext(TakeSnapshotResponse.newBuilder()
                                .setIndex(hours)
                                .build());
                        client.onCompleted();
                    }
                })
                .build()
                .start();
        try {
            String said = Shell.run(
                            "snapshot", "take", "--timeout", "150m", "--endpoints", "127.0.0.1:" + member.getPort())
                    .expect(0)
                    .out();
            assertTrue(said.contains("up to entry 2"), said);
        } finally {
            member.shutdownNow();
        }
    }

    @Test
    void aFileThatCannotBeOpenedIsNotCalledInvalid() throws IOException {
        Path loop = Files.createSymbolicLink(home.resolve("loop"), home.resolve("loop"));
        Shell.run("snapshot", "verify", loop.toString()).expect(2);
    }

    @Test
    void aConvertedFileIsItsOwnersAlone() throws IOException {
        Path file = home.resolve("for-etcd");
        Shell.run("snapshot", "convert", BACKUP.toString(), file.toString()).expect(0);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void convertingDoesNotOverwriteItsInput() throws IOException {
        Path part = Files.copy(BACKUP, home.resolve("backup.part"));
        Shell.run("snapshot", "convert", part.toString(), home.resolve("backup").toString())
                .expect(2);
        assertEquals(-1, Files.mismatch(BACKUP, part));
    }

    /** Stands for an etcd whose reads see this revision, and whose first member has an older state. */
    private static Server behind(ByteString state, long revision) throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
                        client.onNext(RangeResponse.newBuilder()
                                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                                .build());
                        client.onCompleted();
                    }
                })
                .addService(new MaintenanceGrpc.MaintenanceImplBase() {
                    @Override
                    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
                        client.onNext(
                                SnapshotResponse.newBuilder().setBlob(state).build());
                        client.onCompleted();
                    }
                })
                .build()
                .start();
    }
}
