package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.files.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts nodes on empty directories, with etcd's flags. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FirstStartTest {
    private static final String EXISTING = "--initial-cluster-state=existing";

    @TempDir
    Path home;

    private final List<Process> processes = new ArrayList<>();
    private Map<String, String> environment = Map.of();
    private List<HostPort> ports;

    @AfterEach
    void killProcesses() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    private Path data(int node) {
        return home.resolve("data-" + node);
    }

    private String client(int node) {
        return ports.get(2 + node).toString();
    }

    private Process start(int node, String... flags) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), ClassCache.jvmOption()));
        command.addAll(NodeJvm.OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), NodeJvm.MAIN, "node"));
        command.addAll(List.of(
                "--name=n" + node,
                "--data-dir=" + data(node),
                "--initial-cluster=n1=http://%s,n2=http://%s,n3=http://%s"
                        .formatted(ports.get(0), ports.get(1), ports.get(2)),
                "--listen-client-urls=http://" + client(node),
                "--stop-at-end-of-input"));
        command.addAll(List.of(flags));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    /** Reads the output of a node up to the first line with this text, and returns that line. */
    private static String awaitLine(Process process, String text) throws IOException {
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder earlier = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.contains(text)) {
                return line;
            }
            earlier.append(line).append('\n');
        }
        throw new AssertionError("the node ended without \"" + text + "\":\n" + earlier);
    }

    @Test
    @Tag("e2e")
    void threeNodesFormAClusterAndAWipedOneJoinsOnlyAsANewMember() throws Exception {
        ports = TestPorts.free(6);
        Process first = start(1);
        String waiting = awaitLine(first, "waiting for");
        assertTrue(waiting.contains(ports.get(1) + " (") && waiting.contains(ports.get(2) + " ("), waiting);
        Process second = start(2);
        Process third = start(3);
        for (Process node : List.of(first, second, third)) {
            awaitLine(node, "serves clients");
        }
        Shell.run("put", "key", "value", "--endpoints", client(1), "--timeout", "60s")
                .expect(0);
        String value = Shell.run("get", "key", "--endpoints", client(3), "--timeout", "60s")
                .expect(0)
                .out();
        assertTrue(value.contains("value"), value);

        third.destroyForcibly().waitFor();
        long cluster = DataDirectory.identityOf(data(3)).clusterId();
        Directories.delete(data(3));
        Process wiped = start(3);
        String refusal = awaitLine(wiped, "already runs in cluster " + cluster);
        assertTrue(refusal.contains("seaworthy member add --peer " + ports.get(2)), refusal);
        assertEquals(2, wiped.waitFor());
        // It records its refusal if a member calls it before one answers it.
        try (Stream<Path> files = Files.walk(data(3))) {
            Path recorded = data(3).resolve("formation/refusal");
            assertEquals(List.of(), files.filter(it -> !recorded.startsWith(it)).toList());
        }

        member("remove 3");
        awaitLine(start(3, EXISTING), "The cluster has no member at " + ports.get(2));
        member("add --learner --peer " + ports.get(2));
        Process joined = start(3, EXISTING);
        awaitLine(joined, "node 4 serves clients");
        // Refused until the learner has caught up.
        String error;
        do {
            error = Shell.run("member", "promote", "4", "--timeout", "60s", "--endpoints", client(1))
                    .err();
        } while (error.contains("in sync with leader"));
        assertEquals("", error);
        assertEquals(
                value,
                Shell.run("get", "key", "--endpoints", client(3), "--timeout", "60s")
                        .expect(0)
                        .out());

        joined.destroyForcibly().waitFor();
        Directories.delete(data(3));
        awaitLine(start(3, EXISTING), "cannot rejoin under its old id");
        member("remove 4");
        member("add --peer " + ports.get(2));
        Process last = start(3);
        awaitLine(last, "node 5 serves clients");

        Shell.run("get", "key", "--endpoints", client(3), "--timeout", "60s").expect(0);
        member("remove 5");
        awaitLine(last, "stopped, node 5 has been removed");
        assertEquals(0, last.waitFor());

        // systemd would restart it forever if it exited without a report. The warning shows the attempt.
        environment = Map.of("NOTIFY_SOCKET", home.resolve("no-socket").toString());
        Process restarted = start(3);
        awaitLine(restarted, "cannot notify systemd");
        awaitLine(restarted, "stopped, node 5 has been removed");
        assertEquals(0, restarted.waitFor());
    }

    @Test
    @Tag("e2e")
    void rootPasswordEnablesAuthenticationBeforeANewClusterServes() throws Exception {
        ports = TestPorts.free(6);
        environment = Map.of("ETCD_ROOT_PASSWORD", "secret");
        // The founders have their data, but are killed before they can have elected a leader.
        String slow = "--election-timeout=50000";
        for (Process node : List.of(start(1, slow), start(2, slow), start(3, slow))) {
            awaitLine(node, "enabling authentication");
        }
        for (Process node : processes) {
            node.destroyForcibly().waitFor();
        }

        for (Process node : List.of(start(1), start(2), start(3))) {
            awaitLine(node, "serves clients");
        }

        put(1).expect(2);
        put(2, "--user", "root:wrong").expect(2);
        put(3, "--user", "root:secret").expect(0);
    }

    @Test
    @Tag("e2e")
    void rootPasswordDoesNotLockOutTheClientsOfAnExistingCluster() throws Exception {
        ports = TestPorts.free(6);
        Process first = start(1);
        for (Process node : List.of(first, start(2), start(3))) {
            awaitLine(node, "serves clients");
        }
        first.destroyForcibly().waitFor();

        environment = Map.of("ETCD_ROOT_PASSWORD", "secret");
        awaitLine(start(1), "authentication is DISABLED");

        put(1).expect(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("e2e")
    void founderThatWasKilledDoesNotLockOutClientsLater(boolean wasEnabled) throws Exception {
        ports = TestPorts.free(6);
        Map<String, String> withPassword = Map.of("ETCD_ROOT_PASSWORD", "secret");
        environment = withPassword;
        String slow = "--election-timeout=50000";
        for (Process node : List.of(start(1, slow), start(2, slow), start(3, slow))) {
            awaitLine(node, "enabling authentication");
        }
        for (Process node : processes) {
            node.destroyForcibly().waitFor();
        }

        environment = wasEnabled ? withPassword : Map.of();
        for (Process node : List.of(start(2), start(3))) {
            awaitLine(node, "serves clients");
        }
        if (wasEnabled) {
            Shell.run("auth", "disable", "--user=root:secret", "--timeout=60s", "--endpoints", client(2))
                    .expect(0);
        } else {
            Process withoutPassword = start(1);
            awaitLine(withoutPassword, "serves clients");
            withoutPassword.destroyForcibly().waitFor();
        }

        environment = withPassword;
        awaitLine(start(1), "authentication is DISABLED");
        put(1).expect(0);
    }

    private Shell.Outcome put(int node, String... more) {
        List<String> arguments =
                new ArrayList<>(List.of("put", "k", "v", "--timeout=60s", "--endpoints", client(node)));
        arguments.addAll(List.of(more));
        return Shell.run(arguments.toArray(String[]::new));
    }

    private void member(String arguments) {
        Shell.run(("member " + arguments + " --timeout 60s --endpoints " + client(1)).split(" ", -1))
                .expect(0);
    }

    @Test
    void optionsThatDescribeExistingDataPreventAFormation() {
        for (String option : List.of("--initial-cluster-state=existing", "--cluster-id=7", "--id=1")) {
            String error = Shell.run("node", "--data-dir=" + data(1), "--listen-peer-urls=http://127.0.0.1:0", option)
                    .expect(2)
                    .err();
            assertTrue(error.contains("holds no data") && error.contains(option.replaceFirst("=.*", "")), error);
            assertFalse(Files.exists(data(1)));
        }
    }
}
