package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(value = 90, unit = TimeUnit.SECONDS)
class GroupListTest {
    @TempDir
    Path home;

    @Test
    void groupsAreRankedAndTheirFaultsAreDistinguished() throws Exception {
        try (GroupCluster cluster = new GroupCluster(
                home,
                3,
                (id, server) -> server.zone(id == 3 ? "west" : "east").stateMachines(group -> new MemoryCounter()))) {
            List<List<Long>> placements =
                    List.of(GroupCluster.ALL, List.of(1L, 3L), List.of(1L, 2L), List.of(1L), List.of(3L));
            for (int group = 1; group <= placements.size(); group++) {
                cluster.client.createGroup(group, placements.get(group - 1)).join();
            }
            await(() -> list(cluster, "--unhealthy --json").json().get("groups").isEmpty());
            await(() -> list(cluster, "").cells().contains("1  placed  1,2,3  the loss of zone east would stop it"));
            busiestAndLargestComeFirst(cluster);

            cluster.stop(3);
            cluster.client.moveGroup(3, GroupCluster.ALL).join();
            cluster.client.moveGroup(2, List.of(1L, 2L)).join();
            await(() -> Stream.of(
                            "1  impaired  1,2,3  host 3 does not answer",
                            "2  no_quorum  1,2  host 3 does not answer;  it is still moving",
                            "3  stuck  1,2,3  host 3 does not answer;  it is still moving",
                            "5  no_quorum  3  host 3 does not answer")
                    .allMatch(list(cluster, "").cells()::contains));
            JsonNode unhealthy = list(cluster, "--unhealthy --load --json").json();
            assertEquals(List.of("1", "2", "3", "5"), unhealthy.findValuesAsText("group"));
            assertEquals("west", unhealthy.at("/groups/3/criticalZone").asText());
            assertTrue(unhealthy.at("/groups/3/bytes").isNull(), unhealthy::toString);
        }
    }

    private void busiestAndLargestComeFirst(GroupCluster cluster) {
        cluster.execute(2, "add" + " ".repeat(100_000));
        for (int i = 0; i < 50; i++) {
            cluster.read(3);
        }
        JsonNode busiest = list(cluster, "--sort busiest --limit 2 --json").json();
        assertEquals(List.of("3", "2"), busiest.findValuesAsText("group"));
        assertTrue(busiest.at("/groups/0/queriesPerSecond").asDouble() > 0, busiest::toString);
        assertEquals(0, busiest.at("/groups/0/commandsPerSecond").asDouble());
        assertTrue(busiest.at("/groups/1/commandsPerSecond").asDouble() > 0, busiest::toString);
        String largest = list(cluster, "--sort largest --limit 1").out();
        assertTrue(largest.matches("(?s).* size  hosts\\s+2  placed [ .0-9]+ 9\\d\\.\\d KiB  1,3 .*"), largest);
        assertTrue(cluster.run("group list --sort id", home)
                .expect(ExitCode.BAD_INPUT)
                .err()
                .contains("busiest or largest"));
        assertTrue(cluster.run("group list --limit 0", home)
                .expect(ExitCode.BAD_INPUT)
                .err()
                .contains("at least 1"));
    }

    @Test
    void sizeOfADatabaseIsThatOfItsFiles() throws Exception {
        try (GroupCluster cluster =
                new GroupCluster(home, 1, (id, server) -> server.durableStateMachines(group -> LevelDbCounter::new))) {
            cluster.client.createGroup(7, List.of(1L)).join();
            cluster.execute(7, "add");
            Files.write(cluster.directory(1).resolve("state/7-1/current/large"), new byte[1 << 20]);
            await(() ->
                    list(cluster, "--load --json").json().at("/groups/0/bytes").asLong() > 1 << 20);
        }
    }

    private Shell.Outcome list(GroupCluster cluster, String options) {
        return cluster.run("group list " + options, home).expect(0);
    }
}
