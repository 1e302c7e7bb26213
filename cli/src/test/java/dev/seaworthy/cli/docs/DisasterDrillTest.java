package dev.seaworthy.cli.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Main;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.embedded.CounterHost;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the manual against processes that are killed. */
@Tag("e2e")
@Timeout(600)
class DisasterDrillTest {
    private static final String PAGE = "docs/operators/disaster-recovery.md";
    private static final List<Integer> NODES = List.of(1, 2, 3);

    private static final String SMALL_HEAP = "-Xmx128m";
    private static final long LARGE_BYTES = 160 << 20;

    /** Their alphabetical order differs from that of the nodes. */
    private static final List<String> NAMES = List.of("etcd-8", "etcd-9", "etcd-10");

    @TempDir
    Path home;

    private final Map<Integer, Process> running = new TreeMap<>();

    /** A command only reports that no process answers. The logs say why. */
    @RegisterExtension
    final TestExecutionExceptionHandler addLogs = (context, failure) -> {
        StringBuilder message = new StringBuilder(String.valueOf(failure.getMessage()));
        for (Map.Entry<Integer, Process> it : running.entrySet()) {
            List<String> lines = Files.readAllLines(log(it.getKey()));
            message.append("\nnode " + it.getKey() + ", " + it.getValue() + ":\n")
                    .append(String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size())));
        }
        throw new AssertionError(message.toString(), failure);
    };

    private List<String> addresses;
    private String endpoints;

    @BeforeEach
    void choosePorts() throws IOException {
        addresses = Nodes.freeAddresses(2 * NODES.size());
        endpoints = String.join(",", addresses.subList(0, NODES.size()));
    }

    @AfterEach
    void killAll() {
        List.copyOf(running.keySet()).forEach(this::kill);
    }

    @Test
    void membersSurviveTheLossOfTwoAndOfAll() throws Exception {
        for (int node : NODES) {
            startMember(node);
        }
        // Member 1 answers when it has applied the write.
        run("put key first --endpoints " + addresses.get(0)).expect(0);
        lose(2);
        lose(3);
        assertTrue(Shell.run("snapshot", "save", home + "/none", "--endpoints", endpoints, "--timeout", "7s")
                .expect(ExitCode.UNAVAILABLE)
                .err()
                .contains("--allow-stale"));
        List<Line> majority = drill(0);
        assertTrue(follow(majority.get(0), 1).err().contains("writes after revision 2 may be missing"));
        kill(1);
        assertEquals(
                1,
                run("snapshot save " + home + "/backup --json --allow-stale --data " + data(1))
                        .expect(0)
                        .json()
                        .get("keys")
                        .asInt());
        follow(majority.get(1), 1);
        follow(majority.get(2), 1);
        startMember(1);
        assertTrue(run("get key --endpoints " + endpoints).expect(0).out().contains("first"));
        long lostRevision = put("second");

        lose(1);
        for (int node : NODES) {
            for (Line line : drill(1)) {
                follow(line, node);
            }
            startMember(node);
        }
        for (int node : NODES) {
            assertTrue(run("get key --endpoints " + addresses.get(node - 1))
                    .expect(0)
                    .out()
                    .contains("first"));
        }
        assertTrue(put("third") > lostRevision);
        assertTrue(run("snapshot restore " + home + "/backup --data-dir " + data(1))
                .expect(ExitCode.BAD_INPUT)
                .err()
                .contains("is not empty, and was not changed"));
    }

    /** Returns the revision of the write. */
    private long put(String value) {
        return run("put key " + value + " --json --endpoints " + endpoints)
                .expect(0)
                .json()
                .findValue("revision")
                .asLong();
    }

    @Test
    void hostsSurviveTheLossOfAGroupsMajorityOfTwoAndOfAll() throws Exception {
        for (int node : NODES) {
            startHost(node);
        }
        run("group create 7 --hosts 1,3 --endpoints " + endpoints).expect(0);
        run("group create 8 --hosts 1,2,3 --endpoints " + endpoints).expect(0);
        assertEquals(List.of("1", "1"), addToBothGroups());
        run("snapshot save " + home + "/backup --all-groups --endpoints " + endpoints)
                .expect(0);

        lose(3);
        follow(drill(2).get(0), 1);
        assertEquals(List.of("2", "2"), addToBothGroups());

        lose(2);
        kill(1);
        follow(drill(3).get(0), 1);
        startHost(1);
        run("group list --endpoints " + endpoints).expect(0);
        follow(drill(3).get(1), 1);
        assertEquals(List.of("3", "3"), addToBothGroups());

        lose(1);
        for (int node : NODES) {
            startHost(node);
        }
        for (int node : NODES) {
            run("group list --endpoints " + addresses.get(node - 1)).expect(0);
        }
        for (Line line : drill(4)) {
            follow(line, 1);
        }
        assertEquals(List.of("2", "2"), addToBothGroups());
    }

    @Tag("release")
    @Test
    void groupThatExceedsEveryHeapIsSavedAndRestored() throws Exception {
        for (int node : NODES) {
            startHost(node);
        }
        run("group create 8 --hosts 1,2,3 --endpoints " + endpoints).expect(0);
        // A restored group needs its database. Of a new one, the backup would have the whole log instead.
        runInSmallHeap("snapshot save empty --group 8 --timeout 2m --endpoints " + endpoints);
        runInSmallHeap("snapshot restore empty --group 7 --hosts 1 --timeout 2m --endpoints " + endpoints);
        assertEquals(List.of("1", "1"), addToBothGroups());
        kill(1);
        lose(3);
        try (RandomAccessFile file =
                new RandomAccessFile(data(1).resolve("state/7-2/current/large").toFile(), "rw")) {
            file.setLength(LARGE_BYTES);
        }
        // The counter's checkpoints leave that file out, so it is read from the stopped host.
        runInSmallHeap("snapshot save backup --group 7 --allow-stale --data " + data(1));
        startHost(1);
        run("group list --endpoints " + addresses.get(0)).expect(0);
        runInSmallHeap("snapshot restore backup --replace --hosts 1 --lost 3 --timeout 2m --endpoints " + endpoints);
        assertEquals(List.of("2", "2"), addToBothGroups());
        assertEquals(LARGE_BYTES, Files.size(data(1).resolve("state/7-4/current/large")));
    }

    private void runInSmallHeap(String line) throws Exception {
        ProcessBuilder command = Shell.process(line.split(" "));
        command.command().add(1, SMALL_HEAP);
        Process process =
                command.directory(home.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private List<String> addToBothGroups() throws IOException {
        try (GroupClient client =
                new GroupClient(ConnectOptions.of(endpoints.split(",")).withTimeout(Duration.ofMinutes(2)))) {
            return Stream.of(7, 8)
                    .map(group -> new String(
                            client.group(group).execute("add".getBytes(UTF_8)).join(), UTF_8))
                    .toList();
        }
    }

    private static List<Line> drill(int number) throws IOException {
        return Line.ofScript(Block.of(Path.of(System.getProperty("seaworthy.home")), PAGE).stream()
                .filter(block -> !block.heldBy().isEmpty())
                .toList()
                .get(number));
    }

    /** Runs a line of the page on a node's machine. */
    private Shell.Outcome follow(Line line, int node) {
        return Shell.run(line.words().stream()
                        .skip(1)
                        .flatMap(word -> switch (word) {
                            case "..." -> Stream.of(endpoints, "--timeout", "2m");
                            case "data" -> Stream.of(data(node).toString());
                            case "backup", "survivor", "." ->
                                Stream.of(home.resolve(word).toString());
                            default -> Stream.of(word);
                        })
                        .toArray(String[]::new))
                .expect(0);
    }

    private static Shell.Outcome run(String command) {
        return Shell.run((command + " --timeout 2m").split(" "));
    }

    private Path data(int node) {
        return home.resolve("data-" + node);
    }

    private Path log(int node) {
        return home.resolve(node + ".log");
    }

    private String peers(IntFunction<String> prefix) {
        return NODES.stream()
                .map(node -> prefix.apply(node) + addresses.get(NODES.size() + node - 1))
                .collect(Collectors.joining(","));
    }

    private void startMember(int node) throws IOException {
        start(
                node,
                Shell.process(
                        "node",
                        "--name=" + NAMES.get(node - 1),
                        "--data-dir=" + data(node),
                        "--initial-cluster=" + peers(it -> NAMES.get(it - 1) + "=http://"),
                        "--listen-client-urls=http://" + addresses.get(node - 1)));
    }

    private void startHost(int node) throws IOException {
        ProcessBuilder host = Shell.process(
                Integer.toString(node), data(node).toString(), peers(it -> it + "="), addresses.get(node - 1));
        Collections.replaceAll(host.command(), Main.class.getName(), CounterHost.class.getName());
        host.command().add(1, SMALL_HEAP);
        start(node, host);
    }

    private void start(int node, ProcessBuilder process) throws IOException {
        running.put(
                node,
                process.redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(log(node).toFile()))
                        .start());
    }

    private void kill(int node) {
        running.remove(node).destroyForcibly().onExit().join();
    }

    private void lose(int node) throws IOException {
        kill(node);
        Directories.delete(data(node));
    }
}
