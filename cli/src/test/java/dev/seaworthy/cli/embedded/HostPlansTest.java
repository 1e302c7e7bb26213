package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.client.HostPlans;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.GroupServer;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code seaworthy host}, against hosts in this process. */
@Tag("e2e")
@Timeout(value = 180, unit = TimeUnit.SECONDS)
class HostPlansTest {
    private static final int GROUPS = 8;

    @TempDir
    Path home;

    private GroupCluster cluster;

    /** One cluster for all of it: starting one takes longer than what it is asked. */
    @Test
    void operatorAddsDrainsAndReplacesHostsInZones() throws Exception {
        try (GroupCluster started = new GroupCluster(
                home, 3, (id, server) -> server.zone("z" + id % 3).stateMachines(group -> new MemoryCounter()))) {
            cluster = started;
            assertEquals(
                    "Group 1 was created on hosts 1,2,3.\n",
                    run("group create 1 --replicas 3").expect(0).out());
            LongStream.rangeClosed(2, GROUPS)
                    .forEach(id -> cluster.client.createGroup(id, 3).join());
            LongStream.rangeClosed(1, GROUPS).forEach(id -> cluster.execute(id, "add"));
            mistakesAreExplained();
            newHostSharesTheReplicasOfItsZone();
            leadershipsAreDrained();
            hostChangesItsAddress();
            drainedHostStaysEmpty();
            planWaitsForAHostAndSurvivesRestarts();
            LongStream.rangeClosed(1, GROUPS).forEach(id -> assertEquals(1, cluster.read(id)));
        }
    }

    @Test
    void copyWithOtherAddressesDoesNotReachTheOriginalHosts() throws Exception {
        List<String> other = Nodes.freeAddresses(2);
        try (GroupCluster started =
                new GroupCluster(home, 2, (id, server) -> server.stateMachines(group -> new MemoryCounter()))) {
            cluster = started;
            cluster.stop(1);
            cluster.stop(2);
            HostPort original = HostPort.parse(cluster.peerAddress(2));
            try (ServerSocket ofOriginal = new ServerSocket(original.port());
                    ServerSocket ofCopy =
                            new ServerSocket(HostPort.parse(other.get(1)).port())) {
                cluster.start(cluster.builder(1).hosts("1=" + other.get(0) + ",2=" + other.get(1)))
                        .join();
                // A host alternates between the addresses of one that does not answer.
                for (int attempt = 0; attempt < 3; attempt++) {
                    ofCopy.accept().close();
                }
                ofOriginal.setSoTimeout(1);
                assertThrows(SocketTimeoutException.class, ofOriginal::accept);
            }
        }
    }

    private void mistakesAreExplained() {
        assertRefused("group create 99", "give either the number of replicas");
        assertRefused("group create 99 --replicas 4", "needs 4 hosts, but only 3");
        assertRefused("host drain 9", "node 9 is not a host of this cluster");
        assertRefused("host drain 9 --leaders", "node 9 is not a host of this cluster");
        assertRefused("host drain 1", "groups (8) would have fewer replicas or zones without node 1");
        assertRefused("host replace 1 --with 1", "cannot take replicas");
        assertRefused("host rebalance --moves 0", "--moves must be from 1 to 1000");
        assertRefused("host drain 1 --leaders --dry-run", "leave out --dry-run");
    }

    private void newHostSharesTheReplicasOfItsZone() {
        long follower = catalogLeader() % 3 + 1;
        CompletableFuture<GroupServer> joining = cluster.start(cluster.builder(4)
                .hosts(follower + "=" + cluster.peerAddress(follower) + ",4=" + cluster.peerAddress(4))
                .join());
        run("host add 4 --learner --peer " + cluster.peerAddress(4)).expect(0);
        joining.join();

        String plan = run("host rebalance --dry-run").expect(0).out();
        assertTrue(plan.startsWith("Groups to move: 4\n") && plan.contains("moves from 1,2,3 to 2,3,4."), plan);
        assertEquals(List.of(8, 8, 8, 0), replicas());
        assertEquals(
                "done",
                run("host rebalance --moves 2 --json")
                        .expect(0)
                        .json()
                        .get("state")
                        .asText());
        assertEquals(List.of(4, 8, 8, 4), replicas());
    }

    private void leadershipsAreDrained() {
        cluster.client.group(1).transferLeadership(2).join();
        run("host drain 2 --leaders").expect(0);
        assertNotEquals(2, catalogLeader());
        LongStream.rangeClosed(1, GROUPS)
                .forEach(id -> assertNotEquals(
                        2, cluster.client.group(id).status().join().leaderId()));
        assertEquals(0, cluster.client.plans().drainLeaders(2).join());
        run("host resume 2").expect(0);
        cluster.client.plans().undrainLeaders(2).join();
    }

    /** No other host has the new address in its list, also after its restart. */
    private void hostChangesItsAddress() throws InterruptedException {
        cluster.stop(4);
        cluster.start(cluster.builder(4).hosts("1=" + cluster.peerAddress(1) + ",4=" + cluster.peerAddress(5)))
                .join();
        await(() -> hosts().at("/3/peerAddress").asText().equals(cluster.peerAddress(5)));
        cluster.restart(1);
        await(() -> !hosts().findValuesAsText("reachable").contains("false"));
    }

    private void drainedHostStaysEmpty() {
        run("host drain 1").expect(0);
        assertEquals(
                List.of(2L, 3L, 4L), cluster.client.createGroup(GROUPS + 1, 3).join());
        assertEquals(0, cluster.client.plans().rebalance().join().moves());
        assertTrue(run("host list").expect(0).out().contains("up, drained"));
        run("host resume 1").expect(0);
        run("host drain 4").expect(0);
        run("host resume 4").expect(0);
        assertEquals(List.of(9, 9, 9, 0), replicas());
    }

    private void planWaitsForAHostAndSurvivesRestarts() throws InterruptedException {
        cluster.stop(4);
        await(() -> !hosts().at("/3/reachable").asBoolean());
        run("host replace 1 --no-wait").expect(0);
        assertTrue(run("host list").expect(0).out().contains("0 of 9 moves are done"));
        HostPlans dryRun = cluster.client.plans().dryRun();
        assertThrows(IllegalStateException.class, dryRun::cancel);
        assertThrows(IllegalStateException.class, () -> dryRun.undrain(1));
        assertThrows(IllegalStateException.class, () -> dryRun.drainLeaders(1));
        assertThrows(IllegalArgumentException.class, () -> dryRun.withMovesMax(0));
        assertEquals(9, dryRun.progress().join().orElseThrow().movesPlanned());
        run("host cancel").expect(0);
        assertEquals(Optional.empty(), cluster.client.plans().progress().join());

        cluster.client.plans().replace(1, 4).join();
        cluster.restart(2);
        cluster.restart(3);
        cluster.restart(4);
        await(() -> cluster.client.plans().progress().join().isEmpty());
        cluster.stop(1);
        assertEquals(List.of("voter", "voter", "voter"), hosts().findValuesAsText("role"));
        assertEquals(List.of(9, 9, 9), replicas());
    }

    private long catalogLeader() {
        return run("status --group 0 --json").json().at("/members/0/leader").asLong();
    }

    private JsonNode hosts() {
        return run("host list --json").expect(0).json().get("hosts");
    }

    private List<Integer> replicas() {
        return hosts().findValues("replicas").stream().map(JsonNode::asInt).toList();
    }

    private void assertRefused(String command, String text) {
        String error = run(command).expect(ExitCode.BAD_INPUT).err();
        assertTrue(error.contains(text), error);
    }

    private Shell.Outcome run(String command) {
        return cluster.run(command, home);
    }
}
