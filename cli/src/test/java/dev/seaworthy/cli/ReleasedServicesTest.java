package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.ReleasedLedger.Entry;
import dev.seaworthy.cli.ReleasedLedger.Kind;
import dev.seaworthy.cli.ReleasedLedger.Rules;
import dev.seaworthy.cli.ReleasedLedger.Source;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** As {@link ReleasedDataTest}, for members and backups that have run {@link ReleasedLedger}. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
class ReleasedServicesTest {
    private static final String IN_MEMORY = "in-memory";
    private static final String ON_DISK = "on-disk";

    @TempDir
    Path home;

    @BeforeEach
    void unpack() throws IOException {
        ReleasedDataTest.unzip(ReleasedDataTest.FOURTH.resolveSibling("0.5.0").resolve("services.zip"), home);
    }

    @ParameterizedTest
    @ValueSource(strings = {IN_MEMORY, ON_DISK})
    void memberKeepsItsTablesEventsAndTimer(String kind) throws Exception {
        assertResumes(kind, home.resolve(kind), Nodes.freeAddresses(1).get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {IN_MEMORY, ON_DISK})
    void backupKeepsTheTablesEventsAndTimer(String kind) throws Exception {
        String peer = ReleasedDataTest.restore(home.resolve("backup-" + kind), home.resolve("new"));
        assertResumes(kind, home.resolve("new/node-1/data"), peer);
    }

    /** The last payment is replayed from the log, so its time and its random number must be derived as they were. */
    private void assertResumes(String kind, Path data, String peer) throws Exception {
        RaftServerBuilder builder = RaftServer.builder()
                .directory(data)
                .nodeId(1)
                .members("1=" + peer)
                .clientAddress("127.0.0.1:0")
                .requestTimeout(Duration.ofSeconds(60));
        if (kind.equals(IN_MEMORY)) {
            builder.stateMachine(Rules.SERVICE.inMemory());
        } else {
            builder.durableStateMachine(Rules.SERVICE.onDisk());
        }
        BlockingQueue<Entry> events = new LinkedBlockingQueue<>();
        try (RaftServer server = builder.start()) {
            ServiceClient<ReleasedLedger> client = ServiceClient.of(ReleasedLedger.class, server);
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
                String status = Shell.run(
                                "status",
                                "--endpoints=" + server.clientAddress().orElseThrow())
                        .expect(ExitCode.CLEAN)
                        .out();
                assertTrue(status.contains("The log has commands"), status);
            }
        }
    }
}
