package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.seaworthy.cli.Main;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Locks held for a program, with one node that is a process of its own. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class LockCommandTest {
    @TempDir
    Path home;

    private static ProcessBuilder seaworthy(String... arguments) {
        String java = ProcessHandle.current().info().command().orElse("java");
        List<String> command =
                new ArrayList<>(List.of(java, "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    @Test
    void aLeaderAndAnObserverTellOfTheSameKeyInJson() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 1)) {
            cluster.startAll();
            cluster.awaitLeader(Duration.ofSeconds(60));
            String endpoints = "--endpoints=" + cluster.clients().get(1L);
            Process leader =
                    seaworthy("elect", endpoints, "--json", "chair", "me").start();
            Process observer = seaworthy("elect", endpoints, "--json", "chair").start();
            try {
                JsonNode held = first(leader);
                JsonNode seen = first(observer);
                assertEquals("me", seen.get("value").asText());
                assertEquals(seen.get("key"), held.get("key"));
                assertEquals(seen.get("createRevision"), held.get("revision"));
            } finally {
                leader.destroyForcibly();
                observer.destroyForcibly();
            }
        }
    }

    private static JsonNode first(Process process) throws IOException {
        return new ObjectMapper().createParser(process.getInputStream()).readValueAsTree();
    }

    @Test
    void aLockIsNotReleasedBeforeItsProgramHasEnded() throws Exception {
        Path works = home.resolve("works");
        // It takes a while to end, and ends by itself if nobody tells it to.
        String program = "trap 'sleep 3; rm " + works + "; exit' TERM; touch " + works
                + "; for i in $(seq 300); do sleep 0.1; done";
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 1)) {
            cluster.startAll();
            cluster.awaitLeader(Duration.ofSeconds(60));
            String endpoints = cluster.clients().get(1L).toString();
            Process holder = seaworthy("lock", "--endpoints", endpoints, "mine", "sh", "-c", program)
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("holder.log").toFile())
                    .start();
            while (!Files.exists(works)) {
                assertTrue(holder.isAlive(), () -> "see " + home.resolve("holder.log"));
                TimeUnit.MILLISECONDS.sleep(50);
            }
            holder.destroy();
            Shell.run("lock", "--endpoints", endpoints, "mine", "test", "!", "-e", works.toString())
                    .expect(0);
        }
    }
}
