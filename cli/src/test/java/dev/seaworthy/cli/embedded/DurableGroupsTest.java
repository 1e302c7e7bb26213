package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.GroupCluster.assertFails;
import static dev.seaworthy.client.StateMachineException.Kind.UNAVAILABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.NodeHalt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(value = 180, unit = TimeUnit.SECONDS)
class DurableGroupsTest {
    @TempDir
    Path home;

    @Test
    void databaseFollowsItsReplicaFromCreationToDeletion() throws Exception {
        // The new replica needs a checkpoint, and its few files have to wait for the rate limit.
        HostOptions options = GroupCluster.OPTIONS
                .withLimits(GroupCluster.OPTIONS.limits().withTrailingEntries(1))
                .withSnapshotEntries(5)
                .withSnapshotBytesPerSecond(2_000);
        try (GroupCluster cluster = new GroupCluster(
                home, 3, (id, server) -> server.options(options).durableStateMachines(group -> LevelDbCounter::new))) {
            cluster.client.createGroup(7, List.of(1L, 2L)).join();
            for (int i = 0; i < 20; i++) {
                cluster.execute(7, "add");
            }
            cluster.move(7, List.of(3L));
            assertEquals(1, CounterLogic.metric(cluster.server(3).metrics(), "durable_checkpoints_installed"));
            await(() -> folders(cluster, 1).isEmpty() && folders(cluster, 2).isEmpty());

            List<String> kept = folders(cluster, 3);
            assertTrue(kept.size() == 1 && kept.get(0).matches("7-\\d+"), kept::toString);
            cluster.stop(3);
            Files.createDirectories(cluster.directory(3).resolve("state/8-1/current"));
            // LevelDB would refuse to open a database that this process has not closed.
            cluster.restart(3);
            assertEquals(21, cluster.execute(7, "add"));
            assertEquals(kept, folders(cluster, 3));
            await(() -> cluster.client.group(7).status().join().quiet());

            cluster.client.deleteGroup(7).join();
            await(() -> folders(cluster, 3).isEmpty());
        }
    }

    private static List<String> folders(GroupCluster cluster, long nodeId) {
        return List.of(cluster.directory(nodeId).resolve("state").toFile().list());
    }

    @Test
    void groupsThatBlockOrFailLeaveTheOthersRunning() throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<String> halted = new CompletableFuture<>();
        HostListener listener = new HostListener() {
            @Override
            public void onGroupHalted(long groupId, NodeHalt halt) {
                halted.complete(groupId + ": " + halt.evidence());
            }
        };
        LongFunction<DurableStateMachine.Factory> factories = group -> directory -> {
            if (group == 1) {
                released.join();
            } else if (group == 2) {
                throw new IOException("no such table");
            }
            return group == 3 ? new BlockedQueries(directory, released) : new LevelDbCounter(directory);
        };
        try (GroupCluster cluster = new GroupCluster(
                home, 1, (id, server) -> server.durableStateMachines(factories).listener(listener))) {
            try {
                for (long id = 1; id <= 4; id++) {
                    cluster.client.createGroup(id, List.of(1L)).join();
                }
                cluster.execute(3, "add");
                // More than the calls of a RaftServer's connection, then more than the group's share of the client.
                CompletableFuture<byte[]> last = null;
                for (int i = 0; i < 2_000; i++) {
                    last = cluster.client.group(3).query(new byte[20_000]);
                }
                assertFails(UNAVAILABLE, "too many requests are pending", last);
                await(() -> cluster.requests("overloaded") > 0);

                assertEquals(1, cluster.execute(4, "add"));
                assertEquals(1, cluster.read(4));
                assertTrue(halted.get().matches("2: .*no such table"), halted.get());
            } finally {
                released.complete(null);
            }
            assertEquals(1, cluster.execute(1, "add"));
        }
    }

    private static final class BlockedQueries extends LevelDbCounter {
        private final CompletableFuture<Void> released;

        BlockedQueries(Path directory, CompletableFuture<Void> released) throws IOException {
            super(directory);
            this.released = released;
        }

        @Override
        public byte[] query(byte[] query) {
            released.join();
            return new byte[0];
        }
    }
}
