package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.cli.Main;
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
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.StateSummary;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.service.bolt.BoltWriter;
import io.grpc.Context;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code seaworthy snapshot} must not pass off as a backup, destroy or expose. */
@Tag("e2e")
class SnapshotCommandTest {
    private static final Path BACKUP =
            Path.of(System.getProperty("seaworthy.home"), "cli/src/test/resources/released/0.1.0/backup");

    private static final int PIECE_BYTES = 32 << 10;

    /** More than the clock adds to a revision. */
    private static final long FAR_AHEAD = 1L << 55;

    @TempDir
    Path home;

    @Test
    void snapshotFromALaggingMemberIsRefusedAsABackup() throws IOException {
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
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    void fileThatCannotBeOpenedIsNotReportedAsInvalid() throws IOException {
        Path loop = Files.createSymbolicLink(home.resolve("loop"), home.resolve("loop"));
        Shell.run("snapshot", "verify", loop.toString()).expect(2);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void convertedFileIsAccessibleOnlyToItsOwner() throws IOException {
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

    @Test
    void aDownloadWithAWrongChecksumIsNotKept() throws IOException {
        byte[] damaged = Files.readAllBytes(BACKUP);
        damaged[damaged.length - 40] ^= 1;
        Server member = behind(ByteString.copyFrom(damaged), 0);
        try {
            Path file = home.resolve("backup");
            String said = Shell.run("snapshot", "save", file.toString(), "--endpoints", "127.0.0.1:" + member.getPort())
                    .expect(1)
                    .err();
            assertTrue(said.contains("does not match its checksum"), said);
            assertFalse(Files.exists(file));
        } finally {
            member.shutdownNow();
        }
    }

    @Test
    void aWrongChecksumIsIgnoredOnlyOnRequest() throws IOException {
        byte[] bytes = Files.readAllBytes(BACKUP);
        bytes[bytes.length - 1] ^= 1;
        Path file = Files.write(home.resolve("backup"), bytes);
        restore(file).expect(1);
        String said = restore(file, "--skip-hash-check").expect(0).err();
        assertTrue(said.contains("was not verified"), said);
    }

    @Test
    @Timeout(120)
    void aStoreThatIsLargerThanTheHeapIsSavedInEitherFormat() throws Exception {
        Path etcds = database(48, 1 << 20);
        Path ours = home.resolve("ours");
        Path back = home.resolve("back");
        Shell.run("snapshot", "convert", etcds.toString(), ours.toString()).expect(0);
        Shell.run("snapshot", "convert", ours.toString(), back.toString()).expect(0);
        for (Path served : List.of(ours, back)) {
            Server member = behind(ByteString.copyFrom(Files.readAllBytes(served)), 49);
            try {
                String file = served + ".saved";
                String printed = withSmallHeap(
                        "snapshot",
                        "save",
                        file,
                        "--json",
                        "--timeout=60s",
                        "--endpoints=127.0.0.1:" + member.getPort());
                assertEquals(Shell.run("snapshot", "verify", file, "--json").out(), printed);
            } finally {
                member.shutdownNow();
            }
        }
    }

    private String withSmallHeap(String... arguments) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-Xmx40m", "-XX:+UseSerialGC", ClassCache.jvmOption()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments));
        Path errors = home.resolve("errors");
        Process process =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), Files.readString(errors));
        return printed;
    }

    @Test
    void aRestoreCanRaiseTheRevisionAndCompactUpToIt() throws IOException {
        Path file = database(3, 1);
        assertTrue(restore(file, "--bump-revision", "1000").expect(2).err().contains("requires --mark-compacted"));
        assertTrue(restore(file, "--mark-compacted").expect(2).err().contains("requires --bump-revision"));
        restore(file, "--bump-revision", "" + Long.MAX_VALUE, "--mark-compacted")
                .expect(2);

        String said = restore(file, "--bump-revision", "" + FAR_AHEAD, "--mark-compacted")
                .expect(0)
                .err();

        assertTrue(said.contains("a database of etcd without a checksum") && !said.contains("--max-"), said);
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        var _ = MemberData.replay(home.resolve("new/node-1/data"), state);
        long revision = state.store().revision();
        assertTrue(revision >= 4 + FAR_AHEAD);
        assertEquals(new StateSummary(revision, revision, 3, false), StateSummary.of(state));
    }

    @Test
    void aRestoreKeepsTheRevisionAndTheHistoryOnlyOnRequest() throws IOException {
        Path file = database(3, 1);
        restore(file, "--keep-numbers", "--bump-revision=1", "--mark-compacted").expect(2);

        restore(file, "--keep-numbers").expect(0);

        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        var _ = MemberData.replay(home.resolve("new/node-1/data"), state);
        assertEquals(new StateSummary(4, 0, 3, false), StateSummary.of(state));
    }

    @Test
    void aRestoreNamesTheKeysThatExceedTheDefaultRequestLimit() throws IOException {
        String said = restore(database(2, 2_000_000)).expect(0).err();
        assertTrue(said.contains("--max-request-bytes") && said.contains("  key-1 (2000000 bytes)"), said);
    }

    @Test
    void verifyAndRestoreShowTheirProgress() throws IOException {
        String ours = BACKUP.toString();

        assertSteps(List.of("verifying the checksum", "loading the backup"), "verify", ours, "--json");
        assertSteps(List.of("loading the backup"), "verify", database(3, 1).toString());
        assertSteps(
                List.of("verifying the checksum", "loading the backup", "copying the backup", "hashing the backup"),
                "restore",
                ours,
                "--data-dir=" + home.resolve("one"));
        assertSteps(
                List.of("verifying the checksum", "loading the backup", "writing the data of node 1"),
                "restore",
                ours,
                "--dir=" + home.resolve("all"),
                "--peers=1=127.0.0.1:1",
                "--clients=1=127.0.0.1:2");
    }

    private static void assertSteps(List<String> steps, String... arguments) {
        String[] command =
                Stream.concat(Stream.of("snapshot"), Stream.of(arguments)).toArray(String[]::new);
        assertEquals(steps, Shell.runSlowly(command).expect(0).progressSteps());
    }

    @Test
    void restoreAcceptsEtcdsWalDirectoryWithAWarning() {
        Path wal = home.resolve("wal");

        String said = Shell.run(
                        "snapshot",
                        "restore",
                        BACKUP.toString(),
                        "--data-dir=" + home.resolve("data"),
                        "--wal-dir=" + wal)
                .expect(0)
                .err();

        assertTrue(said.contains("ignoring --wal-dir"), said);
        assertFalse(Files.exists(wal));
    }

    private Shell.Outcome restore(Path file, String... more) {
        List<String> arguments = new ArrayList<>(List.of("snapshot", "restore", file.toString()));
        arguments.addAll(List.of("--dir=" + home.resolve("new"), "--peers=1=127.0.0.1:1", "--clients=1=127.0.0.1:2"));
        arguments.addAll(List.of(more));
        return Shell.run(arguments.toArray(String[]::new));
    }

    /** The {@code member/snap/db} of an etcd in which each key was put once. */
    private Path database(int keys, int valueBytes) throws IOException {
        Path file = Files.createFile(home.resolve("db"));
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            BoltWriter database = new BoltWriter(out);
            database.write("key", entries -> {
                for (int i = 0; i < keys; i++) {
                    KeyValue pair = KeyValue.newBuilder()
                            .setKey(ByteString.copyFromUtf8("key-" + i))
                            .setValue(ByteString.copyFrom(new byte[valueBytes]))
                            .setCreateRevision(i + 2L)
                            .setModRevision(i + 2L)
                            .setVersion(1)
                            .build();
                    ByteBuffer revision =
                            ByteBuffer.allocate(17).putLong(i + 2L).put((byte) '_');
                    entries.entry(revision.array(), pair.toByteArray());
                }
            });
            database.finish();
        }
        return file;
    }

    /** Stands for an etcd whose reads see this revision, and whose first member has an older state. */
    static Server behind(ByteString state, long revision) throws IOException {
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
                        // The checksum is spread over the last two pieces.
                        int from = 0;
                        for (int to = (state.size() - 10) % PIECE_BYTES; from < state.size(); to += PIECE_BYTES) {
                            ByteString piece = state.substring(from, Math.min(to, state.size()));
                            client.onNext(
                                    SnapshotResponse.newBuilder().setBlob(piece).build());
                            from = to;
                        }
                        client.onCompleted();
                    }
                })
                .build()
                .start();
    }
}
