package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertPostponed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Headroom;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.runtime.CallOutcome;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrowthLimitTest {
    private static final Table<Long, String> ROWS = Table.of("rows", Long.class, String.class);
    private static final Outbox<String> MAILS = Outbox.of("mails", String.class);
    private static final GroupOutbox<Runnable> CALLS = GroupOutbox.of("calls", Runnable.class);
    private static final String FULL = "memory budget on node 3";
    private static final long MUCH = 1 << 30;

    private Consumer<Transaction> code;
    private final Service<Runnable> service =
            Service.of(Runnable.class, tx -> () -> code.accept(tx), ROWS, MAILS, CALLS);
    private final Driver driver = new Driver(service.inMemory());

    private void command(Consumer<Transaction> body) {
        driver.hasOutcomes = true;
        code = body;
        driver.client(Runnable.class).run();
    }

    private void leave(long bytes, long reserveBytes, long outboxBytes, boolean isDiskLow) {
        Headroom headroom = new Headroom(3, bytes, reserveBytes, outboxBytes, isDiskLow);
        driver.basis = it -> new Evaluator.Basis(it.version(), it.term(), it.epochMillis(), headroom);
    }

    private static void schedule(Transaction tx) {
        tx.schedule("t", Duration.ZERO, Runnable.class, Runnable::run);
    }

    @Test
    void onlyCallsThatEnlargeTheStateAreRefused() throws Exception {
        command(tx -> LongStream.range(0, 3).forEach(id -> tx.put(ROWS, id, "tea")));
        command(GrowthLimitTest::schedule);
        leave(-1, -1, -1, true);

        assertPostponed(FULL, () -> command(tx -> tx.put(ROWS, 3L, "tea")));
        assertPostponed(FULL, () -> command(tx -> tx.put(ROWS, 0L, "coffee")));
        assertPostponed(FULL, () -> command(tx -> tx.send(MAILS, "tea")));
        code = _ -> {};
        assertPostponed(
                FULL,
                ServiceClient.of(Runnable.class, driver).withIdempotencyKey("k").blocking()::run);

        command(tx -> tx.put(ROWS, 0L, "rum"));
        command(tx -> tx.remove(ROWS, 1L));
        code = GrowthLimitTest::schedule;
        driver.delays.clear();
        driver.fire("t");
        assertEquals(Duration.ZERO, driver.delays.get("t"));
    }

    @Test
    void deletionsAndDeliveriesMayUseTheReserve() {
        command(tx -> tx.put(ROWS, 0L, "tea"));
        leave(0, 10_000, 0, true);
        code = tx -> tx.remove(ROWS, 0L);
        ServiceClient.of(Runnable.class, driver)
                .withIdempotencyKey("k")
                .blocking()
                .run();

        code = tx -> tx.send(MAILS, "tea");
        String delivery = "['$receive',[{'group':2,'outbox':'calls'},{'id':%d,'json':'[\\'run\\',[]]','previous':%d,"
                + "'uuid':'" + new UUID(0, 0) + "','version':1}]]";
        assertTrue(driver.send(delivery.formatted(1, 0)).endsWith("'+ok',true]"));

        // Beyond the reserve, a message is neither executed nor rejected.
        leave(0, 0, 0, false);
        assertTrue(driver.send(delivery.formatted(2, 1)).contains("'-later'"));
        leave(MUCH, MUCH, MUCH, false);
        assertTrue(driver.send(delivery.formatted(2, 1)).endsWith("'+ok',true]"));
    }

    @Test
    void failedTimerWaitsWhileThereIsNoRoomToParkIt() throws Exception {
        ServiceClient<Runnable> client = ServiceClient.of(Runnable.class, driver);
        command(GrowthLimitTest::schedule);
        code = _ -> {
            throw new IllegalStateException("x".repeat(1_000));
        };
        leave(0, MUCH, MUCH, false);
        driver.fire("t");
        assertEquals(List.of(), client.parkedTimers());
        assertEquals(Duration.ofMillis(100), driver.delays.get("t"));

        leave(MUCH, MUCH, MUCH, false);
        driver.fire("t");
        assertEquals(1, client.parkedTimers().size());
    }

    @Test
    void fullOutboxesStopOnlyTheCallsThatSend() {
        leave(MUCH, MUCH, 0, false);
        assertPostponed("the outboxes", () -> command(tx -> tx.send(MAILS, "tea")));
        command(tx -> tx.put(ROWS, 0L, "tea"));
    }

    @Test
    void tablesOnDiskNeedHeapOnlyForTimersButAlsoSpaceOnDisk(@TempDir Path home) throws Exception {
        DurableStateMachine database = service.onDisk().open(home);
        driver.machine = database;
        try {
            leave(0, 0, 0, false);
            command(tx -> tx.send(MAILS, tx.put(ROWS, 0L, "tea")));
            assertPostponed(FULL, () -> command(GrowthLimitTest::schedule));

            leave(MUCH, MUCH, MUCH, true);
            assertPostponed("disks are nearly full", () -> command(tx -> tx.put(ROWS, 1L, "tea")));
            command(tx -> tx.remove(ROWS, 0L));
        } finally {
            database.close();
        }
    }

    @Test
    void outcomesThatAreNotAppliedYetCount() {
        command(_ -> {});
        Evaluator evaluator = Evaluator.of(driver.machine);
        Evaluator.Basis basis = new Evaluator.Basis(1, 1, 0, new Headroom(3, 25_000, MUCH, MUCH, false));
        code = tx -> tx.put(ROWS, tx.nextId("rows"), "x".repeat(10_000));
        Evaluator.Call call = new Evaluator.Call("[\"run\",[]]".getBytes(UTF_8), null, new StateDigest(0, 0), false);

        Evaluator.Batch first = evaluator.begin(basis, _ -> {});
        first.open(List.of());
        Evaluator.Pending pending = new Evaluator.Pending(2, first.evaluate(call));
        Evaluator.Batch second = evaluator.begin(basis, _ -> {});
        second.open(List.of(pending));
        assertEquals(
                List.of(true, false),
                Stream.of(second.evaluate(call), second.evaluate(call))
                        .map(it -> new String(CallOutcome.decode(it).reply(), UTF_8).contains("+ok"))
                        .toList());
    }

    @Test
    void usageFollowsTheRowsAndSurvivesASnapshot() throws Exception {
        command(tx -> tx.remove(ROWS, 0L));
        long empty = Evaluator.of(driver.machine).heapUsage().bytes();
        command(tx -> tx.send(MAILS, tx.put(ROWS, 0L, "x".repeat(100_000))));
        var usage = Evaluator.of(driver.machine).heapUsage();
        assertEquals(List.of(200L, 100L), List.of((usage.bytes() - empty) / 1_000, usage.outboxBytes() / 1_000));

        InMemoryStateMachine restored = service.inMemory();
        restored.restore(new ByteArrayInputStream(driver.snapshot()));
        assertEquals(usage, Evaluator.of(restored).heapUsage());
    }
}
