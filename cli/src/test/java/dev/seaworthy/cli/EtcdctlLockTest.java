package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.node.LocalCluster;
import dev.seaworthy.node.transport.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Locks and elections of etcd's own command line while the leader is killed; without etcdctl on the PATH, skipped. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class EtcdctlLockTest {
    private static final int HOLDERS = 3;
    private static final int TURNS = 2;

    /** Takes the lock so many times. An attempt fails if the leader is lost just then. */
    private static final String HOLD = "for turn in $(seq " + TURNS + "); do"
            + " until etcdctl --endpoints \"$0\" lock one -- sh held.sh; do sleep 0.1; done; done";

    /** The lock holder must be alone in the folder; the revisions show the order. */
    private static final String HELD =
            "mkdir held || touch shared\necho $ETCD_LOCK_REV >> revisions\nsleep 0.1\nrmdir held\n";

    @TempDir
    Path home;

    private final List<Process> started = new ArrayList<>();

    private Process start(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectError(home.resolve("errors").toFile());
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private List<Long> revisions() throws IOException {
        Path file = home.resolve("revisions");
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(Long::valueOf).toList()
                : List.of();
    }

    private static int candidates(String endpoints) {
        return Shell.run("get", "--endpoints", endpoints, "--timeout", "60s", "--json", "--prefix", "chair/")
                .json()
                .get("count")
                .asInt();
    }

    @Test
    void locksAndLeadershipsOutlastTheLeaderAndAreNeverShared() throws Exception {
        EtcdctlTest.assumeInstalled();
        Files.writeString(home.resolve("held.sh"), HELD);
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 3)) {
            cluster.startAll();
            long leader = cluster.awaitLeader(Duration.ofSeconds(60));
            String endpoints =
                    cluster.clients().values().stream().map(HostPort::toString).collect(Collectors.joining(","));
            Process first = start("etcdctl", "--endpoints", endpoints, "elect", "chair", "first");
            BufferedReader firstSays = first.inputReader();
            assertTrue(firstSays.readLine().startsWith("chair/"));
            assertEquals("first", firstSays.readLine());
            Process second = start("etcdctl", "--endpoints", endpoints, "elect", "chair", "second");
            List<Process> holders = new ArrayList<>();
            for (int i = 0; i < HOLDERS; i++) {
                holders.add(start("sh", "-c", HOLD, endpoints));
            }
            while (revisions().size() < 2 || candidates(endpoints) < 2) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            cluster.kill(leader);
            cluster.start(leader);
            for (Process holder : holders) {
                assertEquals(0, holder.waitFor());
            }
            assertFalse(Files.exists(home.resolve("shared")), "two had the lock at once");
            assertEquals(List.copyOf(new TreeSet<>(revisions())), revisions());
            assertTrue(revisions().size() >= HOLDERS * TURNS);
            assertTrue(first.isAlive() && second.getInputStream().available() == 0, "the leadership was lost");
            start("kill", "-INT", Long.toString(first.pid()));
            BufferedReader secondSays = second.inputReader();
            assertTrue(secondSays.readLine().startsWith("chair/"));
            assertEquals("second", secondSays.readLine());
        } finally {
            for (Process process : started) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }
}
