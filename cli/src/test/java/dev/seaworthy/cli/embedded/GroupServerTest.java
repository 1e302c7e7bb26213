package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.GroupCluster.ALL;
import static dev.seaworthy.cli.embedded.GroupCluster.assertFails;
import static dev.seaworthy.client.StateMachineException.Kind.REFUSED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.etcd.groups.GroupQueryRequest;
import dev.seaworthy.etcd.groups.GroupQueryResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.RaftHostBuilder;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.files.Directories;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(value = 180, unit = TimeUnit.SECONDS)
class GroupServerTest {
    @TempDir
    Path home;

    private GroupCluster counters(int size) throws IOException {
        return new GroupCluster(home, size, (id, server) -> server.stateMachines(group -> new MemoryCounter()));
    }

    @Test
    void stateMachineThatWasUsedBeforeHaltsItsReplica() throws Exception {
        MemoryCounter kept = new MemoryCounter();
        try (var cluster = EmbeddedGroupCluster.start(home, 1, (id, host) -> host.stateMachines(group -> kept));
                var client = new GroupClient(cluster.connectOptions())) {
            client.createGroup(1, List.of(1L)).join();
            client.group(1).execute(bytes("add")).join();

            GroupServer restarted = cluster.restart(1);

            CounterLogic.await(() -> restarted.status().join().halted() == 1);
            assertEquals(1, CounterLogic.number(kept.query(bytes(""))));
        }
    }

    @Test
    void groupsHaveTheirOwnStateTimersAndVersionsAndGoQuiet() throws Exception {
        try (GroupCluster cluster = counters(3)) {
            cluster.client.createGroup(1, ALL).join();
            cluster.client.createGroup(2, List.of(2L, 3L)).join();
            assertEquals(
                    2,
                    CounterLogic.number(
                            cluster.client.group(2).execute(bytes("version"), 2).join()));
            assertFails(
                    REFUSED, "upgrade all its hosts", cluster.client.group(2).execute(bytes("add"), 3));

            assertEquals(1, cluster.execute(1, "add"));
            cluster.execute(2, "soon");
            await(() -> cluster.read(2) == 1000);
            assertEquals(1, cluster.read(1));

            await(() -> cluster.server(2).status().join().quiet() == 2);
            await(() -> cluster.client.group(1).status().join().quiet());
            assertEquals(2, cluster.execute(1, "add"));
            assertEquals(
                    List.of(
                            new GroupClient.GroupInfo(1, ALL, false, List.of()),
                            new GroupClient.GroupInfo(2, List.of(2L, 3L), false, List.of())),
                    cluster.client.groups(0, 10).join());
        }
    }

    @Test
    void clientCachesEachLeaderAndExecutesExactlyOnceAcrossFailovers() throws Exception {
        try (GroupCluster cluster = counters(3)) {
            for (long id : ALL) {
                cluster.client.createGroup(id, ALL).join();
            }
            for (long id : ALL) {
                await(() -> cluster.client
                        .group(id)
                        .transferLeadership(id)
                        .thenApply(done -> cluster.server(id).leaderId(id) == id)
                        .join());
                cluster.execute(id, "add");
            }
            long terms = terms(cluster);
            long redirects = cluster.requests("not_leader");
            ALL.forEach(id -> cluster.execute(id, "add"));
            assertTrue(cluster.requests("not_leader") == redirects || terms(cluster) != terms);

            List<CompletableFuture<byte[]>> pending = new ArrayList<>();
            for (long host : ALL) {
                for (int i = 0; i < 300; i++) {
                    pending.add(cluster.client.group(1 + i % 3).execute(bytes("add")));
                }
                cluster.restart(host);
            }
            pending.forEach(CompletableFuture::join);
            ALL.forEach(id -> assertEquals(302, cluster.read(id)));
        }
    }

    private static long terms(GroupCluster cluster) {
        return ALL.stream()
                .mapToLong(id -> cluster.server(id).status(id).join().replica().term())
                .sum();
    }

    @Test
    void missingDeletedAndSurplusGroupsAreRefusedWithTheRemedy() throws Exception {
        try (GroupCluster cluster = new GroupCluster(
                home,
                1,
                (id, server) -> server.stateMachines(group -> new MemoryCounter())
                        .options(GroupCluster.OPTIONS.withGroupsPerHostMax(1)))) {
            GroupClient client = cluster.client;
            List<Long> host = List.of(1L);
            assertFails(REFUSED, "group 7 does not exist", client.group(7).execute(bytes("add")));
            assertFails(REFUSED, "group 7 does not exist", client.group(7).query(new byte[0]));
            assertFails(REFUSED, "not a host of this cluster", client.createGroup(7, List.of(9L)));
            assertFails(REFUSED, "different hosts", client.createGroup(7, List.of()));

            client.createGroup(7, host).join();
            assertEquals(1, cluster.execute(7, "add"));
            assertFails(REFUSED, "exists already", client.createGroup(7, host));
            assertFails(REFUSED, "raise groupsPerHostMax", client.createGroup(8, host));

            client.deleteGroup(7).join();
            assertFails(REFUSED, "was deleted", client.group(7).execute(bytes("add")));
            assertFails(REFUSED, "was deleted", client.createGroup(7, host));
            client.close();
            assertFails(REFUSED, "closed", client.group(9).execute(bytes("add")));
        }
    }

    @Test
    void hostThatCannotReadTheCatalogDoesNotDenyAGroup() throws Exception {
        try (GroupCluster cluster = counters(3)) {
            cluster.stop(3);
            cluster.client.createGroup(1, ALL).join();
            cluster.stop(1);
            cluster.stop(2);
            cluster.restart(3);

            try (GroupClient client = new GroupClient(ConnectOptions.of(cluster.clientAddress(3)))) {
                CompletableFuture<byte[]> answer = client.group(1).execute(bytes("add"), Duration.ofMinutes(2));
                await(() -> answer.isDone() || cluster.requests("unavailable") > 0);
                cluster.restart(1);
                await(() -> answer.isDone()
                        || cluster.client
                                .group(1)
                                .transferLeadership(3)
                                .thenApply(done -> false)
                                .join());
                assertEquals(1, CounterLogic.number(answer.join()));
            }
        }
    }

    @Test
    void hostWithoutItsDiskReturnsOnlyAfterAnOperatorHasReplacedIt() throws Exception {
        try (GroupCluster cluster = counters(3)) {
            cluster.client.createGroup(1, ALL).join();
            cluster.execute(1, "add");
            cluster.stop(3);
            Directories.delete(cluster.directory(3));

            String refusal = assertThrows(IllegalStateException.class, cluster.builder(3)::start)
                    .getMessage();
            assertTrue(refusal.contains("call removeHost first"), refusal);
            CompletableFuture<GroupServer> joining =
                    cluster.start(cluster.builder(3).join());
            assertFails(REFUSED, "is a host already", cluster.client.addHost(3, cluster.peerAddress(3)));

            await(() -> cluster.client
                    .removeHost(3)
                    .handle((done, stillReachable) -> stillReachable == null)
                    .join());
            cluster.client.addHost(3, cluster.peerAddress(3)).join();
            cluster.client.promoteHost(3).join();
            joining.join();
            cluster.move(1, ALL);
            cluster.stop(1);
            assertEquals(2, cluster.execute(1, "add"));
        }
    }

    @Test
    void unreadResponsesOfOneGroupTakeOnlyItsShareOfTheMemory() throws Exception {
        try (GroupCluster cluster =
                new GroupCluster(home, 1, (id, server) -> server.stateMachines(group -> new LargeAnswers()))) {
            for (long id = 1; id <= 2; id++) {
                cluster.client.createGroup(id, List.of(1L)).join();
                cluster.client.group(id).query(new byte[0]).join();
            }
            long before = cluster.requests("done");
            ManagedChannel reader = GrpcEndpoints.connect(cluster.server(1).clientAddress(), Optional.empty());
            for (int i = 0; i < 20; i++) {
                ClientCall<GroupQueryRequest, GroupQueryResponse> call =
                        reader.newCall(GroupsGrpc.getQueryMethod(), CallOptions.DEFAULT);
                call.start(new ClientCall.Listener<>() {}, new Metadata());
                call.sendMessage(GroupQueryRequest.newBuilder().setGroup(1).build());
                call.halfClose();
            }
            await(() -> cluster.requests("done") - before + cluster.requests("overloaded") >= 20);

            assertTrue(cluster.requests("overloaded") > 0);
            assertEquals(
                    LargeAnswers.BYTES,
                    cluster.client.group(2).query(new byte[0]).join().length);
            reader.shutdownNow();
            assertEquals(
                    LargeAnswers.BYTES,
                    cluster.client.group(1).query(new byte[0]).join().length);
        }
    }

    @Test
    void clientClosesTheSessionOfAnEvictedGroupAndOpensAnother() throws Exception {
        try (GroupCluster cluster = counters(1)) {
            cluster.client.createGroup(1, List.of(1L)).join();
            cluster.execute(1, "add");
            long served = cluster.requests("done");

            // The client keeps 16,384 idle groups, and admits as many requests at most.
            for (long first = 2; first < 17_000; first += 1_000) {
                LongStream.range(first, first + 1_000)
                        .mapToObj(id -> cluster.client.group(id).query(new byte[0]))
                        .toList()
                        .forEach(query -> assertFails(REFUSED, "does not exist", query));
            }

            await(() -> cluster.requests("done") > served);
            assertEquals(2, cluster.execute(1, "add"));
            assertTrue(cluster.requests("done") >= served + 3, "a close, an open and a command");
        }
    }

    @Test
    void hostWhoseDiskFailsHaltsAndClosesWhileTheOthersServe() throws Exception {
        HostOptions options = GroupCluster.OPTIONS.withSnapshotEntries(5);
        try (GroupCluster cluster = new GroupCluster(
                home, 3, (id, server) -> server.options(options).stateMachines(group -> new MemoryCounter()))) {
            cluster.client.createGroup(1, ALL).join();
            Path snapshots = cluster.directory(3).resolve("snapshots");
            Files.move(snapshots, home.resolve("unmounted"));

            for (int count = 1; count <= 30; count++) {
                assertEquals(count, cluster.execute(1, "add"));
            }
            assertEquals(HaltCode.STORAGE_FAILED, cluster.server(3).awaitHalt().code());
            assertEquals(31, cluster.execute(1, "add"));

            // The same ports and directory are free again, without a call of close.
            Files.move(home.resolve("unmounted"), snapshots);
            cluster.start(cluster.builder(3)).join();
            cluster.stop(1);
            assertEquals(32, cluster.execute(1, "add"));
        }
    }

    @Test
    void directoriesOfRaftHostAndGroupServerAreNotInterchangeable() throws Exception {
        try (GroupCluster cluster = counters(1)) {
            cluster.stop(1);
            StoreIdentity identity = HostDirectory.identityOf(cluster.directory(1));
            RaftHostBuilder host = RaftHost.builder()
                    .directory(cluster.directory(1))
                    .identity(identity.clusterId(), identity.member())
                    .stateMachines(group -> new LargeAnswers());
            assertTrue(
                    assertThrows(StoreException.class, host::start).getMessage().contains("belongs to a GroupServer"));

            Path other = home.resolve("plain");
            RaftHost.format(
                    other, identity.clusterId(), identity.member(), Configuration.ofVoters(List.of(identity.member())));
            host.directory(other).start().close();
            assertTrue(assertThrows(StoreException.class, cluster.builder(1).directory(other)::start)
                    .getMessage()
                    .contains("belongs to a RaftHost"));
        }
    }

    @Test
    void metricsPageListsExactlyTheMetricsOfAHost() throws Exception {
        try (GroupCluster cluster = new GroupCluster(
                home,
                1,
                (id, server) ->
                        server.stateMachines(group -> new MemoryCounter()).metricsAddress("127.0.0.1:0"))) {
            cluster.client.createGroup(1, List.of(1L)).join();
            cluster.execute(1, "add");

            String metrics = get(cluster.server(1).metricsAddress().orElseThrow(), "/metrics");
            String page = Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/metrics.md"));
            List<String> documented = found("(?m)`(seaworthy_host_\\w+)(?=[^|\\n]* \\|$)", page);
            assertEquals(documented, found("# TYPE (seaworthy_host_\\w+)", metrics));
            assertTrue(metrics.contains("seaworthy_host_groups_led 1.0\n"), metrics);
            assertTrue(metrics.contains("grpc_server_handled_total{"), metrics);
            assertFalse(metrics.contains("etcd_"), metrics);
            assertEquals("ok\n", get(cluster.server(1).clientAddress(), "/readyz"));
        }
    }

    private static String get(HostPort address, String path) throws IOException {
        try (InputStream in = URI.create("http://" + address + path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .sorted()
                .toList();
    }

    /** Has no state, and answers every query with more than a connection buffers. */
    private static final class LargeAnswers implements StateMachine {
        static final int BYTES = 4 << 20;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            return new byte[BYTES];
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }
}
