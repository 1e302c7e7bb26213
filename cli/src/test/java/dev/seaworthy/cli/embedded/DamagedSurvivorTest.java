package dev.seaworthy.cli.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.group.GroupStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A survivor whose log was cut ranks below an outdated one, although its database has later writes. */
@Tag("e2e")
@Timeout(300)
class DamagedSurvivorTest {
    private volatile boolean failsCheckpoints;

    @Test
    void recoveryNeedsConsentAndKeepsItsDatabase(@TempDir Path home) throws Exception {
        try (GroupCluster cluster = new GroupCluster(
                home,
                5,
                (id, server) ->
                        server.durableStateMachines(group -> id == 1 ? FailingCounter::new : LevelDbCounter::new))) {
            cluster.client.createGroup(7, List.of(1L, 2L, 3L)).join();
            cluster.execute(7, "add");
            cluster.execute(7, "tomorrow");
            awaitCaughtUp(cluster, 2);
            cluster.stop(2);
            assertEquals(2, cluster.execute(7, "add"));
            awaitCaughtUp(cluster, 1);
            cluster.stop(1);
            cluster.stop(3);
            cluster.flipMarkedEntry(1, ".log");
            cluster.restart(1);
            cluster.restart(2);

            String refusal = cluster.run("recover --group 7", home).expect(2).err();
            assertTrue(refusal.contains("on host 1") && refusal.contains("--accept-damage"), refusal);
            String all = cluster.endpoints() + "," + cluster.clientAddress(3);
            String status = Shell.run("status", "--group=7", "--timeout=20s", "--endpoints=" + all)
                    .out();
            assertTrue(status.contains("--group 7 --accept-damage"), status);
            failsCheckpoints = true;
            String failure = cluster.run("recover --group 7 --accept-damage", home)
                    .expect(2)
                    .err();
            Path sound = home.resolve("group-7-host-2-before-recovery");
            assertTrue(failure.contains("on host 1") && failure.contains(sound + " --replace"), failure);
            Shell.run("snapshot", "verify", sound.toString()).expect(0);
            failsCheckpoints = false;
            String warning = cluster.run("recover --group 7 --accept-damage", home)
                    .expect(0)
                    .err();
            assertTrue(warning.contains(sound.toString()), warning);
            assertEquals(2, cluster.read(7));

            cluster.awaitPlaced(7);
            cluster.run("snapshot restore ~/group-7-host-2-before-recovery --replace --hosts 1,2 --lost 3", home)
                    .expect(0);
            assertEquals(1, cluster.read(7));
        }
    }

    private static void awaitCaughtUp(GroupCluster cluster, int host) throws InterruptedException {
        long index = cluster.execute(7, "index");
        CounterLogic.await(() -> {
            GroupStatus status = cluster.server(host).status(7).join();
            return status.appliedIndex() >= index && status.replica().durableIndex() >= index;
        });
    }

    private final class FailingCounter extends LevelDbCounter {
        FailingCounter(Path directory) throws IOException {
            super(directory);
        }

        @Override
        public CheckpointWriter checkpoint(Path directory) {
            if (!failsCheckpoints) {
                return super.checkpoint(directory);
            }
            return () -> {
                throw new IOException("Input/output error");
            };
        }
    }
}
