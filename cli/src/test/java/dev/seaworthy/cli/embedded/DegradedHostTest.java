package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.machine.CommandContext;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DegradedHostTest {
    @TempDir
    Path home;

    private GroupCluster cluster(int hosts) throws IOException {
        return new GroupCluster(home, hosts, (id, server) -> server.durableStateMachines(group -> LevelDbCounter::new));
    }

    @Test
    void databaseWhoseCreationTheLogHasLostIsSetAside() throws Exception {
        try (GroupCluster cluster = cluster(3)) {
            cluster.client.createGroup(7, List.of(3L)).join();
            cluster.execute(7, "add");
            cluster.stop(3);
            Path log = cluster.directory(3)
                    .resolve("log/db-000000")
                    .toFile()
                    .listFiles((folder, name) -> name.endsWith(".log"))[0]
                    .toPath();
            byte[] content = Files.readAllBytes(log);
            content[20] ^= 1;
            Files.write(log, content);
            cluster.restart(3);
            cluster.restart(3);
            LevelDbCounter kept = new LevelDbCounter(cluster.directory(3).resolve("state/7-1.set-aside/current"));
            kept.close();
            assertEquals(1, kept.value);
        }
    }

    @Test
    void stoppedHostThatAGroupNeedsIsRemovedOnlyByForce() throws Exception {
        try (GroupCluster cluster = cluster(3)) {
            cluster.client.createGroup(6, GroupCluster.ALL).join();
            cluster.client.createGroup(7, List.of(2L, 3L)).join();
            cluster.stop(3);
            await(() -> Stream.of(1, 2)
                    .noneMatch(
                            id -> cluster.server(id).status().join().reachable().contains(3L)));
            GroupCluster.assertFails(
                    StateMachineException.Kind.REFUSED, "majority for good (1): [7]", cluster.client.removeHost(3));
            Shell.run("member", "remove", "3", "--group", "0", "--force", "--endpoints", cluster.endpoints())
                    .expect(0);
        }
    }

    @Test
    void hostWhoseReplicasHaveHaltedIsLiveButNotReady() throws Exception {
        try (GroupCluster cluster = cluster(1)) {
            cluster.client.createGroup(7, List.of(1L)).join();
            await(() -> probe(cluster, "/readyz") == 200);
            var _ = cluster.client.group(7).execute(bytes("bad"));
            await(() -> cluster.server(1).status().join().halted() == 1);
            assertEquals(503, probe(cluster, "/readyz"));
            assertEquals(503, probe(cluster, "/health"));
            assertEquals(200, probe(cluster, "/livez"));
        }
    }

    private static int probe(GroupCluster cluster, String path) {
        URI page = URI.create("http://" + cluster.clientAddress(1) + path);
        return assertDoesNotThrow(
                () -> ((HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY)).getResponseCode());
    }

    @Test
    void eventsOfAllGroupsShareOneBudget() throws Exception {
        try (GroupCluster cluster = new GroupCluster(
                home,
                1,
                (id, server) -> server.options(GroupCluster.OPTIONS.withMemoryBytesMax(48 << 20))
                        .stateMachines(group -> new LargeEvents()))) {
            for (long group = 1; group <= 8; group++) {
                cluster.client.createGroup(group, List.of(1L)).join();
                cluster.client.group(group).execute(new byte[0]).join();
            }
            // Each has published 4 MiB, and the host may keep 16.
            CounterLogic.await(() -> LongStream.rangeClosed(1, 8)
                            .filter(it -> retainsFirstEvent(cluster, it))
                            .count()
                    <= 4);
        }
    }

    private static boolean retainsFirstEvent(GroupCluster cluster, long groupId) {
        try (Subscription subscription = cluster.client.group(groupId).subscribe("other", 1, event -> {})) {
            subscription.started().join();
            return true;
        } catch (CompletionException e) {
            assertTrue(((StateMachineException) e.getCause()).hasMissedEvents(), e::toString);
            return false;
        }
    }

    private static final class LargeEvents extends RemindersTest.Reminders {
        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            context.publish("large", new byte[4 << 20]);
            return command;
        }
    }
}
