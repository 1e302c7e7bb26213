package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.GroupServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(value = 180, unit = TimeUnit.SECONDS)
class GroupOperatorTest {
    @TempDir
    Path home;

    private GroupCluster cluster;

    /** One cluster for all of it: starting one takes longer than what it is asked. */
    @Test
    void operatorManagesGroupsAndHosts() throws Exception {
        try (GroupCluster started =
                new GroupCluster(home, 3, (id, server) -> server.stateMachines(group -> new MemoryCounter()))) {
            cluster = started;
            assertEquals(
                    "Group 7 was created on hosts 1,2.\n",
                    run("group create 7 --hosts 2,1").expect(0).out());
            cluster.execute(7, "add");
            mistakesAreExplained();
            groupIsInspected();
            hostIsAddedAndRemoved();

            run("group move 7 --hosts 3").expect(0);
            cluster.awaitPlaced(7);
            assertEquals(
                    "group  state   hosts\n    7  placed  3\n",
                    run("group list").expect(0).out());
            assertEquals(
                    7,
                    run("group delete 7 --json").expect(0).json().get("group").asInt());
            assertEquals(
                    0, run("group list --json").expect(0).json().get("groups").size());
            assertRefused("member list --group 7", "group 7 was deleted");

            cluster.stop(1);
            await(() -> run("status").out().contains("the catalog has no leader"));
            await(() -> runBriefly("group create 8 --hosts 3").contains("the catalog of groups cannot be read"));
        }
    }

    private void mistakesAreExplained() {
        assertRefused("group create 7 --hosts 1", "group 7 exists already: choose another id");
        assertRefused("group create 8 --hosts 1,9", "node 9 is not a host of this cluster");
        assertRefused("group delete 0", "a group id is at least 1");
        for (String command : List.of("status", "member list", "transfer", "snapshot take")) {
            assertRefused(command + " --group 8", "group 8 does not exist: check the id, or create it");
        }
        assertRefused("member add --host 2 --group 7", "node 2 is already a member of group 7");
        assertRefused("member remove 3 --group 7", "node 3 is not a member of group 7");
        assertRefused("member promote 3 --group 7", "becomes a voter by itself");
        assertRefused("member add", "Missing required option: '--peer=HOST:PORT'");
        assertRefused("snapshot save " + home.resolve("backup") + " --group 8", "no working replica of group 8");
        String third = cluster.server(3).clientAddress().toString();
        assertTrue(runAt(third, "transfer 3 --group 7")
                .expect(ExitCode.BAD_INPUT)
                .err()
                .contains("node 3 has no replica of group 7: choose one of [1, 2]"));
        assertTrue(runAt(third, "snapshot take --group 7").expect(0).out().contains("node 2 has a snapshot"));
        assertTrue(run("get key").expect(ExitCode.BAD_INPUT).err().startsWith("seaworthy get: this is a GroupServer"));
    }

    private void groupIsInspected() throws InterruptedException {
        await(() -> cluster.client.group(7).status().join().quiet());
        JsonNode handedOver = run("transfer --group 7 --json").expect(0).json();
        assertEquals(3, handedOver.get("from").asInt() + handedOver.get("to").asInt());
        assertEquals(
                2, run("transfer 2 --group 7 --json").expect(0).json().get("to").asInt());
        await(() -> run("status --group 7").code() == 0 && run("status").code() == 0);
        JsonNode replicas = run("status --group 7 --json").json().get("members");
        assertTrue(replicas.get(0).get("commitIndex").asLong() > 0, replicas::toString);
        assertEquals("not_hosted", replicas.get(2).get("state").asText());
        assertTrue(run("status").out().startsWith("host  endpoint"));
        assertEquals(1, run("status --json").json().at("/members/0/groups").asInt());
        assertEquals(
                2,
                run("snapshot take --group 7 --json")
                        .expect(0)
                        .json()
                        .get("snapshots")
                        .size());
    }

    private void hostIsAddedAndRemoved() throws InterruptedException {
        CompletableFuture<GroupServer> joining =
                cluster.start(cluster.builder(4).join());
        JsonNode hosts = run("member add --group 0 --host 4 --json --peer " + cluster.peerAddress(4))
                .expect(0)
                .json();
        assertEquals("voter", hosts.at("/members/3/role").asText());
        joining.join();

        run("member add --group 7 --host 4").expect(0);
        cluster.awaitPlaced(7);
        assertEquals(
                "node  role\n   1  voter\n   2  voter\n   4  voter\n",
                run("member list --group 7").expect(0).out());
        assertRefused("member remove 4 --group 0", "move their groups first");

        run("member replace 4 --with 3 --group 7").expect(0);
        cluster.awaitPlaced(7);
        assertEquals(
                3,
                run("member remove 4 --group 0 --json")
                        .expect(0)
                        .json()
                        .get("members")
                        .size());
        cluster.stop(4);
        transferToAStoppedHostIsNotBegun();
        replicaOfARemovedHostIsReportedAsLost();
        assertEquals(1, cluster.read(7));
    }

    private void transferToAStoppedHostIsNotBegun() throws InterruptedException {
        cluster.stop(2);
        await(() -> !cluster.server(1).status().join().reachable().contains(2L)
                && !cluster.server(3).status().join().reachable().contains(2L));
        await(() -> runBriefly("transfer 2 --group 7").contains("node 2 is unreachable or behind"));
    }

    private void replicaOfARemovedHostIsReportedAsLost() throws InterruptedException {
        run("member remove 2 --group 0").expect(0);
        assertTrue(run("group list").expect(0).cells().contains("7  degraded  1,2,3"));
        assertTrue(run("member list --group 7").expect(0).out().contains("2  lost"));
        await(() -> run("status").out().contains("replicas were lost in 1 group"));
        await(() -> run("status")
                .out()
                .contains("host 2 has lost its replica: run 'seaworthy member replace 2 --with HOST --group 7'"));
        run("member remove 2 --group 7").expect(0);
        cluster.awaitPlaced(7);
        assertTrue(run("group list").expect(0).cells().contains("7  placed  1,3"));
    }

    /** Runs a command that cannot succeed, and returns its message. */
    private String runBriefly(String command) {
        return Shell.run((command + " --timeout 1s --endpoints " + cluster.endpoints()).split(" "))
                .err();
    }

    @Test
    void statusAssessesEachGroupAlsoWithoutAQuorum() throws Exception {
        try (GroupCluster started =
                new GroupCluster(home, 3, (id, server) -> server.stateMachines(group -> new MemoryCounter()))) {
            cluster = started;
            String all = cluster.endpoints();
            cluster.client.createGroup(7, GroupCluster.ALL).join();
            await(() -> run("status").out().contains("healthy: 1 of 1. The weakest tolerates 1 more failure."));
            cluster.client.createGroup(8, List.of(3L)).join();
            cluster.stop(3);
            awaitOutput(all, "status", "The catalog is degraded", "Group 7 is degraded", "Group 8 has no quorum");
            cluster.stop(2);
            awaitOutput(all, "status", "--force-new-cluster --group 0 --data", "--force-new-cluster --group 7'");
            cluster.restart(1);
            awaitOutput(all, "status", "stop host 1, ", "--force-new-cluster --group 7'");
            assertTrue(run("status --group 7 --json")
                    .json()
                    .at("/members/0/commitIndex")
                    .isNull());
            assertEquals(
                    "unknown", run("status --json").json().at("/quorum/state").asText());
        }
    }

    private static void awaitOutput(String endpoints, String command, String... parts) throws InterruptedException {
        await(() -> Stream.of(parts).allMatch(runAt(endpoints, command).out()::contains));
    }

    @Test
    void concurrentChangesOfMembersAreAllKept() throws Exception {
        try (GroupCluster started =
                new GroupCluster(home, 3, (id, server) -> server.stateMachines(group -> new MemoryCounter()))) {
            cluster = started;
            cluster.client.createGroup(7, List.of(1L)).join();

            Stream.of(2, 3)
                    .map(host -> CompletableFuture.supplyAsync(
                            () -> run("member add --group 7 --host " + host), task -> new Thread(task).start()))
                    .toList()
                    .forEach(command -> command.join().expect(0));

            assertEquals(
                    GroupCluster.ALL, cluster.client.groups(0, 1).join().get(0).hosts());
        }
    }

    @Test
    void serverOfOneGroupExplainsThatItHasNoOthers() throws IOException {
        try (EmbeddedCluster single =
                EmbeddedCluster.start(home, 1, (id, server) -> server.stateMachine(new MemoryCounter()))) {
            for (String command : List.of("status --group 1", "group list")) {
                Shell.Outcome outcome = runAt(single.connectOptions().members().get(0), command);
                assertTrue(outcome.expect(ExitCode.BAD_INPUT).err().contains("runs a single group"), outcome.err());
            }
        }
    }

    private void assertRefused(String command, String text) {
        String message = run(command).expect(ExitCode.BAD_INPUT).err();
        assertTrue(message.contains(text), message);
    }

    private Shell.Outcome run(String command) {
        return runAt(cluster.endpoints(), command);
    }

    private static Shell.Outcome runAt(String endpoints, String command) {
        return Shell.run((command + " --timeout 60s --endpoints " + endpoints).split(" "));
    }
}
