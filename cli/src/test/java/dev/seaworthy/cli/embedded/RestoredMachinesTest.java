package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static dev.seaworthy.cli.embedded.CounterLogic.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real servers that run on copies of their data directories, and the remedies that {@code status} names. */
@Tag("e2e")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RestoredMachinesTest {
    @TempDir
    Path home;

    @Test
    void splitBrainSurvivesARestartAndBothSidesCanBeSaved() throws Exception {
        try (EmbeddedCluster cluster = startMembers()) {
            propose(cluster.server(1), "add");
            for (long id = 1; id <= 3; id++) {
                cluster.stop(id);
            }
            copy(cluster.directory(2), home.resolve("image"));
            // Members 1 and 2 commit two more commands. Then member 2 forgets them, and goes on with member 3.
            cluster.restart(1);
            cluster.restart(2);
            propose(cluster.server(1), "add");
            assertEquals(3, propose(cluster.server(1), "add"));
            cluster.server(1).takeSnapshot().join();
            cluster.stop(1);
            cluster.stop(2);
            restore(home.resolve("image"), cluster.directory(2));
            for (int round = 0; round < 5; round++) {
                cluster.stop(2);
                cluster.stop(3);
                cluster.restart(2);
                read(cluster.restart(3));
            }
            for (int i = 0; i < 5; i++) {
                propose(cluster.server(3), "add");
            }

            assertEquals(HaltCode.SPLIT_BRAIN, cluster.restart(1).awaitHalt().code());
            String others = address(cluster.server(2)) + "," + address(cluster.server(3));
            await(() -> Shell.run("status", "--endpoints", others)
                    .out()
                    .contains("member 1 has halted, because the members do not share one history: a restart does not"));
            Shell.run("status", "--endpoints", others).expect(1);
            cluster.stop(1);
            NodeHalt again = cluster.restart(1).awaitHalt();
            assertEquals(HaltCode.SPLIT_BRAIN, again.code());
            assertTrue(again.evidence().contains("has halted before"), again.evidence());
            cluster.stop(1);

            String data = cluster.directory(1).toString();
            assertTrue(Shell.run("storage", "inspect", data).out().contains("halted by a split brain"));
            String machine = MemoryCounter.class.getName();
            Shell.run("snapshot", "save", home + "/a", "--allow-stale", "--data", data, "--state-machine", machine)
                    .expect(0);
            Shell.run("snapshot", "save", home + "/b", "--allow-stale", "--endpoints", others)
                    .expect(0);
            Shell.run(
                            "recover",
                            "--force-new-cluster",
                            "--data",
                            data,
                            "--state-machine",
                            machine,
                            "--confirm",
                            Consent.WORDS)
                    .expect(0);
            assertFalse(Shell.run("storage", "inspect", data).expect(0).out().contains("split brain"));
            cluster.server(2).removeMember(1).join();
            assertEquals(6, read(cluster.addMember()));
            await(() -> Shell.run("status", "--endpoints", others).code() == 0);
        }
    }

    @Test
    void oneProofOfARollbackStopsTheGroupsWithoutAnotherReplica() throws Exception {
        try (GroupCluster cluster =
                new GroupCluster(home, 3, (id, server) -> server.stateMachines(group -> new MemoryCounter()))) {
            cluster.client.createGroup(1, GroupCluster.ALL).join();
            cluster.client.createGroup(7, List.of(3L)).join();
            cluster.execute(7, "add");
            cluster.stop(3);
            copy(cluster.directory(3), home.resolve("image"));
            cluster.restart(3);
            cluster.client.createGroup(8, List.of(3L)).join();
            cluster.execute(7, "add");
            cluster.execute(8, "add");
            cluster.run("snapshot save ~/backup --group 8", home).expect(0);
            // The leader remembers that host 3 has acknowledged this entry, because nothing else commits it.
            cluster.run("transfer 1 --group 1", home).expect(0);
            cluster.stop(2);
            cluster.execute(1, "add");
            cluster.restart(2);
            cluster.execute(1, "add");
            cluster.stop(3);
            restore(home.resolve("image"), cluster.directory(3));

            cluster.restart(3);
            awaitRecovering(cluster);
            assertTrue(metric(cluster.server(3).metrics(), "raft_incarnation") > 0);
            cluster.restart(3);
            awaitRecovering(cluster);

            String status = cluster.run("status", home).expect(1).out();
            assertTrue(status.contains("recover --force-new-cluster --group 7 --accept-damage"), status);
            cluster.run("recover --group 7 --accept-damage", home).expect(0);
            assertEquals(1, cluster.read(7));
            assertTrue(status.contains("restore FILE --replace' with a backup, or 'seaworthy group delete 8'"), status);
            cluster.run("snapshot restore ~/backup --replace", home).expect(0);
            assertEquals(2, cluster.execute(8, "add"));
            cluster.client.createGroup(9, List.of(3L)).join();
            assertEquals(1, cluster.execute(9, "add"));
            await(() -> cluster.run("status", home).code() == 0);
        }
    }

    @Test
    void statusNamesAMemberThatRunsTwice() throws Exception {
        try (EmbeddedCluster cluster = startMembers()) {
            propose(cluster.server(1), "add");
            cluster.stop(3);
            copy(cluster.directory(3), home.resolve("image"));
            cluster.restart(3);
            Map<Long, HostPort> peers = Map.of(
                    1L,
                    cluster.server(1).peerAddress(),
                    2L,
                    cluster.server(2).peerAddress(),
                    3L,
                    HostPort.parse(Nodes.freeAddresses(1).get(0)));

            try (RaftServer clone = RaftServer.builder()
                    .nodeId(3)
                    .members(peers)
                    .stateMachine(new MemoryCounter())
                    .directory(home.resolve("image"))
                    .start()) {
                String text = "member " + clone.nodeId() + " has run as two processes within the last minute: stop";
                await(() -> Shell.run("status", "--endpoints", address(cluster.server(1)))
                        .out()
                        .contains(text));
                Shell.run("status", "--endpoints", address(cluster.server(1))).expect(1);
            }
        }
    }

    private void awaitRecovering(GroupCluster cluster) throws InterruptedException {
        await(() -> {
            String list = cluster.run("group list", home).cells();
            return list.contains("7  no_quorum  3  host 3 may have lost entries")
                    && list.contains("8  no_quorum  3  host 3 may have lost entries")
                    && list.contains("1  placed ");
        });
    }

    private EmbeddedCluster startMembers() throws IOException {
        return EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.stateMachine(new MemoryCounter()).requestTimeout(Duration.ofSeconds(60)));
    }

    private static String address(RaftServer server) {
        return server.clientAddress().orElseThrow().toString();
    }

    private static void restore(Path image, Path directory) throws IOException {
        Directories.delete(directory);
        Files.move(image, directory);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
