package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.typed.runtime.CallObserver;
import dev.seaworthy.typed.runtime.Execution;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexTest {
    record User(String city, int badge) {}

    private static final Table<Long, User> USERS = Table.of("users", Long.class, User.class);
    private static final Index<String, Long, User> BY_CITY =
            USERS.index("byCity", String.class, User::city).since(2);
    private static final Index<Integer, Long, User> BY_BADGE = USERS.index("byBadge", Integer.class, User::badge)
            .where(it -> it.badge() > 0)
            .unique()
            .since(2);
    private static final List<String> CITIES = List.of("", "Bern", "Berne", "Oslo");

    @Version(2)
    interface Calls extends Runnable {}

    private Consumer<Transaction> code;
    private final Driver driver = new Driver(serviceWith(BY_CITY, BY_BADGE).inMemory());

    private Service<Calls> serviceWith(Declaration... indexes) {
        Declaration[] all = Stream.concat(Stream.of(USERS), Stream.of(indexes)).toArray(Declaration[]::new);
        return Service.of(Calls.class, tx -> () -> code.accept(tx), all);
    }

    private void command(Consumer<Transaction> body) {
        code = body;
        driver.client(Runnable.class).run();
    }

    private <T> T call(Function<Transaction, T> body) {
        List<T> result = new ArrayList<>();
        command(tx -> result.add(body.apply(tx)));
        return result.get(0);
    }

    /** Fires the pending timers once, and returns how many there were. */
    private int step() throws Exception {
        List<String> due = List.copyOf(driver.effects);
        driver.effects.clear();
        for (String timer : due) {
            driver.fire(timer.substring("schedule ".length()));
        }
        return due.size();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void indexThatIsFilledBetweenWritesEqualsItsTable(boolean onDisk, @TempDir Path home) throws Exception {
        if (onDisk) {
            driver.machine = serviceWith(BY_CITY, BY_BADGE).onDisk().open(home);
        }
        Random random = new Random(1);
        command(tx -> LongStream.range(0, 4_500).forEach(id -> write(tx, id, random)));
        driver.clusterVersion = 2;
        assertFalse(this.<Boolean>call(tx -> tx.isReady(BY_CITY)));
        assertThrows(RejectedException.class, () -> command(tx -> tx.find(BY_CITY, "Oslo")));

        int steps = 0;
        while (step() > 0) {
            steps++;
            command(tx -> random.longs(300, 0, 5_000).forEach(id -> write(tx, id, random)));
            if (driver.machine instanceof DurableStateMachine database) {
                database.commit(0, new byte[1]);
            }
        }

        assertTrue(steps >= 4, steps + " steps");
        command(IndexTest::assertEqualsTable);
        if (driver.machine instanceof DurableStateMachine database) {
            database.close();
        }
    }

    private static void write(Transaction tx, long id, Random random) {
        if (random.nextInt(8) == 0) {
            tx.remove(USERS, id);
        } else {
            tx.put(USERS, id, new User(CITIES.get(random.nextInt(4)), random.nextInt(3) * 10_000 + (int) id - 5_000));
        }
    }

    private static void assertEqualsTable(Transaction tx) {
        List<Map.Entry<Long, User>> rows = tx.scan(USERS).entries().toList();
        assertEquals(
                rows.stream()
                        .sorted(Comparator.comparing(it -> it.getValue().city()))
                        .toList(),
                tx.scan(BY_CITY).values().toList());
        assertEquals(
                rows.stream()
                        .filter(it -> it.getValue().badge() > 0)
                        .sorted(Comparator.comparingInt(it -> -it.getValue().badge()))
                        .toList(),
                tx.scan(BY_BADGE).descending().values().toList());
        for (String city : CITIES) {
            assertEquals(
                    rows.stream()
                            .filter(it -> it.getValue().city().equals(city) && it.getKey() > 100)
                            .toList(),
                    tx.find(BY_CITY, city).after(100L).entries().toList());
        }
    }

    @Test
    void rowWithoutAValidKeyCanBeRemoved() throws Exception {
        driver.hasOutcomes = true;
        command(tx -> tx.put(USERS, 7L, new User("x".repeat(10_000), 0)));
        driver.clusterVersion = 2;
        command(tx -> {});
        step();
        ServiceClient<Calls> client = ServiceClient.of(Calls.class, driver);
        ParkedTimer fill = client.parkedTimers().get(0);
        assertTrue(fill.toString().contains("the row 7 "), fill::toString);

        command(tx -> tx.remove(USERS, 7L));
        client.retryTimer(fill.id());
        step();

        assertTrue(this.<Boolean>call(tx -> tx.isReady(BY_CITY)));
    }

    @Test
    void fillIsReportedWhenItBeginsAndEnds() throws Exception {
        List<String> reports = new ArrayList<>();
        driver.hasOutcomes = true;
        driver.machine = new MemoryMachine(serviceWith(BY_CITY).definition(), new CallObserver() {
            @Override
            public void onAnswered(Execution execution, Execution.Result result) {}

            @Override
            public void onIndexChanged(String name, boolean isReady) {
                reports.add(name + " " + isReady);
            }
        });
        command(tx -> LongStream.range(0, 2_500).forEach(id -> tx.put(USERS, id, new User("Oslo", 0))));
        Sandbox.assertFails("all members have version 2", () -> command(tx -> tx.find(BY_CITY, "Oslo")));
        driver.clusterVersion = 2;
        command(tx -> {});

        assertEquals(List.of(1, 1, 1, 0), List.of(step(), step(), step(), step()));
        assertEquals(List.of("users.byCity false", "users.byCity true"), reports);
    }

    @Test
    void idempotencyKeyIsNotUsedUpWhileTheIndexIsNotReady() throws Exception {
        driver.hasOutcomes = true;
        command(tx -> tx.put(USERS, 7L, new User("Oslo", 0)));
        driver.clusterVersion = 2;
        code = tx -> tx.find(BY_CITY, "Oslo");
        Calls repeatable =
                ServiceClient.of(Calls.class, driver).withIdempotencyKey("k").blocking();

        Sandbox.assertPostponed("is not ready", repeatable::run);
        step();
        repeatable.run();
    }

    @Test
    void boundsOfAScanIncludeOrExcludeAllRowsWithThatKey() {
        driver.clusterVersion = 2;
        command(tx -> LongStream.range(0, 8).forEach(id -> tx.put(USERS, id, new User(CITIES.get((int) id % 4), 0))));

        assertEquals(
                List.of("Berne", "Berne"),
                call(tx -> tx.scan(BY_CITY).after("Bern").before("Oslo").keys().toList()));
        assertEquals(
                List.of("Bern", "Bern"),
                call(tx -> tx.scan(BY_CITY).from("Bern").through("Bern").keys().toList()));
    }

    @Test
    void duplicateChangesNothingAndMayBeCaught() {
        driver.clusterVersion = 2;
        command(tx -> tx.put(USERS, 1L, new User("Bern", 7)));

        assertFails("unique index users.byBadge", () -> command(tx -> tx.put(USERS, 2L, new User("Oslo", 7))));
        command(tx -> {
            assertThrows(RejectedException.class, () -> tx.put(USERS, 2L, new User("Oslo", 7)));
            assertEqualsTable(tx);
            assertEquals(1, tx.size(USERS));
            tx.put(USERS, 1L, new User("Bern", 8));
            tx.put(USERS, 2L, new User("Oslo", 7));
        });

        assertEquals(List.of(2L), call(tx -> tx.find(BY_BADGE, 7).keys().toList()));
        assertEquals(List.of(), call(tx -> tx.find(BY_BADGE, 9).keys().toList()));
    }

    @Test
    void fillNamesTheOlderRowsThatHaveOneUniqueKey() {
        command(tx -> LongStream.of(3, 5).forEach(id -> tx.put(USERS, id, new User("Bern", 7))));
        driver.clusterVersion = 2;
        command(tx -> {});

        Exception failure = assertThrows(Exception.class, this::step);

        assertTrue(failure.getCause().getMessage().startsWith("the rows 3 and 5 have the same key"), failure::toString);
    }

    @Test
    void changedFunctionYieldsNoWrongRowAndChangedSchemaIsRefused() throws Exception {
        driver.clusterVersion = 2;
        command(tx -> tx.put(USERS, 1L, new User("Bern", 7)));
        byte[] snapshot = driver.snapshot();
        Index<String, Long, User> changed =
                USERS.index("byCity", String.class, it -> it.city() + "e").since(2);

        driver.machine = restore(serviceWith(changed, BY_BADGE), snapshot);

        assertEquals(List.of(), call(tx -> tx.find(changed, "Bern").keys().toList()));
        assertFails(
                "index users.byCity was changed from key to unique key",
                () -> restore(serviceWith(BY_CITY.unique(), BY_BADGE), snapshot));
        assertFails("index users.byBadge was removed", () -> restore(serviceWith(BY_CITY), snapshot));
    }

    @Test
    void mistakesInDeclarationsAreNamed() {
        assertFails("two indexes are named users.byCity", () -> serviceWith(BY_CITY, BY_CITY.unique()));
        assertFails("cannot be sorted", () -> serviceWith(USERS.index("byDouble", Double.class, it -> 1.0)));
        assertFails(
                "other is not part of the service",
                () -> serviceWith(Table.of("other", Long.class, User.class).index("a", String.class, User::city)));
    }

    private static InMemoryStateMachine restore(Service<?> service, byte[] snapshot) throws IOException {
        InMemoryStateMachine machine = service.inMemory();
        machine.restore(new ByteArrayInputStream(snapshot));
        return machine;
    }

    @Test
    void clusterThatReplicatesCommandsRefusesAnIdempotencyKey() {
        code = tx -> {};

        assertFails(
                "switched to outcomes",
                ServiceClient.of(Runnable.class, driver).withIdempotencyKey("k").blocking()::run);
    }
}
