package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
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
                throw new RejectedException("out of " + item); // undoes the put, and reaches the caller
            }
            return left;
        }
    }

    @Test
    void runsOnThreeMembers(@TempDir Path data) throws IOException {
        try (var cluster = EmbeddedCluster.start(data, 3, (id, it) -> it.durableStateMachine(Rules.SERVICE.onDisk()))) {
            Stock stock = ServiceClient.of(Stock.class, cluster.server(1)).blocking();
            assertEquals(5, stock.add("tea", 5));
        }
    }

    @SimulationTest // 100 simulated clusters with crashes, partitions and disk faults
    void survivesFaults(Trial trial) {
        trial.run(ServiceSimulation.of(Rules.SERVICE)
                .calls((stock, turn) -> stock.add("tea", turn.below(9) - 4))
                .invariant("never negative", tx -> tx.scan(Rules.ITEMS).values().allMatch(it -> it >= 0)));
    }
}
