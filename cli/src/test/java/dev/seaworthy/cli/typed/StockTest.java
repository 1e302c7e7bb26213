package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.sim.testing.Failure;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of the README. */
@Tag("slow")
class StockTest {
    interface Stock {
        long add(String item, long amount);
    }

    record Rules(Transaction tx) implements Stock {
        static final Table<String, Long> ITEMS = Table.of("items", String.class, Long.class);
        static final Service<Stock> SERVICE = Service.of(Stock.class, Rules::new);

        @Override
        public long add(String item, long amount) {
            long left = tx.put(ITEMS, item, tx.get(ITEMS, item).orElse(0L) + amount);
            if (left < 0) {
                throw new RejectedException("out of " + item); // undoes the put
            }
            return left;
        }
    }

    @Test
    void runsOnThreeMembers(@TempDir Path data) throws IOException {
        var machine = Rules.SERVICE.onDisk();
        try (var cluster = EmbeddedCluster.start(data, 3, (_, it) -> it.durableStateMachine(machine))) {
            Stock stock = ServiceClient.of(Stock.class, cluster.server(1)).blocking();
            assertEquals(5, stock.add("tea", 5));
        }
    }

    @SimulationTest // 100 simulated clusters with crashes, partitions and disk faults
    void survivesFaults(Trial trial) {
        trial.run(ServiceSimulation.of(Rules.SERVICE)
                .calls((stock, turn) -> stock.add("tea", turn.below(9) - 4))
                .invariant("never negative", StockTest::isNeverNegative));
    }

    static boolean isNeverNegative(Transaction tx) {
        return tx.scan(Rules.ITEMS).values().allMatch(left -> left >= 0);
    }

    record MistakenRules(Transaction tx) implements Stock {
        @Override
        public long add(String item, long amount) {
            long had = tx.get(Rules.ITEMS, item).orElse(0L);
            if (had == 0 && amount < 0) { // the bug: it should be had + amount < 0
                throw new RejectedException("out of " + item);
            }
            return tx.put(Rules.ITEMS, item, had + amount);
        }
    }

    /** Also writes the report from which render-report.sh makes the README's picture. */
    @Test
    void mistakeFailsAsTheReadmeShows() throws IOException {
        Simulation simulation = ServiceSimulation.of(Service.of(Stock.class, MistakenRules::new, Rules.ITEMS))
                .calls((stock, turn) -> stock.add("tea", turn.below(9) - 4))
                .invariant("never negative", StockTest::isNeverNegative)
                .inOneGroup()
                .seeds(1, 1);
        Failure failure = simulation.shrink(simulation.run().failures().getFirst());
        Files.writeString(Path.of("target/stock-report.html"), simulation.report(failure, "mvn test"));

        String readme = Files.readString(Path.of(System.getProperty("seaworthy.home"), "README.md"));
        String shown = readme.split("```text StockTest\\R", -1)[1].split("```", -1)[0];
        assertLinesMatch(
                shown.lines().map(line -> line.equals("...") ? ">>>>" : line),
                failure.toString().lines());
    }
}
