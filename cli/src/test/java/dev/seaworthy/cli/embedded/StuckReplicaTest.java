package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static dev.seaworthy.cli.embedded.CounterLogic.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.SeaworthyClient;
import dev.seaworthy.client.store.KeyRange;
import dev.seaworthy.client.store.WatchEvent;
import dev.seaworthy.client.store.WatchOptions;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.EmbeddedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real servers that cannot follow their leader: after a rollback of their disk, or with a blocked state machine. */
@Tag("e2e")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StuckReplicaTest {
    @TempDir
    Path home;

    @Test
    void memberWithADatabaseRecoversFromAnOlderCopy() throws Exception {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.start(home, 3, (id, server) -> server.durableStateMachine(LevelDbCounter::new))) {
            propose(cluster.server(1), "add");
            cluster.stop(3);
            copy(cluster.directory(3));
            cluster.restart(3);
            cluster.stop(2);
            assertEquals(2, propose(cluster.server(3), "add"));
            assertEquals(2, read(cluster.restart(2)));
            makeMember1Lead(cluster);
            assertEquals(3, propose(cluster.server(3), "add"));
            cluster.stop(3);
            restore(cluster.directory(3));

            assertEquals(3, read(cluster.restart(3)));
            assertEquals(1, metric(cluster.server(3), "raft_incarnation"));
            await(() -> metric(cluster.server(3), "raft_recovering") == 0);
            cluster.stop(1);
            assertEquals(4, propose(cluster.server(3), "add"));
        }
    }

    @Test
    void hostRecoversFromACopyThatLacksAGroupAndTwoStarts() throws Exception {
        try (GroupCluster cluster =
                new GroupCluster(home, 3, (id, server) -> server.stateMachines(group -> new MemoryCounter()))) {
            cluster.client.createGroup(7, List.of(1L, 2L, 3L)).join();
            cluster.stop(3);
            copy(cluster.directory(3));
            cluster.restart(3);
            cluster.stop(3);
            cluster.restart(3);
            createThroughHost3(cluster, 8);
            List.of(7L, 8L).forEach(group -> cluster.execute(group, "add"));
            await(() -> metric(cluster.server(3).metrics(), "host_groups_quiet") == 2);
            cluster.stop(3);
            restore(cluster.directory(3));
            cluster.restart(3);

            createThroughHost3(cluster, 9);
            await(() -> LongStream.of(1, 2, 3)
                    .allMatch(id -> metric(cluster.server(id).metrics(), "host_groups_quiet") == 3));
            cluster.stop(1);
            assertEquals(
                    List.of(2L, 2L, 1L),
                    Stream.of(7, 8, 9)
                            .map(group -> cluster.execute(group, "add"))
                            .toList());
        }
    }

    @Test
    void watchMovesAwayFromAMemberWhoseStateMachineBlocks() throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<List<WatchEvent>> seen = new CompletableFuture<>();
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                        home,
                        3,
                        (id, server) -> server.keyValueStore(ApiOptions.DEFAULT)
                                .stateMachine(new FaultyCounter((counter, context) -> {
                                    if (id == 3) {
                                        released.join();
                                    }
                                })));
                SeaworthyClient watcher =
                        new SeaworthyClient(ConnectOptions.of(address(cluster, 3), address(cluster, 1)))) {
            try {
                cluster.stop(1);
                watcher.watch(WatchOptions.of(KeyRange.key("k")), seen::complete)
                        .started()
                        .join();
                cluster.restart(1);
                makeMember1Lead(cluster);
                propose(cluster.server(1), "add");
                Shell.run("put", "k", "v", "--endpoints", address(cluster, 1)).expect(0);

                assertEquals(1, seen.get().size());
            } finally {
                released.complete(null);
            }
        }
    }

    private static void makeMember1Lead(EmbeddedCluster cluster) {
        read(cluster.server(1));
        cluster.server(cluster.server(1).leaderId()).transferLeadership(1).join();
    }

    private static String address(EmbeddedCluster cluster, long id) {
        return cluster.server(id).clientAddress().orElseThrow().toString();
    }

    private static void createThroughHost3(GroupCluster cluster, long group) {
        try (GroupClient client = new GroupClient(ConnectOptions.of(cluster.clientAddress(3)))) {
            client.createGroup(group, List.of(1L, 2L, 3L)).join();
        }
    }

    private void copy(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve("copy").resolve(directory.relativize(file)));
            }
        }
    }

    private void restore(Path directory) throws IOException {
        Files.move(directory, home.resolve("newer"));
        Files.move(home.resolve("copy"), directory);
    }
}
