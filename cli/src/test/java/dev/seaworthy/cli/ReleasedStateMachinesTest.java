package dev.seaworthy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** As {@link ReleasedDataTest}, for members, backups and hosts of many groups that have run {@link ReleasedTally}. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
class ReleasedStateMachinesTest {
    private static final String IN_MEMORY = "in-memory";
    private static final String ON_DISK = "on-disk";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final byte[] ADD = "add".getBytes(UTF_8);
    private static final byte[] QUERY = {};

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {IN_MEMORY, ON_DISK})
    void memberKeepsItsStateEventsAndTimer(String kind) throws Exception {
        ReleasedDataTest.unzip(ReleasedDataTest.THIRD.resolve("members.zip"), home);
        assertResumes(kind, home.resolve(kind), Nodes.freeAddresses(1).get(0), List.of(1, 2, 3, 4, 1004));
    }

    @ParameterizedTest
    @ValueSource(strings = {IN_MEMORY, ON_DISK})
    void backupKeepsTheStateEventsAndTimer(String kind) throws Exception {
        String peer = ReleasedDataTest.restore(ReleasedDataTest.THIRD.resolve("backup-" + kind), home);
        assertResumes(kind, home.resolve("node-1/data"), peer, List.of(1, 2, 3, 1003));
    }

    @ParameterizedTest
    @CsvSource({
        "0.3.0, 4, in-memory, inspect",
        "0.3.0, 4, on-disk, inspect",
        "0.4.0, 6, in-memory, inspect",
        "0.4.0, 6, on-disk, inspect",
        "0.3.0, 8, on-disk, upgrade",
        "0.4.0, 8, in-memory, upgrade",
        "0.4.0, 9, on-disk, migrate --to=segments"
    })
    @DefaultCases({1, 4, 7})
    void hostKeepsItsCatalogAndGroups(String release, int format, String kind, String command) throws Exception {
        ReleasedDataTest.unzip(ReleasedDataTest.THIRD.resolveSibling(release).resolve("hosts.zip"), home);
        Shell.run(Stream.concat(Stream.of(("storage " + command).split(" ")), Stream.of(home + "/" + kind))
                        .toArray(String[]::new))
                .expect(0);
        assertTrue(Files.readString(home.resolve(kind + "/identity")).contains("format " + format));
        try (GroupServer host = startHost(kind, home.resolve(kind));
                GroupClient client = new GroupClient(
                        ConnectOptions.of(host.clientAddress().toString()).withTimeout(PATIENCE))) {
            assertEquals(
                    List.of(7L, 8L),
                    client.groups(0, 10).join().stream()
                            .map(GroupClient.GroupInfo::groupId)
                            .toList());
            assertEquals(26, number(client.group(7).execute(ADD)));
            // The id of a deleted group stays taken.
            assertThrows(CompletionException.class, client.createGroup(9, List.of(1L))::join);

            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (number(client.group(8).query(QUERY)) == 2 && System.nanoTime() - deadline < 0) {
                Thread.sleep(50);
            }
            assertEquals(1002, number(client.group(8).query(QUERY)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {IN_MEMORY, ON_DISK})
    void backupOfAllGroupsIsRestoredIntoANewCluster(String kind) throws Exception {
        ReleasedDataTest.unzip(ReleasedDataTest.FOURTH.resolve("hosts.zip"), home);
        try (GroupServer host = startHost(kind, home.resolve("new"));
                GroupClient client = new GroupClient(
                        ConnectOptions.of(host.clientAddress().toString()).withTimeout(PATIENCE))) {
            Shell.run(
                            "snapshot",
                            "restore",
                            home + "/backup-" + kind,
                            "--timeout=60s",
                            "--endpoints=" + host.clientAddress())
                    .expect(0);
            assertEquals(26, number(client.group(7).execute(ADD)));
            assertEquals(3, number(client.group(8).execute(ADD)));
        }
    }

    private static GroupServer startHost(String kind, Path data) throws IOException {
        List<String> free = Nodes.freeAddresses(2);
        GroupServerBuilder builder = GroupServer.builder()
                .directory(data)
                .nodeId(1)
                .hosts("1=" + free.get(0))
                .clientAddress(free.get(1));
        if (kind.equals(IN_MEMORY)) {
            builder.stateMachines(groupId -> new ReleasedTally.InMemory());
        } else {
            builder.durableStateMachines(groupId -> ReleasedTally.OnDisk::new);
        }
        return builder.start();
    }

    private static RaftServer startMember(String kind, Path data, String peer) throws IOException {
        RaftServerBuilder builder = RaftServer.builder()
                .directory(data)
                .nodeId(1)
                .members("1=" + peer)
                .requestTimeout(PATIENCE);
        if (kind.equals(IN_MEMORY)) {
            builder.stateMachine(new ReleasedTally.InMemory());
        } else {
            builder.durableStateMachine(ReleasedTally.OnDisk::new);
        }
        return builder.start();
    }

    /** @param values the recorded events, and then that of the pending timer */
    private static void assertResumes(String kind, Path data, String peer, List<Integer> values) throws Exception {
        BlockingQueue<Subscription.Event> events = new LinkedBlockingQueue<>();
        try (RaftServer server = startMember(kind, data, peer);
                Subscription subscription = server.subscribe("values", 1, events::add)) {
            subscription.started().get();
            for (int i = 0; i < values.size(); i++) {
                Subscription.Event event = events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                assertNotNull(event, "no event with " + values.get(i));
                assertEquals(i + 1, event.sequence());
                assertEquals(values.get(i).toString(), new String(event.payload(), UTF_8));
            }
            assertEquals(values.get(values.size() - 1) + 1, number(server.execute(ADD, 2)));
        }
    }

    private static long number(CompletableFuture<byte[]> answer) {
        return Long.parseLong(new String(answer.join(), UTF_8));
    }
}
