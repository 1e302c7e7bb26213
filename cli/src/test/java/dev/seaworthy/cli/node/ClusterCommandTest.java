package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.UnusedAddress;
import dev.seaworthy.cli.common.ExitCode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clusters of processes, and the commands that talk to them. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
class ClusterCommandTest {
    @TempDir
    Path home;

    @Test
    void theDemonstrationKillsALeaderAndLosesNothing() throws Exception {
        Shell.Outcome outcome = Shell.run(
                        "cluster", "--demo", "--data", home.resolve("c").toString())
                .expect(ExitCode.CLEAN);
        assertTrue(outcome.out().contains("was killed with SIGKILL"), outcome::out);
        assertTrue(outcome.out().contains("leads now"), outcome::out);
        assertTrue(outcome.out().contains("0 lost, 0 unexpected"), outcome::out);
        assertTrue(outcome.out().contains("All 3 replicas have the same history"), outcome::out);
        Shell.Outcome again = Shell.run(
                        "cluster", "--demo", "--data", home.resolve("c").toString())
                .expect(ExitCode.BAD_INPUT);
        assertTrue(again.err().contains("needs a new cluster"), again::err);
    }

    @Test
    void otherNodesGoOnWhenOneIsKilled() throws Exception {
        Process cluster = Shell.process("cluster", "--data", home.resolve("c").toString())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader out = cluster.inputReader(StandardCharsets.UTF_8)) {
            String endpoints = firstMatch(out, "status --endpoints (\\S+)");
            firstMatch(out, "status page: (http://\\S+/ui)");
            ProcessHandle.of(Long.parseLong(firstMatch(out, "node 2 is process (\\d+)")))
                    .orElseThrow()
                    .destroyForcibly();
            String config = firstMatch(out, "node 2 has ended.* --config (\\S+)");

            Shell.run("put", "k", "v", "--endpoints", endpoints, "--timeout", "1m")
                    .expect(ExitCode.CLEAN);
            Process again = Shell.process("node", "--config", config)
                    .redirectErrorStream(true)
                    .start();
            try {
                firstMatch(again.inputReader(StandardCharsets.UTF_8), "(node 2 serves clients)");
            } finally {
                again.destroyForcibly().waitFor();
            }
            assertTrue(cluster.isAlive());
        } finally {
            cluster.destroy();
            cluster.waitFor();
        }
    }

    private static String firstMatch(BufferedReader out, String regex) {
        return out.lines()
                .map(Pattern.compile(regex)::matcher)
                .filter(Matcher::find)
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Tag("release")
    @Test
    void interruptedDemonstrationIsNoSuccess() throws Exception {
        Path output = home.resolve("output");
        Process demo = Shell.process(
                        "cluster", "--demo", "--data", home.resolve("c").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            while (demo.isAlive() && !Files.readString(output).contains("writes acknowledged")) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
        } finally {
            demo.destroy();
        }
        int terminated = 128 + 15;
        assertEquals(terminated, demo.waitFor(), Files.readString(output));
    }

    @Test
    void nodeIsAlsoConfiguredByItsEnvironment() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(home.resolve("c"), 1)) {
            assertEquals(1, cluster.clients().size());
            Path file = home.resolve("c/node-1/node.properties");
            ProcessBuilder builder = Shell.process("node", "--stop-at-end-of-input");
            builder.environment().put("SEAWORTHY_NODE_CONFIG", file.toString());
            builder.environment().put("SEAWORTHY_NODE_METRICS", "127.0.0.1:0");
            Process node = builder.start();
            try {
                BufferedReader out =
                        new BufferedReader(new InputStreamReader(node.getInputStream(), StandardCharsets.UTF_8));
                String serving = out.readLine();
                assertTrue(serving.startsWith("node 1 serves clients at "), serving);
                String metrics = out.readLine();
                assertTrue(metrics.startsWith("metrics and probes at 127.0.0.1:"), metrics);
            } finally {
                node.destroyForcibly().waitFor();
            }
            builder.environment().put("SEAWORTHY_NODE_LISTEN_CLENT", "127.0.0.1:1");
            Process slip = builder.start();
            String complaint = new String(slip.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(ExitCode.BAD_INPUT, slip.waitFor());
            assertTrue(complaint.contains("did you mean \"SEAWORTHY_NODE_LISTEN_CLIENT\"?"), complaint);
        }
    }

    @Test
    void theEnvironmentNamesTheClusterOnceForAllCommands() throws Exception {
        ProcessBuilder builder = Shell.process("get", "k", "--timeout", "200ms");
        try (UnusedAddress nobody = new UnusedAddress()) {
            builder.environment().put("SEAWORTHY_ENDPOINTS", nobody.toString());
            assertTrue(complaintOf(builder).contains("no member answers at " + nobody + ": "));
            builder.environment().put("SEAWORTHY_TLS_CERT", "client.pem");
            assertTrue(complaintOf(builder).contains("TLS needs all three"));
        }
    }

    private static String complaintOf(ProcessBuilder builder) throws Exception {
        Process process = builder.start();
        String complaint = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return complaint;
    }

    @Test
    void commandReportsAnUnreachableCluster() throws Exception {
        try (UnusedAddress nobody = new UnusedAddress()) {
            Shell.Outcome outcome = Shell.run("put", "k", "v", "--endpoints", nobody.toString(), "--timeout", "3s")
                    .expect(ExitCode.UNAVAILABLE);
            assertTrue(outcome.err().contains("no member answers at " + nobody), outcome::err);
            assertFalse(outcome.err().contains("\tat "), outcome::err);
        }
    }

    @Test
    void clusterIsCreatedOnlyOnce() throws Exception {
        String[] init = {
            "init", "--dir", home.resolve("c").toString(), "--peers", "1=a:1,2=b:1", "--clients", "1=a:2,2=b:2"
        };
        Shell.Outcome made = Shell.run(init).expect(0);
        assertEquals(2, made.out().lines().count());
        assertTrue(Shell.run(init).expect(ExitCode.BAD_INPUT).err().contains("exists already"));
        try (Stream<Path> folders = Files.list(home.resolve("c"))) {
            assertEquals(
                    List.of("node-1", "node-2"),
                    folders.map(it -> it.getFileName().toString()).sorted().toList());
        }
    }

    @Test
    void createdClusterIsReportedInJson() {
        JsonNode made = Shell.run(
                        "init", "--json", "--cluster-id=7", "--dir=" + home, "--peers=4=a:1", "--clients=4=a:2")
                .expect(0)
                .json();
        assertEquals(7, made.get("clusterId").asLong());
        assertEquals(4, made.at("/nodes/0/node").asLong());
        assertTrue(Files.isRegularFile(Path.of(made.at("/nodes/0/config").asText())));
    }

    @Test
    void nodeThatCannotStartReportsWhy() throws Exception {
        Shell.Outcome noData = Shell.run(
                        "node", "--data", home.resolve("none").toString(), "--peers", "1=a:1", "--clients", "1=a:2")
                .expect(ExitCode.BAD_INPUT);
        assertTrue(noData.err().contains("seaworthy init"), noData::err);
        Shell.run(
                        "init",
                        "--dir",
                        home.resolve("c").toString(),
                        "--peers",
                        "1=127.0.0.1:1",
                        "--clients",
                        "1=127.0.0.1:2")
                .expect(0);
        String file = home.resolve("c/node-1/node.properties").toString();
        Shell.Outcome other = Shell.run("node", "--config", file, "--id", "2").expect(ExitCode.BAD_INPUT);
        assertTrue(other.err().contains("belongs to node 1, not to node 2"), other::err);
        Files.writeString(home.resolve("bad.properties"), "dta=x\n");
        Shell.Outcome bad = Shell.run(
                        "node", "--config", home.resolve("bad.properties").toString())
                .expect(ExitCode.BAD_INPUT);
        assertTrue(bad.err().contains("bad.properties:1: unknown name \"dta\"; did you mean \"data\"?"), bad::err);
    }
}
