package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.StableLeaderCluster;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.node.ClusterInitializer;
import dev.seaworthy.cli.node.LocalCluster;
import dev.seaworthy.cli.node.NodeConfigFile;
import dev.seaworthy.cli.node.RecoverCommand;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.files.FileOwner;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does when a disk is lost, when a backup is wanted, and when a majority is gone: real processes. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
class MemberCommandTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path home;

    private String endpoints;

    /** One cluster for all of it: starting one takes longer than what it is asked. */
    @Test
    void leaderTransferStatusAndDiskReplacementWorkWhileTheClusterServes() throws Exception {
        try (LocalCluster cluster = StableLeaderCluster.in(home.resolve("c"))) {
            start(cluster);
            theLeadershipIsHandedOver(cluster);
            run("put", "k", "v").expect(0);
            long leader = cluster.awaitLeader(PATIENCE);
            long lost = leader % 3 + 1;
            statusTellsOfAll(cluster, leader);
            cluster.kill(lost);
            assertEquals(lost, cluster.firstDeadNode());
            statusTellsWhoIsSilent(cluster, leader, lost);
            Folders.remove(ClusterInitializer.nodeFolder(home.resolve("c"), lost));
            String before = NodeConfigFile.read(home.resolve("c/node-" + leader + "/node.properties"))
                    .addresses("peers")
                    .orElseThrow()
                    .byNode()
                    .get(lost)
                    .toString();
            String taken = run("member", "add", "--learner", "--peer", before)
                    .expect(ExitCode.BAD_INPUT)
                    .err();
            assertTrue(taken.contains("remove it first with 'seaworthy member remove ID'"), taken);

            List<HostPort> free = TestPorts.free(2);
            HostPort peer = free.get(0);
            HostPort client = free.get(1);
            JsonNode added = run("member", "add", "--learner", "--json", "--peer", peer.toString())
                    .expect(0)
                    .json();
            assertEquals(4, added.get("node").asInt());
            String dir = home.resolve("c").toString();
            String[] join = {"init", "--join", "--id", "4", "--client", client.toString(), "--dir", dir};
            // Made elsewhere first, and then here: two disks, of which the cluster expects the second.
            String[] elsewhere = join.clone();
            elsewhere[elsewhere.length - 1] = home.resolve("elsewhere").toString();
            run(elsewhere).expect(0);
            run(join).expect(0);
            assertTrue(run(join).expect(ExitCode.BAD_INPUT).err().contains("exists already"));
            long disk = diskIn(home.resolve("c/node-4/data"));
            assertNotEquals(disk, diskIn(home.resolve("elsewhere/node-4/data")));
            assertEquals(
                    disk,
                    run("member", "list", "--json")
                            .expect(0)
                            .json()
                            .at("/members/3/disk")
                            .asLong());
            cluster.start(4);
            run("member", "replace", Long.toString(lost), "--with", "4", "--timeout", "60s")
                    .expect(0);
            JsonNode members = run("member", "list", "--json").expect(0).json().get("members");
            assertEquals(3, members.size());
            assertEquals("voter", members.get(2).get("role").asText());
            awaitClientAddress(client);
            elsewhere[elsewhere.length - 1] = home.resolve("third").toString();
            assertTrue(run(elsewhere).expect(ExitCode.BAD_INPUT).err().contains("has run already"));

            // The new one counts: without the leader, it and the third have the majority.
            cluster.kill(leader);
            endpoints = client.toString();
            assertEquals("v\n", run("get", "k", "--timeout", "60s").expect(0).out());
            run("put", "k", "w", "--timeout", "60s").expect(0);
            assertTrue(run("member", "remove", "99")
                    .expect(ExitCode.BAD_INPUT)
                    .err()
                    .contains("member not found"));
        }
    }

    private void theLeadershipIsHandedOver(LocalCluster cluster) throws Exception {
        long leader = cluster.awaitLeader(PATIENCE);
        JsonNode done = run("transfer", "--json").expect(0).json();
        assertEquals(leader, done.get("from").asLong());
        assertEquals(done.get("to").asLong(), cluster.awaitLeader(PATIENCE));
        run("transfer", Long.toString(leader)).expect(0);
        assertEquals(leader, cluster.awaitLeader(PATIENCE));
        assertEquals(
                "Node " + leader + " is already the leader.\n",
                run("transfer", Long.toString(leader)).expect(0).out());
        String refusal = run("transfer", "9").expect(ExitCode.BAD_INPUT).err();
        assertTrue(refusal.contains("node 9 is not a member; see 'seaworthy member list'"), refusal);
    }

    private void statusTellsOfAll(LocalCluster cluster, long leader) {
        String one = cluster.clients().get(leader).toString();
        String leading = " *" + leader + "  " + one + " +leader +[0-9]+ +([0-9]+) +\\1 +0  ok +[0-9.]+ [KM]iB  [^ ]+";
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Shell.Outcome well;
        // Even the leader lags if an entry is committed between its answer and that of the next member.
        do {
            well = Shell.run("status", "--cluster", "--endpoints", one).expect(0);
        } while (well.out().lines().noneMatch(line -> line.matches(leading)) && System.nanoTime() < deadline);
        assertEquals("", well.err());
        List<String> lines = well.out().lines().toList();
        assertEquals(
                List.of(
                        "",
                        "The cluster has all its voters, and tolerates 1 more failure. Voters known to work: 3 of 3."),
                lines.subList(4, lines.size()));
        assertEquals(
                List.of("member", "endpoint", "role", "term", "commit", "applied", "lag", "disk", "size", "version"),
                List.of(lines.get(0).strip().split(" +")));
        assertTrue(lines.get((int) leader).matches(leading), well.out());
    }

    private void statusTellsWhoIsSilent(LocalCluster cluster, long leader, long gone) {
        Shell.Outcome outcome = run("status").expect(ExitCode.FOUND);
        assertEquals("seaworthy status: 1 of 3 does not answer (exit code 1)\n", outcome.err());
        assertTrue(outcome.out().contains("seaworthy member remove " + gone), outcome::out);
        String silent = outcome.out().lines().toList().get((int) gone);
        assertTrue(
                silent.matches(" *-  " + cluster.clients().get(gone) + " +unreachable .*Connection refused.*"),
                outcome.out());
        JsonNode member = Shell.run(
                        "status",
                        "--json",
                        "--cluster",
                        "--endpoints",
                        cluster.clients().get(leader).toString())
                .expect(ExitCode.FOUND)
                .json()
                .at("/members/" + (gone - 1));
        assertFalse(member.get("reachable").asBoolean());
        assertEquals(1, member.get("errors").size());
    }

    @Test
    void backupRestoresANewClusterAndASurvivingMemberIsRecovered() throws Exception {
        Path file = home.resolve("backup");
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 1)) {
            start(cluster);
            run("put", "k", "v").expect(0);
            run("snapshot", "save", file.toString()).expect(0);
            assertTrue(run("snapshot", "save", file.toString())
                    .expect(ExitCode.BAD_INPUT)
                    .err()
                    .contains("exists already"));
            run("put", "later", "v").expect(0);
        }
        String sound =
                Shell.run("snapshot", "verify", file.toString()).expect(0).out();
        assertTrue(sound.contains("valid; 1 key at revision 2"), sound);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Path damaged = Files.write(home.resolve("damaged"), bytes);
        assertTrue(Shell.run("snapshot", "verify", damaged.toString())
                .expect(ExitCode.FOUND)
                .err()
                .contains("is damaged"));

        List<HostPort> free = TestPorts.free(4);
        Path restored = home.resolve("r");
        Shell.run(
                        "snapshot",
                        "restore",
                        file.toString(),
                        "--dir",
                        restored.toString(),
                        "--peers",
                        "1=" + free.get(0) + ",2=" + free.get(1),
                        "--clients",
                        "1=" + free.get(2) + ",2=" + free.get(3))
                .expect(0);
        try (LocalCluster cluster = LocalCluster.in(restored, 0)) {
            start(cluster);
            assertEquals("v\n", run("get", "k").expect(0).out());
            run("get", "later").expect(ExitCode.FOUND);
            run("put", "after", "w").expect(0);
        }
        recover(restored);
    }

    private void recover(Path folder) throws Exception {
        String config = ClusterInitializer.nodeFolder(folder, 1)
                .resolve(NodeConfigFile.NAME)
                .toString();
        String before = Files.readString(Path.of(config));
        Shell.Outcome refused = Shell.run("recover", "--force-new-cluster", "--config", config, "--confirm", "yes")
                .expect(ExitCode.BAD_INPUT);
        assertTrue(refused.err().contains("NOT DONE") && refused.err().contains("LOST"), refused::err);
        assertTrue(refused.err().contains("use the one whose log ends in the highest term"), refused::err);
        assertEquals(before, Files.readString(Path.of(config)));
        Path data = ClusterInitializer.nodeFolder(folder, 1).resolve("data");
        Path made = data.resolveSibling("data-recovered");
        // What an earlier call leaves that was interrupted before it moved anything.
        Files.writeString(Files.createDirectory(made).resolve("identity"), "an older state");
        String nowhere = home.resolve("nowhere").toString();
        Shell.Outcome lost = Shell.run("recover", "--force-new-cluster", "--config", config, "--data", nowhere)
                .expect(ExitCode.BAD_INPUT);
        assertTrue(lost.err().contains("there is no data directory " + nowhere), lost::err);
        boolean isRoot = giveAway(data, Path.of(config));
        Shell.run("recover", "--force-new-cluster", "--config", config, "--confirm", RecoverCommand.CONFIRMATION)
                .expect(0);
        if (isRoot) {
            assertAllBelongTo(FileOwner.of(data), data, data.resolveSibling("data-before-recovery"), Path.of(config));
        }
        try (LocalCluster cluster = LocalCluster.in(folder, 0)) {
            start(cluster);
            assertEquals(1, cluster.awaitLeader(PATIENCE));
            assertEquals("w\n", run("get", "after").expect(0).out());
            JsonNode members = run("member", "list", "--json").expect(0).json().get("members");
            assertEquals(1, members.size());
        }
        Shell.Outcome again = Shell.run(
                        "recover", "--force-new-cluster", "--config", config, "--confirm", RecoverCommand.CONFIRMATION)
                .expect(ExitCode.BAD_INPUT);
        assertTrue(again.err().contains("data-before-recovery away, and try again"), again::err);

        // As if it had been interrupted before its last step, or before the one before that.
        String after = Files.readString(Path.of(config));
        for (String interrupted : new String[] {after, before}) {
            Files.writeString(Path.of(config), interrupted);
            Files.move(data, made);
            Shell.run("recover", "--force-new-cluster", "--config", config, "--confirm", RecoverCommand.CONFIRMATION)
                    .expect(0);
            assertEquals(after, Files.readString(Path.of(config)));
            assertEquals(before, Files.readString(Path.of(config + "-before-recovery")));
            assertTrue(Files.notExists(made));
        }
        try (LocalCluster cluster = LocalCluster.in(folder, 0)) {
            start(cluster);
            assertEquals("w\n", run("get", "after").expect(0).out());
        }
    }

    /** Gives the files to another account, as a service has one; returns false if only root may do that. */
    private static boolean giveAway(Path... files) throws IOException {
        UserPrincipalLookupService accounts = FileSystems.getDefault().getUserPrincipalLookupService();
        try {
            FileOwner nobody =
                    new FileOwner(accounts.lookupPrincipalByName("4711"), accounts.lookupPrincipalByGroupName("4711"));
            for (Path file : files) {
                nobody.give(file);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void assertAllBelongTo(FileOwner owner, Path... roots) throws IOException {
        assertEquals("4711", owner.user().getName());
        for (Path root : roots) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.toList()) {
                    assertEquals(owner, FileOwner.of(file), file::toString);
                }
            }
        }
    }

    private static long diskIn(Path data) {
        return DataDirectory.identityOf(data).member().diskId();
    }

    /** A node publishes its client address as soon as it can, which may be after it becomes a voter. */
    private void awaitClientAddress(HostPort client) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        String last;
        do {
            last = run("member", "list", "--json").expect(0).out();
            if (last.contains("\"http://" + client + "\"")) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        } while (System.nanoTime() < deadline);
        throw new AssertionError("node 4 does not say where clients find it: " + last);
    }

    private void start(LocalCluster cluster) throws Exception {
        cluster.startAll();
        if (cluster.awaitLeader(PATIENCE) == 0) {
            StringBuilder logs = new StringBuilder("there is no leader");
            for (long node : cluster.clients().keySet()) {
                logs.append('\n').append(Files.readString(cluster.logOf(node)));
            }
            throw new AssertionError(logs);
        }
        endpoints = cluster.clients().values().stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    private Shell.Outcome run(String... arguments) {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.add("--endpoints");
        all.add(endpoints);
        return Shell.run(all.toArray(String[]::new));
    }
}
