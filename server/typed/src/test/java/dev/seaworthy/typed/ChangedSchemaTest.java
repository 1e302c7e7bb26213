package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A renamed component, widened numbers and a new argument, in a rolling upgrade. */
@SuppressWarnings("SameNameButDifferent") // two versions of the same types
class ChangedSchemaTest {
    private static final long LARGE = 1L << 40;

    interface One {
        record Slot(int number) {}

        record Stock(String customer, int count) {}

        Table<Slot, Stock> STOCKS = Table.of("stocks", Slot.class, Stock.class);
        Service<One> SERVICE = Service.of(
                One.class,
                tx -> (slot, count) ->
                        tx.put(STOCKS, new Slot(slot), new Stock("ann", count)).count());

        int store(int slot, int count);
    }

    @Version(2)
    interface Two {
        record Slot(@LongSince(2) @StoredAs("number") long id) {}

        record Stock(
                @StoredAs("customer") String buyer,
                @LongSince(2) long count) {}

        @LongSince(2)
        long store(@LongSince(2) long slot, @LongSince(2) long count, @Since(2) String buyer, @Since(2) long factor);

        @Query
        List<Stock> all();
    }

    record Rules(Transaction tx) implements Two {
        static final Table<Slot, Stock> STOCKS = Table.of("stocks", Slot.class, Stock.class);
        static final Service<Two> SERVICE = Service.of(Two.class, Rules::new);

        @Override
        public long store(long slot, long count, String buyer, long factor) {
            Stock stock = new Stock(buyer.isEmpty() ? "ann" : buyer, count * Math.max(1, factor));
            return tx.put(STOCKS, new Slot(slot), stock).count();
        }

        @Override
        public List<Stock> all() {
            return tx.scan(STOCKS).values().toList();
        }
    }

    private final Driver old = new Driver(One.SERVICE.inMemory());
    private final Driver upgraded = new Driver(Rules.SERVICE.inMemory());

    @Test
    void oldAndNewCodeAgreeUntilTheVersionRises() {
        for (Service<?> leader : List.of(One.SERVICE, Rules.SERVICE, One.SERVICE)) {
            old.leader = leader.inMemory();
            upgraded.leader = old.leader;
            for (String arguments : List.of("1,2", "1", "1,2,'bob'", "1," + LARGE, "-1,2147483647")) {
                String command = "['store',[" + arguments + "]]";
                assertEquals(old.send(command), upgraded.send(command));
                assertArrayEquals(old.snapshot(), upgraded.snapshot());
            }
        }
    }

    @Test
    void newVersionKeepsTheRowsAndTheOldClients() throws IOException {
        old.client(One.class).store(1, 5);
        InMemoryStateMachine machine = Rules.SERVICE.inMemory();
        machine.restore(new ByteArrayInputStream(old.snapshot()));
        upgraded.machine = machine;
        upgraded.clusterVersion = 2;
        Two client = upgraded.client(Two.class);

        assertEquals(LARGE, client.store(LARGE, 1, "", LARGE));
        assertEquals(7, upgraded.client(One.class).store(2, 7));

        assertEquals(
                List.of(new Two.Stock("ann", 5), new Two.Stock("ann", 7), new Two.Stock("ann", LARGE)), client.all());
    }

    @Test
    void commandStatesTheLowestVersionThatCanReadIt() {
        upgraded.clusterVersion = 2;
        Two client = upgraded.client(Two.class);

        client.store(1, 2, "", 0);
        assertEquals(1, upgraded.commandVersion);
        client.store(1, LARGE, "", 0);
        assertEquals(2, upgraded.commandVersion);
        client.store(1, 2, "bob", 0);
        assertEquals(2, upgraded.commandVersion);
    }

    public interface Leading {
        void store(@Since(2) int slot, int count);
    }

    @Test
    void mistakesAreRefusedByName() {
        record Unmarked(String customer, long count) {}
        record Twice(@StoredAs("count") String customer, int count) {}
        record Text(@LongSince(2) String customer) {}
        Driver stored = new Driver(storing(One.Stock.class).inMemory());
        stored.send("['run',[]]");

        assertFails(
                "count was changed from Integer to Long: mark it with @LongSince(2)",
                () -> storing(Unmarked.class).inMemory().restore(new ByteArrayInputStream(stored.snapshot())));
        assertFails("cannot be stored as 'count'", () -> storing(Twice.class));
        assertFails("Text.customer in table stocks.value has @LongSince", () -> storing(Text.class));
        assertFails(
                "argument2 of Leading.store follows a newer argument",
                () -> Service.of(Leading.class, tx -> (slot, count) -> {}));
    }

    private static Service<?> storing(Class<?> type) {
        return Service.of(Runnable.class, tx -> () -> {}, Table.of("stocks", String.class, type));
    }
}
