package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.repair.GroupBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(180)
class HostDiscoveryTest {
    @TempDir
    Path home;

    private GroupCluster start() throws Exception {
        GroupCluster cluster = new GroupCluster(home, 3, (id, it) -> it.stateMachines(group -> new MemoryCounter()));
        cluster.client.createGroup(7, List.of(3L)).join();
        try (KvClient client = new KvClient(optionsFor(cluster, 1))) {
            CounterLogic.await(() -> client.unlistedHosts().size() == 2);
        }
        return cluster;
    }

    private static ConnectOptions optionsFor(GroupCluster cluster, long nodeId) {
        return ConnectOptions.of(cluster.clientAddress(nodeId)).withTimeout(Duration.ofSeconds(60));
    }

    private static long add(GroupClient client) {
        return CounterLogic.number(client.group(7).execute(bytes("add")).join());
    }

    @Test
    void aClientOutlivesItsOnlyAddressAndFollowsAHostToANewOne() throws Exception {
        try (GroupCluster cluster = start();
                GroupClient client = new GroupClient(optionsFor(cluster, 1))) {
            assertEquals(1, add(client));
            assertEquals(2, add(cluster.server(2).client()));

            cluster.stop(3);
            cluster.start(cluster.builder(3).clientAddress(cluster.clientAddress(5)))
                    .join();
            cluster.stop(1);
            assertEquals(3, add(client));
            assertEquals(4, add(cluster.server(2).client()));
        }
    }

    @Test
    void commandsAndBackupsNeedOneHostEvenIfAnotherIsDown() throws Exception {
        try (GroupCluster cluster = start();
                GroupBackups backups = new GroupBackups(optionsFor(cluster, 1))) {
            cluster.execute(7, "add");
            String status = run(cluster, "status").out();
            assertTrue(status.contains(cluster.clientAddress(3)), status);
            assertEquals("", run(cluster, "group list").expect(0).err());
            run(cluster, "snapshot take --group 7").expect(0);
            cluster.client.createGroup(9, List.of(2L, 3L)).join();
            run(cluster, "transfer 3 --group 9").expect(0);

            cluster.stop(2);
            backups.save(7, home.resolve("seven"));
            backups.restoreAs(home.resolve("seven"), 8, List.of(3L), GroupBackups.IfExists.REFUSE);
            assertEquals(1, cluster.read(8));
        }
    }

    private static Shell.Outcome run(GroupCluster cluster, String command) {
        return Shell.run((command + " --timeout 60s --endpoints " + cluster.clientAddress(1)).split(" "));
    }
}
