package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.ReleasedLedger.Entry;
import dev.seaworthy.cli.ReleasedLedger.Kind;
import dev.seaworthy.cli.ReleasedLedger.Rules;
import dev.seaworthy.cli.ReleasedLedger.Source;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.TableAccess;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** As {@link ReleasedDataTest}, for members, hosts and backups that have run {@link ReleasedLedger}. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
class ReleasedServicesTest {
    private static final String IN_MEMORY = "in-memory";

    /** The archive and the kind of tables. The first four logs have commands, and switch by themselves. */
    static final List<Arguments> MEMBERS = List.of(
            Arguments.of("0.5.0/services.zip", IN_MEMORY),
            Arguments.of("0.5.0/services.zip", "on-disk"),
            Arguments.of("0.6.0/unswitched.zip", IN_MEMORY),
            Arguments.of("0.6.0/unswitched.zip", "on-disk"),
            Arguments.of("0.6.0/services.zip", IN_MEMORY),
            Arguments.of("0.6.0/services.zip", "on-disk"));

    @TempDir
    Path home;

    @ParameterizedTest
    @FieldSource("MEMBERS")
    void memberKeepsItsTablesEventsAndTimer(String archive, String kind) throws Exception {
        unpack(archive);
        assertResumes(kind, home.resolve(kind), Nodes.freeAddresses(1).get(0));
    }

    @ParameterizedTest
    @FieldSource("MEMBERS")
    @DefaultCases({2, 3, 5, 6})
    void backupKeepsTheTablesEventsAndTimer(String archive, String kind) throws Exception {
        unpack(archive);
        String peer = ReleasedDataTest.restore(home.resolve("backup-" + kind), home.resolve("new"));
        assertResumes(kind, home.resolve("new/node-1/data"), peer);
    }

    @ParameterizedTest
    @FieldSource("MEMBERS")
    @DefaultCases({2, 3})
    void restoreIssuesNewNumbersByDefault(String archive, String kind) throws Exception {
        unpack(archive);
        String peer = ReleasedDataTest.restoreWith(home.resolve("backup-" + kind), home.resolve("new"));
        try (RaftServer server = startMember(Rules.SERVICE, kind, home.resolve("new/node-1/data"), peer)) {
            ServiceClient<ReleasedLedger> client = ServiceClient.of(ReleasedLedger.class, server);
            // The pending timer books the fourth.
            while (client.blocking().entries("ann").size() < 4) {
                Thread.sleep(10);
            }
            List<Entry> entries = client.blocking().entries("ann");
            assertEquals(
                    Files.readAllLines(home.resolve("answers-" + kind)),
                    entries.subList(0, 3).stream().map(Entry::toString).toList());
            assertEquals(Kind.FEE, entries.get(3).kind());
            assertTrue(entries.get(3).id() > 1_000_000_000);
            assertEquals(
                    entries.get(3).id() + 1,
                    client.blocking()
                            .pay("ann", BigDecimal.TEN, new Source.Cash())
                            .id());
            Throwable end = assertThrows(
                    CompletionException.class,
                    client.subscribe(ReleasedLedger.BOOKED, 1, _ -> {}).end()::join);
            assertTrue(((StateMachineException) end.getCause()).hasMissedEvents(), end::toString);
            assertLogHasOutcomes(server);
        }
    }

    @ParameterizedTest
    @CsvSource({"in-memory, 8", "on-disk, 9"})
    void hostKeepsItsGroupAndTheHostsOfItsCatalog(String kind, int format) throws Exception {
        unpack("0.6.0/hosts.zip");
        assertTrue(Files.readString(home.resolve(kind + "/identity")).contains("format " + format));
        try (GroupServer host = startHost(Rules.SERVICE, kind, home.resolve(kind))) {
            assertLedger(
                    kind, ServiceClient.of(ReleasedLedger.class, host.client().group(7)));
            JsonNode second = Shell.run(
                            "host", "list", "--json", "--timeout=60s", "--endpoints=" + host.clientAddress())
                    .json()
                    .at("/hosts/1");
            assertEquals("rack-2", second.path("zone").asText(), second::toString);
            assertEquals("127.0.0.1:23792", second.path("clientAddress").asText());
            assertTrue(second.path("drained").asBoolean(), second::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {IN_MEMORY, "on-disk"})
    void hostRunsTheCommandsOfTwoReleasesAgain(String kind) throws Exception {
        unpack("0.6.0/unswitched.zip");
        home = home.resolve("hosts");
        try (GroupServer host = startHost(Rules.SERVICE, kind, home.resolve(kind))) {
            assertLedger(
                    kind, ServiceClient.of(ReleasedLedger.class, host.client().group(7)));
        }
    }

    @Test
    void exportIsImported() throws Exception {
        unpack("0.6.0/services.zip");
        try (RaftServer server = RaftServer.builder()
                .directory(home.resolve("new"))
                .nodeId(1)
                .members("1=" + Nodes.freeAddresses(1).get(0))
                .clientAddress("127.0.0.1:0")
                .requestTimeout(Duration.ofSeconds(60))
                .stateMachine(Rules.SERVICE.withTableAccess(TableAccess.WRITE).inMemory())
                .start()) {
            Shell.run(
                            "service",
                            "import",
                            home.resolve("export.jsonl").toString(),
                            "--suspended",
                            "--timeout=60s",
                            "--endpoints=" + server.clientAddress().orElseThrow())
                    .expect(ExitCode.CLEAN);
            List<Entry> entries =
                    ServiceClient.of(ReleasedLedger.class, server).blocking().entries("ann");
            assertEquals(
                    Files.readAllLines(home.resolve("answers-on-disk")),
                    entries.stream().map(Entry::toString).toList());
        }
    }

    private void assertResumes(String kind, Path data, String peer) throws Exception {
        try (RaftServer server = startMember(Rules.SERVICE, kind, data, peer)) {
            assertLedger(kind, ServiceClient.of(ReleasedLedger.class, server));
            assertLogHasOutcomes(server);
        }
    }

    private static void assertLogHasOutcomes(RaftServer server) {
        String status = Shell.run(
                        "status", "--endpoints=" + server.clientAddress().orElseThrow())
                .expect(ExitCode.CLEAN)
                .out();
        assertTrue(status.contains("The log has outcomes"), status);
    }

    /**
     * If the log has commands, the last payment is run again, so its time and random number must be derived as then.
     */
    private void assertLedger(String kind, ServiceClient<ReleasedLedger> client) throws Exception {
        BlockingQueue<Entry> events = new LinkedBlockingQueue<>();
        try (Subscription subscription = client.subscribe(ReleasedLedger.BOOKED, 1, events::add)) {
            subscription.started().get();
            List<Entry> booked = new ArrayList<>(List.of(events.take(), events.take(), events.take()));
            assertEquals(
                    Files.readAllLines(home.resolve("answers-" + kind)),
                    booked.stream().map(Entry::toString).toList());
            booked.add(events.take());
            assertEquals(Kind.FEE, booked.get(3).kind());
            assertEquals(booked, client.blocking().entries("ann"));
            assertEquals(
                    5,
                    client.blocking()
                            .pay("ann", BigDecimal.TEN, new Source.Cash())
                            .id());
        }
    }

    static RaftServer startMember(Service<?> service, String kind, Path data, String peer) throws IOException {
        RaftServerBuilder builder = RaftServer.builder()
                .directory(data)
                .nodeId(1)
                .members("1=" + peer)
                .clientAddress("127.0.0.1:0")
                .requestTimeout(Duration.ofSeconds(60));
        return (kind.equals(IN_MEMORY)
                        ? builder.stateMachine(service.inMemory())
                        : builder.durableStateMachine(service.onDisk()))
                .start();
    }

    static GroupServer startHost(Service<?> service, String kind, Path data) throws IOException {
        List<String> free = Nodes.freeAddresses(2);
        GroupServerBuilder builder = GroupServer.builder()
                .directory(data)
                .nodeId(1)
                .hosts("1=" + free.get(0))
                .clientAddress(free.get(1))
                .requestTimeout(Duration.ofSeconds(60));
        return (kind.equals(IN_MEMORY)
                        ? builder.stateMachines(groupId -> service.inMemory())
                        : builder.durableStateMachines(groupId -> service.onDisk()))
                .start();
    }

    private void unpack(String archive) throws IOException {
        ReleasedDataTest.unzip(ReleasedDataTest.FOURTH.resolveSibling(archive), home);
    }
}
