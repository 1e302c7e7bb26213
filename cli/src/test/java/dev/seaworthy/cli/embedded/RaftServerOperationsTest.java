package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.CounterLogic.number;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static dev.seaworthy.cli.embedded.CounterLogic.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.machine.ClusterListener;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaders, learners, reads and backups, through the Java API alone. */
@Tag("e2e")
@Timeout(300)
class RaftServerOperationsTest {
    @TempDir
    Path home;

    private static RaftServerBuilder counter(RaftServerBuilder server) {
        return server.stateMachine(new MemoryCounter()).requestTimeout(Duration.ofMinutes(1));
    }

    private static boolean succeeds(CompletableFuture<?> request) {
        return request.handle((value, failure) -> failure == null).join();
    }

    @Test
    void preferredMemberGetsTheLeadershipBackAfterATransfer() throws Exception {
        try (var cluster = EmbeddedCluster.start(
                home,
                3,
                (id, server) ->
                        counter(server).electionPriority(id == 1 ? 0 : 1).leaseClock(new ClockBound(1_000)))) {
            List<Long> leaders = new CopyOnWriteArrayList<>();
            cluster.server(2).addClusterListener(new ClusterListener() {
                @Override
                public void onLeaderChanged(long leaderId, long term) {
                    leaders.add(leaderId);
                }
            });
            propose(cluster.server(3), "add");
            await(() -> succeeds(cluster.server(1).transferLeadership(2)));
            await(() -> leaders.contains(2L) && leaders.lastIndexOf(1L) > leaders.lastIndexOf(2L));
            assertEquals(1, read(cluster.server(1)));
        }
    }

    @Test
    void learnerReadsFromAnIndexAndVotesOnlyAfterItsPromotion() throws Exception {
        try (var cluster = EmbeddedCluster.start(home, 1, (id, server) -> counter(server))) {
            RaftServer voter = cluster.server(1);
            BlockingQueue<String> members = new LinkedBlockingQueue<>();
            voter.addClusterListener(new ClusterListener() {
                @Override
                public void onMembersChanged(List<Long> voters, List<Long> learners) {
                    members.add(voters + " " + learners);
                }
            });
            assertEquals("[1] []", members.take());
            RaftServer learner = cluster.addLearner();
            assertEquals("[1] [2]", members.take());

            long index = propose(learner, "index");
            CompletableFuture<byte[]> later = learner.queryAt(bytes(""), index + 20);
            for (int i = 0; i < 20; i++) {
                propose(voter, "add");
            }
            // A few of the entries may be the servers' own.
            assertTrue(number(later.join()) > 10);
            GroupCluster.assertFails(StateMachineException.Kind.REFUSED, "not leader", learner.transferLeadership(1));
            assertFalse(voter.members().join().get(1).voter());

            await(() -> succeeds(voter.promoteMember(2)));
            await(() -> members.contains("[1, 2] []"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void backupStartsANewClusterWithOrWithoutAQuorum(boolean degradedAndOnDisk) throws Exception {
        BiConsumer<Long, RaftServerBuilder> configure = degradedAndOnDisk
                ? (id, server) ->
                        server.durableStateMachine(LevelDbCounter::new).requestTimeout(Duration.ofMinutes(1))
                : (id, server) -> counter(server);
        Path file = home.resolve("backup");
        try (var cluster = EmbeddedCluster.start(home.resolve("old"), 2, configure)) {
            RaftServer server = cluster.server(1);
            propose(server, "add");
            assertEquals(1, read(server));
            if (degradedAndOnDisk) {
                cluster.stop(2);
                assertThrows(IOException.class, () -> server.saveBackup(file));
                server.saveBackupAllowingStale(file);
            } else {
                server.saveBackup(file);
            }
            assertThrows(FileAlreadyExistsException.class, () -> server.saveBackup(file));
            assertThrows(StoreException.class, () -> RaftServer.restoreBackup(file, cluster.directory(1)));
        }
        byte[] damaged = Files.readAllBytes(file);
        damaged[100] ^= 1;
        Path invalid = Files.write(home.resolve("damaged"), damaged);
        assertThrows(IOException.class, () -> RaftServer.restoreBackup(invalid, home.resolve("unused")));
        assertEquals(Set.of("old", "backup", "damaged"), Set.of(home.toFile().list()));

        for (int id = 1; id <= 3; id++) {
            RaftServer.restoreBackup(file, home.resolve("node-" + id).resolve("data"));
        }
        try (var cluster = EmbeddedCluster.start(home, 3, configure)) {
            assertEquals(2, propose(cluster.server(3), "add"));
        }
    }
}
