package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.junit.typed.ServiceTest;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeatingTest {
    private static final List<String> CUSTOMERS = List.of("ann", "annabel", "bob");

    @Test
    void repeatedRequestBooksOnce() {
        ServiceClient<Seating> client = ServiceTest.of(Seating.Rules.SERVICE).client();

        long id = client.withIdempotencyKey("order 17").blocking().book("ann", 4);
        assertEquals(id, client.withIdempotencyKey("order 17").blocking().book("ann", 4));

        assertEquals(List.of(id), client.blocking().idsOf("ann"));
    }

    @Test
    void noteExpires() {
        ServiceTest<Notes> test = ServiceTest.of(Notes.Rules.SERVICE);
        Notes.Note note = test.service().write("tea", Duration.ofDays(1));
        test.advance(Duration.ofDays(1));
        assertEquals(List.of(note.id()), test.events(Notes.EXPIRED));
        assertTrue(test.read(tx -> tx.get(Notes.Rules.NOTES, note.id())).isEmpty());
    }

    @Tag("slow")
    @SimulationTest(seeds = 20)
    void indexThatAnUpgradeAddsGetsEveryRow(Trial trial) {
        trial.run(ServiceSimulation.of(Seating.Rules.SERVICE)
                .calls((bookings, turn) -> bookings.book(turn.oneOf(CUSTOMERS), turn.below(50)))
                .calls((bookings, turn) -> bookings.cancel(turn.below(30)))
                .invariant("a ready index has every row", SeatingTest::hasEveryRow)
                .upgradingFrom(Seating.Unindexed.SERVICE));
    }

    private static boolean hasEveryRow(Transaction tx) {
        return !tx.isReady(Seating.Rules.BY_CUSTOMER)
                || tx.scan(Seating.Rules.BY_CUSTOMER).keys().count() == tx.size(Seating.Rules.BOOKINGS);
    }

    @Tag("e2e")
    @Timeout(120)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void indexIsFilledAlthoughNoClientWrites(boolean onDisk, @TempDir Path home) throws Exception {
        AtomicReference<Service<?>> code = new AtomicReference<>(Seating.Unindexed.SERVICE);
        try (EmbeddedCluster cluster = EmbeddedCluster.start(home, 1, (id, server) -> {
            var _ = onDisk
                    ? server.durableStateMachine(code.get().onDisk())
                    : server.stateMachine(code.get().inMemory());
        })) {
            long id = ServiceClient.of(Seating.First.class, cluster.server(1))
                    .blocking()
                    .book("ann", 1);
            cluster.stop(1);
            code.set(Seating.Rules.SERVICE);
            Seating bookings =
                    ServiceClient.of(Seating.class, cluster.restart(1)).blocking();

            while (!bookings.isIndexed()) {
                Thread.onSpinWait();
            }

            assertEquals(List.of(id), bookings.idsOf("ann"));
        }
    }

    @Tag("e2e")
    @Timeout(300)
    @ParameterizedTest
    @EnumSource(names = {"MEMBER_IN_MEMORY", "HOST_ON_DISK"})
    @DefaultCases(2)
    @Tag("release")
    void indexAndKeysSurviveAKillOfAllProcesses(ServiceProcess.Kind kind, @TempDir Path home) throws Exception {
        ServiceProcesses.Code indexed = ServiceProcesses.Code.current(Seating.Rules.class);
        try (ServiceProcesses cluster = new ServiceProcesses(home, kind)) {
            cluster.form(ServiceProcesses.Code.current(Seating.Unindexed.class));
            ServiceClient<Seating.First> old = cluster.client(Seating.First.class);
            for (int i = 0; i < 5; i++) {
                old.blocking().bookSeats("bob", 4_000);
            }
            long first = old.withIdempotencyKey("order").blocking().book("ann", 1);
            for (int id : ServiceProcesses.IDS) {
                cluster.deploy(id, indexed);
            }
            Seating bookings = cluster.client(Seating.class).blocking();
            List<Long> ids = new ArrayList<>(List.of(first, bookings.book("ann", 2)));

            cluster.killAll();
            cluster.startAll(indexed);
            cluster.awaitHealth();
            while (!bookings.isIndexed()) {
                ids.add(bookings.book("ann", 3));
            }

            assertEquals(
                    first,
                    cluster.client(Seating.class)
                            .withIdempotencyKey("order")
                            .blocking()
                            .book("ann", 1));
            assertEquals(ids, bookings.idsOf("ann"));
            assertEquals(20_000, bookings.idsOf("bob").size());
        }
    }
}
