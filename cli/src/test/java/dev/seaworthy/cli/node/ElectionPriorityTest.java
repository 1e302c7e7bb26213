package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ElectionPriorityTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path home;

    @Test
    @Tag("e2e")
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void preferredNodeGetsTheLeadershipFromARunningLeader() throws IOException, InterruptedException {
        LocalCluster.Launch launch = node -> node == 1
                ? List.of("--election-timeout-millis=200", "--election-priority=2")
                : List.of("--election-timeout-millis=200");
        try (LocalCluster cluster =
                new LocalCluster(home, LocalCluster.in(home, 3).clients(), launch)) {
            Files.writeString(config(2), "election-priority=1\n", StandardOpenOption.APPEND);
            cluster.start(1);
            cluster.start(2);
            String endpoint = cluster.clients().get(1L).toString();
            Shell.run("put", "key", "value", "--endpoints", endpoint, "--timeout", "60s")
                    .expect(0);

            cluster.start(3);
            while (cluster.awaitLeader(PATIENCE) != 3) {
                assertEquals(0, cluster.firstDeadNode());
                Thread.sleep(50);
            }
        }
    }

    @Test
    void priorityOutsideItsRangeIsRefused() {
        LocalCluster.in(home, 1).close();
        for (String priority : List.of("-1", "11")) {
            String refusal = Shell.run("node", "--config", config(1).toString(), "--election-priority=" + priority)
                    .expect(ExitCode.BAD_INPUT)
                    .err();
            assertTrue(refusal.contains("an election priority is from 0 to 10, not " + priority), refusal);
        }
    }

    private Path config(long node) {
        return ClusterInitializer.nodeFolder(home, node).resolve(NodeConfigFile.NAME);
    }
}
