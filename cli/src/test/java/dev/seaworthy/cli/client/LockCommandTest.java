package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.node.LocalCluster;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvSession;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

/** Locks held for a program, with one node that is a process of its own. */
@Timeout(value = 300, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("e2e")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class LockCommandTest {
    @TempDir
    Path home;

    @Test
    void observerReportsEveryLeaderInJsonEvenOneThatWaitedLong() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 1);
                KvClient client = new KvClient(
                        List.copyOf(cluster.clients().values()), Optional.empty(), Duration.ofSeconds(60))) {
            cluster.startAll();
            KvSession first = client.session(Duration.ofSeconds(60));
            ByteString chair = ByteString.copyFromUtf8("chair");
            first.campaign(chair, ByteString.EMPTY);
            String endpoints = "--endpoints=" + cluster.clients().get(1L);
            Process second = Shell.process("elect", endpoints, "--json", "chair", "second")
                    .start();
            Process observer =
                    Shell.process("elect", endpoints, "--json", "chair").start();
            try {
                BufferedReader seen = observer.inputReader();
                assertEquals("", Json.parse(seen.readLine()).get("value").asText());
                while (Shell.run("get", endpoints, "--json", "--prefix", "chair/")
                                .json()
                                .get("count")
                                .asInt()
                        < 2) {
                    assertTrue(second.isAlive());
                }
                first.campaign(chair, ByteString.copyFromUtf8("farewell"));
                assertEquals(
                        "farewell", Json.parse(seen.readLine()).get("value").asText());
                first.close();
                JsonNode held =
                        new ObjectMapper().createParser(second.getInputStream()).readValueAsTree();
                JsonNode successor = Json.parse(seen.readLine());
                assertEquals(successor.get("key"), held.get("key"));
                assertEquals(successor.get("createRevision"), held.get("revision"));
            } finally {
                second.destroyForcibly();
                observer.destroyForcibly();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lock --ttl 5s job sh -c --ttl --",
                "lock job --ttl 5s sh -c --ttl --",
                "lock job --ttl 5s -- sh -c --ttl --",
                "lock --ttl 5s -- job sh -c --ttl --",
                "elect job --ttl 5s me sh -c --ttl --",
                "elect job me --ttl=5s -- sh -c --ttl --"
            })
    void optionsMayAppearAnywhereBeforeTheProgram(String line) {
        CommandSpec command = Shell.parse(line.split(" ", -1)).subcommand().commandSpec();
        var positionals = command.positionalParameters();
        assertEquals(Duration.ofSeconds(5), command.findOption("--ttl").getValue());
        assertEquals("job", positionals.get(0).getValue());
        assertEquals(
                List.of("sh", "-c", "--ttl", "--"),
                positionals.get(positionals.size() - 1).getValue());
    }

    @Test
    void aMisspelledOptionIsNotTakenForTheProgram() {
        String err = Shell.run("lock", "job", "--tll", "5s", "true").expect(2).err();
        assertTrue(err.contains("Unknown option"), err);
    }

    @Test
    void aLockIsNotReleasedBeforeItsProgramHasEnded() throws Exception {
        Path works = home.resolve("works");
        // The program takes a while to terminate, and exits by itself if it gets no signal.
        String program = "trap 'sleep 3; rm " + works + "; exit' TERM; touch " + works
                + "; for i in $(seq 300); do sleep 0.1; done";
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 1)) {
            cluster.startAll();
            cluster.awaitLeader(Duration.ofSeconds(60));
            String endpoints = cluster.clients().get(1L).toString();
            Process holder = Shell.process("lock", "--endpoints", endpoints, "mine", "sh", "-c", program)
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
