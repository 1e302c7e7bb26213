package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.MetricsPage.failuresOf;
import static dev.seaworthy.cli.typed.MetricsPage.metrics;
import static dev.seaworthy.cli.typed.ServiceProcesses.IDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.typed.ServiceProcesses.Code;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The README's service with a bug, on three processes. */
@Tag("e2e")
@Timeout(300)
class CorrectedServiceTest {
    private static final long HUGE = 1L << 40;

    interface Shop extends StockTest.Stock {
        Table<String, String> LABELS = Table.of("labels", String.class, String.class);

        record Rows(List<Long> amounts, List<String> labels) {}

        /** Writes a value that no other JVM would compute. */
        String label(String item);

        @Query
        Rows rows();
    }

    static class Corrected implements Shop {
        static final Service<Shop> SERVICE = Service.of(Shop.class, Corrected::new, StockTest.Rules.ITEMS);

        private final Transaction tx;

        Corrected(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public long add(String item, long amount) {
            return new StockTest.Rules(tx).add(item, amount);
        }

        @Override
        public String label(String item) {
            return tx.put(LABELS, item, "process " + ProcessHandle.current().pid());
        }

        @Override
        public Rows rows() {
            return new Rows(
                    tx.scan(StockTest.Rules.ITEMS).values().toList(),
                    tx.scan(LABELS).values().toList());
        }
    }

    /** Throws after its write. If the corrected rules ran that command again, it would succeed. */
    static final class Faulty extends Corrected {
        static final Service<Shop> SERVICE = Service.of(Shop.class, Faulty::new, StockTest.Rules.ITEMS);

        Faulty(Transaction tx) {
            super(tx);
        }

        @Override
        public long add(String item, long amount) {
            return Math.toIntExact(super.add(item, amount));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER_IN_MEMORY", "MEMBER_ON_DISK"})
    @DefaultCases(2)
    void bugCorrectionAndKillChangeNoRow(ServiceProcess.Kind kind, @TempDir Path home) throws Exception {
        try (ServiceProcesses cluster = new ServiceProcesses(home, kind)) {
            cluster.form(Code.current(Faulty.class));
            ServiceClient<Shop> client = cluster.client(Shop.class);
            Shop shop = client.blocking();
            assertEquals(5, shop.add("tea", 5));
            List<String> labels = List.of(shop.label("tea"));

            assertOnlyTheCallFails(cluster, shop);
            assertEquals(6, shop.add("tea", 1));
            assertRows(cluster, client, new Shop.Rows(List.of(6L), labels));

            Code corrected = Code.current(Corrected.class);
            for (int id : IDS) {
                cluster.deploy(id, corrected);
            }
            assertEquals(HUGE, shop.add("water", HUGE));
            Shop.Rows rows = new Shop.Rows(List.of(6L, HUGE), labels);
            assertRows(cluster, client, rows);

            cluster.killAll();
            cluster.startAll(corrected);
            cluster.awaitHealth();
            assertRows(cluster, client, rows);
        }
    }

    private static void assertOnlyTheCallFails(ServiceProcesses cluster, Shop shop) throws Exception {
        CallFailedException failure = assertThrows(CallFailedException.class, () -> shop.add("tea", HUGE));
        assertEquals(StateMachineException.Kind.REFUSED, failure.kind());
        assertTrue(failure.getMessage().matches("(?s).*\\badd\\b.*ArithmeticException.*"), failure.getMessage());

        // The leader may have changed since the call.
        Optional<String> log = Optional.empty();
        for (int id : IDS) {
            if (metrics(cluster.clientAddress(id)).contains(failuresOf("add") + " 1.0")) {
                log = Optional.of(cluster.log(id));
            }
        }
        assertTrue(log.isPresent(), "no member has counted the failure");
        assertTrue(log.get().contains("at " + Faulty.class.getName() + ".add("), log.get());
    }

    private static void assertRows(ServiceProcesses cluster, ServiceClient<Shop> client, Shop.Rows expected) {
        assertEquals(expected, client.blocking().rows());
        for (int id : IDS) {
            assertEquals(
                    expected, cluster.replica(id, Shop.class, client.position()).rows(), "member " + id);
        }
    }
}
