package dev.seaworthy.cli.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of processes grows and loses a host, while a client that knows one address writes to all groups. */
@Tag("e2e")
@Timeout(value = 600, unit = TimeUnit.SECONDS)
class GrowingClusterTest {
    /** A multiple of 4. A thousand take about a minute. */
    private static final int GROUPS = Integer.getInteger("seaworthy.growingGroups", 100);

    private static final int SHARE = GROUPS / 4 * 3;
    private static final int WRITERS = 4;

    @TempDir
    Path home;

    private List<String> addresses;
    private final Map<Integer, Process> processes = new TreeMap<>();
    private final AtomicLongArray acknowledged = new AtomicLongArray(GROUPS + 1);
    private final AtomicBoolean isLoaded = new AtomicBoolean(true);

    /** Its arguments are the node id, the directory, the hosts and its client address. */
    public static final class Host {
        private Host() {}

        public static void main(String[] arguments) throws Exception {
            long nodeId = Long.parseLong(arguments[0]);
            GroupServerBuilder builder = GroupServer.builder()
                    .nodeId(nodeId)
                    .directory(Path.of(arguments[1]))
                    .hosts(arguments[2])
                    .clientAddress(arguments[3])
                    .stateMachines(group -> new MemoryCounter());
            (nodeId > 3 ? builder.join() : builder).start().awaitHalt();
        }
    }

    @AfterEach
    void killHosts() throws InterruptedException {
        for (Process process : processes.values()) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void fourCommandsAddRebalanceAndReplace() throws Exception {
        addresses = Nodes.freeAddresses(10);
        for (int id = 1; id <= 3; id++) {
            start(id, 1, 2, 3);
        }
        try (GroupClient client =
                new GroupClient(ConnectOptions.of(clientAddress(1)).withTimeout(Duration.ofMinutes(2)))) {
            LongStream.rangeClosed(1, GROUPS)
                    .mapToObj(id -> client.createGroup(id, 3))
                    .toList()
                    .forEach(CompletableFuture::join);
            List<CompletableFuture<Void>> writers = IntStream.rangeClosed(1, WRITERS)
                    .mapToObj(first ->
                            CompletableFuture.runAsync(() -> write(client, first), task -> new Thread(task).start()))
                    .toList();
            try {
                start(4, 2, 4);
                run("add", "4", "--peer", peerAddress(4));
                assertEquals(SHARE, run("rebalance").get("moves").asInt());
                processes.get(1).destroyForcibly().waitFor();
                start(5, 3, 5);
                run("add", "5", "--peer", peerAddress(5));
                assertEquals(
                        SHARE, run("replace", "1", "--with", "5").get("moves").asInt());
            } finally {
                isLoaded.set(false);
            }
            writers.forEach(CompletableFuture::join);

            for (int id = 1; id <= GROUPS; id++) {
                assertEquals(
                        acknowledged.get(id),
                        CounterLogic.number(client.group(id).query(new byte[0]).join()),
                        "group " + id);
            }
            JsonNode hosts = run("list");
            assertEquals(List.of("2", "3", "4", "5"), hosts.findValuesAsText("node"));
            assertEquals(Collections.nCopies(4, Integer.toString(SHARE)), hosts.findValuesAsText("replicas"));
        }
    }

    /** Each group has one writer, which therefore knows every result. */
    private void write(GroupClient client, int first) {
        while (isLoaded.get()) {
            for (int id = first; id <= GROUPS; id += WRITERS) {
                long value = CounterLogic.number(
                        client.group(id).execute(CounterLogic.bytes("add")).join());
                assertEquals(acknowledged.incrementAndGet(id), value, "group " + id);
            }
        }
    }

    private void start(int id, int... known) throws IOException {
        processes.put(
                id,
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                ClassCache.jvmOption(),
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Host.class.getName(),
                                Integer.toString(id),
                                home.resolve("host-" + id).toString(),
                                IntStream.of(known)
                                        .mapToObj(it -> it + "=" + peerAddress(it))
                                        .collect(Collectors.joining(",")),
                                clientAddress(id))
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve(id + ".log").toFile())
                        .start());
    }

    private JsonNode run(String... words) {
        List<String> command = new ArrayList<>(List.of("host"));
        command.addAll(List.of(words));
        command.addAll(List.of("--json", "--timeout", "120s", "--endpoints", clientAddress(2)));
        return Shell.run(command.toArray(String[]::new)).expect(0).json();
    }

    private String clientAddress(int id) {
        return addresses.get(2 * id - 2);
    }

    private String peerAddress(int id) {
        return addresses.get(2 * id - 1);
    }
}
