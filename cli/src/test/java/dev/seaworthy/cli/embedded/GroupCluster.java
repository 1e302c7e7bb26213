package dev.seaworthy.cli.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** {@link GroupServer}s in this process, on real disks and sockets, and a client for them. */
final class GroupCluster implements AutoCloseable {
    static final List<Long> ALL = List.of(1L, 2L, 3L);

    /** Leaders stay where a test has put them. */
    static final HostOptions OPTIONS = HostOptions.DEFAULT.withBalancesLeaders(false);

    private static final int HOSTS_MAX = 5;

    final GroupClient client;

    private final Path home;
    private final int size;
    private final BiConsumer<Long, GroupServerBuilder> configure;
    private final List<String> addresses = Nodes.freeAddresses(2 * HOSTS_MAX);
    private final Map<Long, GroupServer> running = new ConcurrentSkipListMap<>();

    /** @param configure called with the node id before every start */
    GroupCluster(Path home, int size, BiConsumer<Long, GroupServerBuilder> configure) throws IOException {
        this.home = home;
        this.size = size;
        this.configure = configure;
        LongStream.rangeClosed(1, size)
                .mapToObj(id -> start(builder(id)))
                .toList()
                .forEach(CompletableFuture::join);
        client = new GroupClient(
                ConnectOptions.of(addresses.subList(0, HOSTS_MAX).toArray(String[]::new))
                        .withTimeout(Duration.ofSeconds(60)));
    }

    GroupServerBuilder builder(long nodeId) {
        Map<Long, HostPort> hosts = new TreeMap<>();
        LongStream.rangeClosed(1, Math.max(size, nodeId)).forEach(id -> hosts.put(id, HostPort.parse(peerAddress(id))));
        GroupServerBuilder builder = GroupServer.builder()
                .directory(directory(nodeId))
                .nodeId(nodeId)
                .hosts(hosts)
                .clientAddress(clientAddress(nodeId))
                .options(OPTIONS);
        configure.accept(nodeId, builder);
        return builder;
    }

    /** Starts a server on a thread of its own, because that may wait for the others. */
    CompletableFuture<GroupServer> start(GroupServerBuilder builder) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        GroupServer server = builder.start();
                        running.put(server.nodeId(), server);
                        return server;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> new Thread(task).start());
    }

    void restart(long nodeId) {
        stop(nodeId);
        start(builder(nodeId)).join();
    }

    void stop(long nodeId) {
        Optional.ofNullable(running.remove(nodeId)).ifPresent(GroupServer::close);
    }

    GroupServer server(long nodeId) {
        return running.get(nodeId);
    }

    Path directory(long nodeId) {
        return home.resolve("host-" + nodeId);
    }

    String clientAddress(long nodeId) {
        return addresses.get((int) nodeId - 1);
    }

    String peerAddress(long nodeId) {
        return addresses.get(HOSTS_MAX + (int) nodeId - 1);
    }

    /** The client addresses of the running hosts, for the command. */
    String endpoints() {
        return running.keySet().stream().map(this::clientAddress).collect(Collectors.joining(","));
    }

    /** Runs a command against the running hosts, with {@code ~} for a folder. A recovery is confirmed. */
    Shell.Outcome run(String command, Path folder) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.replaceAll(word -> word.replace("~", folder.toString()));
        words.addAll(
                List.of("--timeout", "60s", "--endpoints", endpoints().isEmpty() ? clientAddress(1) : endpoints()));
        if (command.startsWith("recover")) {
            words.addAll(List.of("--force-new-cluster", "--keep-in", folder.toString(), "--confirm", Consent.WORDS));
        }
        return Shell.run(words.toArray(String[]::new));
    }

    long execute(long groupId, String command) {
        return CounterLogic.number(
                client.group(groupId).execute(CounterLogic.bytes(command)).join());
    }

    /** Damages the command "tomorrow" in the files of a stopped host's log that have this suffix. */
    void flipMarkedEntry(long nodeId, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory(nodeId).resolve("log"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(suffix)).toList()) {
                Files.writeString(file, Files.readString(file, ISO_8859_1).replace("tomorrow", "Tomorrow"), ISO_8859_1);
            }
        }
    }

    long read(long groupId) {
        return CounterLogic.number(client.group(groupId).query(new byte[0]).join());
    }

    void move(long groupId, List<Long> hosts) throws InterruptedException {
        client.moveGroup(groupId, hosts).join();
        awaitPlaced(groupId);
    }

    void awaitPlaced(long groupId) throws InterruptedException {
        CounterLogic.await(() -> !client.groups(groupId - 1, 1).join().get(0).moving());
    }

    /** How many calls have had this outcome, at all running hosts. */
    long requests(String outcome) {
        return (long) running.values().stream()
                .flatMap(server -> server.metrics().collect().stream())
                .filter(it -> it.getMetadata().getName().equals("seaworthy_host_requests"))
                .flatMap(it -> ((CounterSnapshot) it).getDataPoints().stream())
                .filter(it -> outcome.equals(it.getLabels().get("outcome")))
                .mapToDouble(CounterSnapshot.CounterDataPointSnapshot::getValue)
                .sum();
    }

    static void assertFails(StateMachineException.Kind kind, String text, CompletableFuture<?> request) {
        StateMachineException failure = assertInstanceOf(
                StateMachineException.class,
                assertThrows(CompletionException.class, request::join).getCause());
        assertEquals(kind, failure.kind(), failure.getMessage());
        assertTrue(failure.getMessage().contains(text), failure.getMessage());
    }

    @Override
    public void close() {
        client.close();
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
