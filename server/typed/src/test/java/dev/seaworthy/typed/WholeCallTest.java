package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertPostponed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader with new code, in a cluster that still has the old version. */
class WholeCallTest {
    enum Color {
        RED,
        @Since(2)
        BLUE
    }

    sealed interface Shape {}

    record Dot() implements Shape {}

    @Since(2)
    record Line() implements Shape {}

    record Row(
            Color color,
            Shape shape,
            @LongSince(2) long size,
            @Since(2) Optional<String> note) {
        static final Row OLD = new Row(Color.RED, new Dot(), 1, Optional.empty());
        static final Row WITH_NOTE = new Row(Color.RED, new Dot(), 1, Optional.of("new"));
    }

    static final class Refusal extends Exception {
        final transient Row row;

        Refusal(Row row) {
            this.row = row;
        }
    }

    @Version(2)
    interface Calls {
        Row run(boolean fails) throws Refusal;

        void take(Row row, @Since(2) int count);

        @Since(2)
        void added();
    }

    @Version(value = 2, minimum = 2)
    interface Strict extends Calls {}

    private static final Table<Color, Row> ROWS = Table.of("rows", Color.class, Row.class);
    private static final Table<Long, String> ORDERS = Table.of("orders", Long.class, String.class);
    private static final Table<Long, String> ARCHIVE =
            Table.of("archive", Long.class, String.class).since(2);
    private static final Index<String, Long, String> BY_TEXT =
            ORDERS.index("byText", String.class, it -> it).since(2);
    private static final Topic<Row> EVENTS = Topic.of("events", Row.class);
    private static final Topic<Long> NEWS = Topic.of("news", Long.class).since(2);
    private static final Outbox<Row> MAILS = Outbox.of("mails", Row.class);
    private static final Outbox<Long> LETTERS = Outbox.of("letters", Long.class).since(2);
    private static final GroupOutbox<Calls> CALLS = GroupOutbox.of("calls", Calls.class);

    private Consumer<Transaction> code = tx -> tx.put(ORDERS, 1L, "tea");
    private Row answer = Row.OLD;
    private final Driver driver = new Driver(serviceOf(Calls.class).inMemory());
    private final Calls calls = driver.client(Calls.class);

    private final class Rules implements Strict {
        private final Transaction tx;

        Rules(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public Row run(boolean fails) throws Refusal {
            code.accept(tx);
            if (fails) {
                throw new Refusal(answer);
            }
            return answer;
        }

        @Override
        public void take(Row row, int count) {
            code.accept(tx);
        }

        @Override
        public void added() {
            code.accept(tx);
        }
    }

    private Service<?> serviceOf(Class<? super Rules> type) {
        return Service.of(type, Rules::new, ROWS, ORDERS, ARCHIVE, BY_TEXT, EVENTS, NEWS, MAILS, LETTERS, CALLS);
    }

    private static Named<Consumer<Transaction>> use(String name, Consumer<Transaction> effect) {
        return Named.of(name, effect);
    }

    static Stream<Named<Consumer<Transaction>>> newParts() {
        Duration delay = Duration.ofDays(1);
        return Stream.of(
                use("table", tx -> tx.put(ARCHIVE, 1L, "tea")),
                use("topic", tx -> tx.publish(NEWS, 1L)),
                use("outbox", tx -> tx.send(LETTERS, 1L)),
                use("index", tx -> tx.find(BY_TEXT, "tea")),
                use("component of a row", tx -> tx.put(ROWS, Color.RED, Row.WITH_NOTE)),
                use("component of an event", tx -> tx.publish(EVENTS, Row.WITH_NOTE)),
                use("component of a message", tx -> tx.send(MAILS, Row.WITH_NOTE)),
                use("constant in a key", tx -> tx.put(ROWS, Color.BLUE, Row.OLD)),
                use("constant", tx -> tx.put(ROWS, Color.RED, new Row(Color.BLUE, new Dot(), 1, Optional.empty()))),
                use("record", tx -> tx.put(ROWS, Color.RED, new Row(Color.RED, new Line(), 1, Optional.empty()))),
                use("long", tx -> tx.put(ROWS, Color.RED, new Row(Color.RED, new Dot(), 1L << 40, Optional.empty()))),
                use("method of a timer", tx -> tx.schedule("t", delay, Calls.class, Calls::added)),
                use("argument of a timer", tx -> tx.schedule("t", delay, Calls.class, it -> it.take(Row.OLD, 1))),
                use(
                        "component in a timer",
                        tx -> tx.schedule("t", delay, Calls.class, it -> it.take(Row.WITH_NOTE, 0))),
                use("call of a group", tx -> tx.send(CALLS, 2, it -> it.take(Row.OLD, 1), it -> it.take(Row.OLD, 0))),
                use("callback", tx -> tx.send(CALLS, 2, it -> it.take(Row.OLD, 0), it -> it.take(Row.OLD, 1))));
    }

    @BeforeEach
    void placeAnOrder() throws Refusal {
        driver.hasOutcomes = true;
        calls.run(false);
    }

    private String rows() {
        return ((MemoryMachine) driver.machine).dump();
    }

    private void upgrade() throws Exception {
        driver.clusterVersion = 2;
        driver.fire(Evaluator.UPGRADE_TIMER);
        driver.fire("$fillIndex orders.byText");
    }

    @ParameterizedTest
    @MethodSource("newParts")
    void callThatUsesANewPartWaitsForTheUpgradeEvenIfItsRulesCatchThat(Consumer<Transaction> effect) throws Exception {
        Calls withKey =
                ServiceClient.of(Calls.class, driver).withIdempotencyKey("k").blocking();
        List<RuntimeException> caught = new ArrayList<>();
        code = tx -> {
            tx.remove(ORDERS, 1L);
            try {
                effect.accept(tx);
            } catch (RuntimeException e) {
                caught.add(e);
            }
        };
        assertPostponed("version 2", () -> withKey.run(false));
        assertEquals(1, caught.size());
        assertEquals("orders[1]=\"tea\"", rows());
        assertEquals(List.of(), driver.effects);
        assertEquals(List.of(), driver.failures);

        upgrade();
        withKey.run(false);
        assertEquals(1, caught.size());
        assertFalse(rows().contains("orders"), this::rows);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void answerIsNeverCutToTheOldVersion(boolean isError) throws Exception {
        code = tx -> tx.remove(ORDERS, 1L);
        answer = Row.WITH_NOTE;
        assertPostponed("its answer needs version 2", () -> calls.run(isError));
        assertEquals("orders[1]=\"tea\"", rows());

        upgrade();
        assertEquals(answer, isError ? assertThrows(Refusal.class, () -> calls.run(true)).row : calls.run(false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "['added',[]]",
                "['take',[{'color':'RED','shape':{'Dot':{}},'size':1},5]]",
                "['take',[{'color':'BLUE','shape':{'Dot':{}},'size':1}]]",
                "['take',[{'color':'RED','shape':{'Dot':{}},'size':1,'note':'new'}]]"
            })
    void requestThatStatesNoVersionIsCheckedByTheLeader(String request) throws Exception {
        assertTrue(driver.send(request).contains("'-later','this call needs version 2"));
        upgrade();
        assertTrue(driver.send(request).contains("+ok"));
    }

    @Test
    void minimumVersionHoldsForEveryClientAndForTimers() throws Exception {
        code = tx -> tx.schedule("t", Duration.ZERO, Calls.class, it -> it.take(Row.OLD, 0));
        calls.run(false);
        InMemoryStateMachine strict = serviceOf(Strict.class).inMemory();
        strict.restore(new ByteArrayInputStream(driver.snapshot()));
        driver.machine = strict;
        code = tx -> tx.remove(ORDERS, 1L);

        assertPostponed("needs version 2", () -> calls.run(false));
        driver.fire("t");
        assertTrue(rows().contains("tea"), this::rows);

        upgrade();
        driver.fire("t");
        assertEquals("", rows());
    }

    @Test
    void rulesThatAskForTheVersionRunAtOnce() throws Refusal {
        code = tx -> tx.put(tx.version() < 2 ? ORDERS : ARCHIVE, 2L, "milk");
        calls.run(false);
        assertTrue(rows().contains("orders[2]"), this::rows);
    }

    @Test
    void commandInTheLogOfAnEarlierReleaseStillOmitsWhatItsVersionLacks() throws Refusal {
        driver.hasOutcomes = false;
        code = tx -> {
            tx.remove(ORDERS, 1L);
            tx.put(ARCHIVE, 1L, "tea");
            tx.put(ROWS, Color.RED, Row.WITH_NOTE);
        };
        calls.run(false);
        assertEquals("rows[RED]={\"color\":\"RED\",\"shape\":{\"Dot\":{}},\"size\":1}", rows());
    }
}
