package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static dev.seaworthy.cli.embedded.CounterLogic.number;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static dev.seaworthy.cli.embedded.CounterLogic.read;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.storage.DirectoryInUseException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DirectoryLock;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DurableServerTest {
    @TempDir
    Path home;

    private EmbeddedCluster cluster() throws IOException {
        return EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.durableStateMachine(LevelDbCounter::new)
                        .snapshotEntries(50)
                        .requestTimeout(Duration.ofMinutes(1)));
    }

    private RaftServerBuilder alone(DurableStateMachine.Factory factory) {
        return RaftServer.builder()
                .directory(home)
                .nodeId(1)
                .members("1=127.0.0.1:0")
                .durableStateMachine(factory);
    }

    private static List<CompletableFuture<byte[]>> add(RaftServer server, int count) {
        return IntStream.range(0, count)
                .parallel()
                .mapToObj(i -> server.execute(bytes("add")))
                .toList();
    }

    @Test
    void commandsAreExecutedExactlyOnceWhenTheLeaderFailsAfterCommittingThem() throws Exception {
        AtomicLong failing = new AtomicLong();
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.requestTimeout(Duration.ofMinutes(1))
                        .durableStateMachine(directory -> new LevelDbCounter(directory) {
                            @Override
                            public void commit(int slot, byte[] record) throws IOException {
                                super.commit(slot, record);
                                if (value > 200 && failing.compareAndSet(id, 0)) {
                                    throw new IOException("the disk has failed");
                                }
                            }
                        }))) {
            await(() -> {
                failing.set(cluster.server(1).leaderId());
                return failing.get() != 0;
            });
            long leader = failing.get();

            List<Long> results = add(cluster.server(leader % 3 + 1), 600).stream()
                    .map(it -> number(it.join()))
                    .sorted()
                    .toList();

            assertEquals(LongStream.rangeClosed(1, 600).boxed().toList(), results);
            assertTrue(cluster.server(leader).awaitHalt().evidence().contains("the disk has failed"));
            assertEquals(600, read(cluster.restart(leader)));
        }
    }

    @Test
    void memberThatHasLostItsDiskIsRefusedAndItsReplacementGetsACheckpoint() throws Exception {
        try (EmbeddedCluster cluster = cluster()) {
            RaftServer first = cluster.server(1);
            add(first, 300).forEach(CompletableFuture::join);
            propose(first, "tomorrow");
            cluster.servers().forEach(server -> server.takeSnapshot().join());
            cluster.stop(3);
            Directories.delete(cluster.directory(3));

            String refusal = assertThrows(IllegalStateException.class, () -> cluster.restart(3))
                    .getMessage();
            assertTrue(refusal.contains("removeMember"), refusal);
            first.removeMember(3).join();
            RaftServer added = cluster.addMember();

            assertEquals(301, propose(added, "add"));
            assertEquals(301, read(added));
            assertEquals(1, metric(added, "durable_checkpoints_installed"));
            assertEquals(1, metric(added, "application_timers"));
            await(() -> first.members().join().stream().allMatch(RaftServer.MemberInfo::voter));
            assertEquals(
                    List.of(1L, 2L, 4L),
                    first.members().join().stream()
                            .map(RaftServer.MemberInfo::nodeId)
                            .toList());
            assertEquals(301, read(cluster.restart(4)));
        }
    }

    @Test
    void slowQueriesRunOnceWithinTheUsersTimeoutAndDelayNoOther() throws Exception {
        int slow = 2 * Math.min(16, Math.max(4, Runtime.getRuntime().availableProcessors()));
        Semaphore begun = new Semaphore(0);
        CompletableFuture<byte[]> report = new CompletableFuture<>();
        DurableStateMachine.Factory reports = directory -> new LevelDbCounter(directory) {
            @Override
            public byte[] query(byte[] query) {
                if (query.length == 0) {
                    return super.query(query);
                }
                begun.release();
                return report.join();
            }
        };
        try (RaftServer server =
                alone(reports).requestTimeout(Duration.ofMinutes(1)).start()) {
            propose(server, "add");
            List<CompletableFuture<byte[]>> answers = IntStream.range(0, slow)
                    .mapToObj(i -> i == 0 ? server.queryAt(bytes("report"), 1) : server.query(bytes("report")))
                    .toList();
            begun.acquire(slow);
            assertEquals(1, read(server));

            // Longer than the member's timeout of 5 s, and than the 10 s that a client gives other calls.
            report.completeOnTimeout(bytes("done"), 11, TimeUnit.SECONDS);

            answers.forEach(answer -> assertArrayEquals(bytes("done"), answer.join()));
            assertEquals(0, begun.availablePermits(), "repetitions");
        }
    }

    @Test
    void memberThatHasMissedASyncCatchesUpFromTheLog() throws Exception {
        int missed = Limits.DEFAULT.trailingEntries() + 500;
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                home,
                3,
                (id, server) ->
                        server.durableStateMachine(LevelDbCounter::new).requestTimeout(Duration.ofMinutes(1)))) {
            propose(cluster.server(3), "add");
            cluster.stop(3);
            add(cluster.server(1), missed).forEach(CompletableFuture::join);
            assertEquals(1 + missed, read(cluster.server(2)));
            cluster.server(1).takeSnapshot().join();
            cluster.server(2).takeSnapshot().join();

            RaftServer restarted = cluster.restart(3);

            assertEquals(1 + missed, read(restarted));
            assertEquals(0, metric(restarted, "durable_checkpoints_installed"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checkpointThatWouldFillTheDiskIsNotBegun(boolean linksFiles) throws Exception {
        AtomicLong begun = new AtomicLong();
        DurableStateMachine.Factory factory = directory -> {
            try (RandomAccessFile sparse =
                    new RandomAccessFile(directory.resolve("sparse").toFile(), "rw")) {
                sparse.setLength(Files.getFileStore(directory).getTotalSpace());
            }
            return new LevelDbCounter(directory) {
                @Override
                public boolean checkpointsLinkFiles() {
                    return linksFiles;
                }

                @Override
                public CheckpointWriter checkpoint(Path target) {
                    begun.incrementAndGet();
                    return super.checkpoint(target);
                }
            };
        };
        try (RaftServer server = alone(factory).clientAddress("127.0.0.1:0").start()) {
            propose(server, "add");
            ManagedChannel channel =
                    GrpcEndpoints.connect(server.clientAddress().orElseThrow(), Optional.empty());
            boolean saved = CompletableFuture.runAsync(() -> backUp(channel))
                    .handle((none, failure) -> failure == null)
                    .join();
            channel.shutdownNow();

            assertEquals(linksFiles, saved);
            assertEquals(linksFiles ? 1 : 0, begun.get());
            assertEquals(2, propose(server, "add"));
        }
    }

    private static void backUp(ManagedChannel channel) {
        MaintenanceGrpc.newBlockingStub(channel)
                .snapshot(SnapshotRequest.getDefaultInstance())
                .forEachRemaining(blob -> {});
    }

    @Test
    void restartAppliesNoCommandAgainAndAFailedQueryHaltsNothing() throws Exception {
        try (RaftServer server = alone(LevelDbCounter::new).start()) {
            add(server, 100).forEach(CompletableFuture::join);
            propose(server, "soon");
            await(() -> read(server) == 1100);
        }
        try (RaftServer server = alone(LevelDbCounter::new).start()) {
            Throwable failure = assertThrows(CompletionException.class, server.query(bytes("bad"))::join)
                    .getCause();
            assertEquals(StateMachineException.Kind.REFUSED, ((StateMachineException) failure).kind());
            assertEquals(1100, number(server.queryNearest(new byte[0]).join()));
            assertEquals(1, metric(server, "durable_failures"));
            // The end of the first session may be new.
            assertTrue(metric(server, "durable_commands") <= 1);
        }
    }

    @Test
    void databaseIsOpenOnlyWhileTheDirectoryIsLocked() throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        DurableStateMachine.Factory recording = directory -> {
            calls.add("open " + isLocked());
            return new LevelDbCounter(directory) {
                @Override
                public void close() throws IOException {
                    super.close();
                    calls.add("close " + isLocked());
                }
            };
        };
        assertThrows(IllegalArgumentException.class, alone(directory -> null)::start);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThrows(IOException.class, alone(recording).clientAddress("127.0.0.1:" + taken.getLocalPort())::start);
        }
        CompletableFuture<NodeHalt> halted = new CompletableFuture<>();
        try (RaftServer server = alone(recording).haltListener(halted::complete).start()) {
            assertThrows(DirectoryInUseException.class, alone(recording)::start);
            Throwable failure = assertThrows(CompletionException.class, () -> propose(server, "bad"))
                    .getCause();
            assertEquals(StateMachineException.Kind.UNKNOWN, ((StateMachineException) failure).kind());
            assertTrue(halted.get().evidence().contains("no command bad"));
            assertTrue(
                    failure.getMessage().contains("has halted: " + halted.get().evidence()), failure::getMessage);

            assertEquals(List.of("open true", "close true", "open true", "close true"), calls);
            assertFalse(isLocked());
        }
    }

    @Test
    void checkpointThatBeginsWhileTheServerStopsIsReleasedBeforeTheDatabaseCloses() throws Exception {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        Semaphore stopped = new Semaphore(0);
        RaftServer server = alone(directory -> new LevelDbCounter(directory) {
                    @Override
                    public CheckpointWriter checkpoint(Path target) {
                        calls.add("begin");
                        stopped.acquireUninterruptibly();
                        return () -> calls.add("write");
                    }

                    @Override
                    public void close() throws IOException {
                        super.close();
                        calls.add("close");
                    }
                })
                .clientAddress("127.0.0.1:0")
                .start();
        propose(server, "add");
        ManagedChannel channel = GrpcEndpoints.connect(server.clientAddress().orElseThrow(), Optional.empty());
        CompletableFuture<Void> backup =
                CompletableFuture.runAsync(() -> backUp(channel)).whenComplete((none, failure) -> stopped.release());
        assertEquals("begin", calls.take());

        server.close();
        channel.shutdownNow();

        assertThrows(CompletionException.class, backup::join);
        assertEquals(List.of("write", "close"), List.copyOf(calls));
        assertFalse(Files.exists(home.resolve("state/checkpoints")));
    }

    private boolean isLocked() {
        try {
            DirectoryLock.acquire(home).close();
            return false;
        } catch (DirectoryInUseException e) {
            return true;
        }
    }
}
