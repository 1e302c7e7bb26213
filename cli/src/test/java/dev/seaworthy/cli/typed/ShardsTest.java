package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.Shards;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.TableAccess;
import dev.seaworthy.typed.Transaction;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Timeout(120)
class ShardsTest {
    private static final int GROUPS = 5;

    interface Stock {
        long add(String item, long amount);

        void rename(String from, String to);

        @Query
        long ordered(UUID order);

        @Query
        long items();
    }

    record Rules(Transaction tx) implements Stock {
        static final Table<String, Long> ITEMS = Table.of("items", String.class, Long.class);
        static final Table<UUID, Long> ORDERS = Table.of("orders", UUID.class, Long.class);
        static final GroupOutbox<Stock> MOVES = GroupOutbox.of("moves", Stock.class);
        static final KeyRouter ROUTER = new KeyRouter(GROUPS);
        static final Service<Stock> SERVICE =
                Service.of(Stock.class, Rules::new).withTableAccess(TableAccess.WRITE);

        @Override
        public long add(String item, long amount) {
            return tx.put(ITEMS, item, tx.get(ITEMS, item).orElse(0L) + amount);
        }

        @Override
        public void rename(String from, String to) {
            long amount = tx.get(ITEMS, from).orElse(0L);
            tx.put(ITEMS, from, 0L);
            tx.send(MOVES, ROUTER.groupOf(to), it -> it.add(to, amount), it -> it.add(from, amount));
        }

        @Override
        public long ordered(UUID order) {
            return tx.get(ORDERS, order).orElse(0L);
        }

        @Override
        public long items() {
            return tx.scan(ITEMS).keys().count();
        }
    }

    @TempDir
    static Path home;

    private static EmbeddedGroupCluster cluster;
    private static GroupClient client;
    private static ServiceClient<Stock> stock;

    @BeforeAll
    static void createTheGroupsFromTwoClientsAtOnce() throws Exception {
        cluster = EmbeddedGroupCluster.start(home, 2, (id, it) -> it.stateMachines(group -> Rules.SERVICE.inMemory()));
        cluster.servers()
                .forEach(it -> it.addLeadershipListeners(Relay.of(Rules.SERVICE).on(it.client())));
        client = new GroupClient(cluster.connectOptions().withTimeout(Duration.ofMinutes(1)));
        CompletableFuture<Shards> other =
                cluster.server(2).client().shards(GROUPS).createAll(1);
        stock = ServiceClient.of(Stock.class, client.shards(GROUPS).createAll(1).join());
        other.join();
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void clientsRulesAndTheCommandAgreeOnTheGroupOfAKey() throws Exception {
        assertEquals(5, stock.blocking().add("tea", 5));
        assertEquals(
                6,
                ServiceClient.of(Stock.class, client.shards(GROUPS).forKey("tea"))
                        .blocking()
                        .add("tea", 1));
        assertEquals("7", run("call add tea 1 --groups 5").expect(0).out().strip());
        assertTrue(stock.forKey("tea").position() > 0);

        stock.runAsync(it -> it.rename("tea", "coffee")).join();
        while (stock.blocking().add("coffee", 0) != 7) {
            Thread.onSpinWait();
        }
        assertThrows(IllegalArgumentException.class, stock.blocking()::items);
        assertThrows(IllegalStateException.class, stock::position);
        assertThrows(IllegalStateException.class, () -> stock.inTerm(1));
        assertThrows(IllegalArgumentException.class, () -> stock.inGroup(GROUPS + 1));
    }

    @Test
    void rowInAFurtherGroupIsFoundAndAStateMachineOfBytesIsIgnored(@TempDir Path folder) throws Exception {
        StateMachine foreign = new Zeros();
        try (EmbeddedGroupCluster own = EmbeddedGroupCluster.start(
                folder, 1, (_, it) -> it.stateMachines(group -> group == 5 ? foreign : Rules.SERVICE.inMemory()))) {
            GroupClient hosts = own.server(1).client();
            hosts.shards(5).createAll(1).join();
            String item = IntStream.range(0, 99)
                    .mapToObj(it -> "item" + it)
                    .filter(it -> new KeyRouter(4).groupOf(it) == 4)
                    .findFirst()
                    .orElseThrow();
            ServiceClient.of(Stock.class, hosts.group(4)).blocking().add(item, 1);

            Stock ofTwo = ServiceClient.of(Stock.class, hosts.shards(2)).blocking();
            String refusal = assertThrows(CallFailedException.class, () -> ofTwo.add(item, 1))
                    .getMessage();
            assertTrue(refusal.contains("has 4 groups, not 2"), refusal);
            assertEquals(
                    2, ServiceClient.of(Stock.class, hosts.shards(4)).blocking().add(item, 1));
        }
    }

    /** Its queries are numbers, so it throws for that of a service. */
    private static final class Zeros implements StateMachine {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            return command;
        }

        @Override
        public SnapshotView snapshot() {
            return _ -> {};
        }

        @Override
        public void restore(InputStream in) {}

        @Override
        public byte[] query(byte[] query) {
            return new byte[Integer.parseInt(new String(query, StandardCharsets.UTF_8))];
        }
    }

    @Test
    void callWithoutAKeyGoesToEveryGroupOnlyOnRequest() {
        stock.assignGroups().join();
        assertTrue(run("call items --groups 5").expect(2).err().contains("--all-groups"));
        assertEquals(
                GROUPS, run("call items --all-groups").expect(0).out().lines().count());
    }

    @Test
    void anImportChecksAllGroupsFirstAndContinuesInEach() throws Exception {
        UUID order = UUID.fromString("123e4567-e89b-12d3-a456-426614174abc");
        List<String> lines = new ArrayList<>();
        IntStream.range(0, 6_000).forEach(i -> lines.add(row("items", "item" + i, i)));
        lines.add(row("orders", order.toString().toUpperCase(Locale.ROOT), 9));
        long before = items();
        for (String bad :
                List.of(row("items", "x", "\"many\""), row("items", "item7", 1), "{\"sequence\":\"s\",\"value\":1}")) {
            Files.writeString(home.resolve("rows"), String.join("\n", lines) + "\n" + bad);
            String refusal = run("import ~ --groups 5").expect(2).err();
            assertTrue(refusal.contains("line 6002"), refusal);
        }
        assertEquals(before, items());

        Files.write(home.resolve("rows"), lines);
        assertTrue(run("import ~ --groups 5").expect(0).out().contains("6,001 lines"));
        assertEquals(before + 6_000, items());
        assertEquals(9, stock.blocking().ordered(order));
        run("import ~ --groups 5").expect(1);

        // As if the command had been killed before it reached one group.
        long forgotten = Rules.ROUTER.groupOf("item1");
        run("call $forgetImport --group " + forgotten).expect(0);
        IntStream.range(0, 10).forEach(i -> stock.blocking().add("item" + i, 100));
        assertTrue(run("import ~ --groups 5").expect(0).err().contains("continuing"));
        for (int i = 0; i < 10; i++) {
            assertEquals(
                    Rules.ROUTER.groupOf("item" + i) == forgotten ? i : i + 100,
                    stock.blocking().add("item" + i, 0));
        }
    }

    private static long items() {
        return LongStream.rangeClosed(1, GROUPS)
                .map(id -> stock.inGroup(id).blocking().items())
                .sum();
    }

    private static String row(String table, String key, Object value) {
        return "{\"table\":\"" + table + "\",\"key\":\"" + key + "\",\"value\":" + value + "}";
    }

    private static Shell.Outcome run(String command) {
        List<String> words = new ArrayList<>(List.of(("service " + command + " --timeout 60s --endpoints").split(" ")));
        words.replaceAll(it -> it.equals("~") ? home.resolve("rows").toString() : it);
        words.add(cluster.server(1).clientAddress().toString());
        return Shell.run(words.toArray(String[]::new));
    }
}
