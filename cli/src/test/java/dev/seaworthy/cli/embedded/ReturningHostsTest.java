package dev.seaworthy.cli.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.depth.DefaultCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hosts that are down when a recovery or a restore begins, and may return. */
@Tag("e2e")
@Timeout(300)
class ReturningHostsTest {
    @TempDir
    Path home;

    private GroupCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** A host opens a database when it loads the backup, which is after the save and before the restore. */
    @ParameterizedTest
    @CsvSource({"--group 7, 2", "--all-groups, 1"})
    @DefaultCases(1)
    void groupThatRegainsItsQuorumDuringARecoveryKeepsItsWrites(String groups, int code) throws Exception {
        AtomicBoolean armed = new AtomicBoolean();
        cluster = new GroupCluster(
                home,
                3,
                (id, server) -> server.durableStateMachines(group -> directory -> {
                    if (armed.getAndSet(false)) {
                        cluster.restart(3);
                        cluster.execute(7, "add");
                    }
                    return new LevelDbCounter(directory);
                }));
        createWithOneCommand(7, 1L, 3L);
        cluster.stop(3);
        armed.set(true);
        assertFails(code, "recover " + groups, "nothing was changed, because the hosts [3] have returned");
        assertEquals(2, cluster.read(7));
    }

    /** Leaves host 1 stopped with the recovered catalog, and host 2 running without it, together with the lost ones. */
    private void recoverCatalogAndReturnLostHosts() throws IOException {
        start(4);
        cluster.stop(2);
        createWithOneCommand(7, 1L);
        List.of(3L, 4L, 1L).forEach(cluster::stop);
        try (Stream<Path> files = Files.walk(cluster.directory(1))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        home.resolve("unrecovered").resolve(cluster.directory(1).relativize(file)));
            }
        }
        cluster.restart(2);
        run("recover --group 0 --lost 3,4 --data ~/host-1").expect(0);
        List.of(2L, 3L, 4L).forEach(cluster::restart);
    }

    @Test
    void survivorCommitsNothingWithLostHostsThatReturnBeforeTheRecoveredCatalog() throws Exception {
        recoverCatalogAndReturnLostHosts();
        try (GroupClient client =
                new GroupClient(ConnectOptions.of(cluster.clientAddress(2)).withTimeout(Duration.ofSeconds(8)))) {
            assertThrows(
                    CompletionException.class,
                    () -> client.createGroup(8, List.of(2L)).join());
        }
        cluster.stop(3);
        cluster.stop(4);
        cluster.restart(1);
        createWithOneCommand(9, 1L, 2L);
    }

    @Test
    void repeatedRecoveryOfTheCatalogLiftsTheFencesIfTheLostHostsHaveReturned() throws Exception {
        recoverCatalogAndReturnLostHosts();
        CounterLogic.await(() -> run("status --group 0 --json").out().contains("ignores the hosts [3, 4]"));
        // What a kill leaves just before the catalog is replaced.
        assertFails(2, "recover --group 0 --data ~/unrecovered", "have a quorum");
        createWithOneCommand(8, 2L);
    }

    @Test
    void restoreAndRecoveryWorkWhileAnotherHostIsDown() throws Exception {
        start(3);
        createWithOneCommand(7, 1L);
        createWithOneCommand(8, 1L, 3L);
        run("snapshot save ~/backup --group 7").expect(0);
        cluster.stop(3);
        run("snapshot restore ~/backup --replace").expect(0);
        assertEquals(2, cluster.execute(7, "add"));

        cluster.restart(1);
        run("snapshot restore ~/backup --replace").expect(0);
        run("recover --group 8").expect(0);
        assertEquals(List.of(1L, 1L), List.of(cluster.read(7), cluster.read(8)));
    }

    private void start(int hosts) throws IOException {
        cluster = new GroupCluster(home, hosts, (id, server) -> server.stateMachines(group -> new MemoryCounter()));
    }

    private void createWithOneCommand(long groupId, Long... hosts) {
        cluster.client.createGroup(groupId, List.of(hosts)).join();
        assertEquals(1, cluster.execute(groupId, "add"));
    }

    private void assertFails(int code, String command, String text) {
        String err = run(command).expect(code).err();
        assertTrue(err.contains(text), err);
    }

    private Shell.Outcome run(String command) {
        return cluster.run(command, home);
    }
}
