package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.assertFails;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@SuppressWarnings({"UnusedVariable", "UnusedMethod"}) // they are inspected
class DefinitionTest {
    record Order(List<Object> items) {}

    record Late(@Since(2) Instant at) {}

    record Counted(@Since(2) long count) {}

    interface Shop {
        void place(Order order);
    }

    interface Overloaded {
        void add(int amount);

        void add(long amount);
    }

    @Test
    void unsupportedPartIsRefusedByName() {
        assertFails(
                "Order.items in argument1 of Shop.place has the unsupported type java.lang.Object",
                () -> Service.of(Shop.class, tx -> order -> {}));
        assertFails("Overloaded.add is overloaded", () -> Service.of(Overloaded.class, tx -> null));
        assertFails("must be an interface", () -> Service.of(String.class, tx -> ""));
        assertFails(
                "table t.value has the unsupported type java.util.List", () -> define(table(Long.class, List.class)));
        assertFails("cannot be sorted", () -> define(table(Double.class, Long.class)));
        assertFails("make it Optional", () -> define(table(Long.class, Late.class)));
        assertFails("a key cannot change", () -> define(table(Counted.class, Long.class)));
        assertFails("table t.value.count is new in version 2", () -> define(table(Long.class, Counted.class)));
        assertFails("are named t", () -> define(table(Long.class, Long.class), table(Long.class, Long.class)));
        assertFails("no valid name", () -> define(Topic.of("#timers", Long.class)));
    }

    @Test
    void stateInAFieldIsRefused() {
        class Counting implements Runnable {
            private int count;

            @Override
            public void run() {
                count++;
            }
        }
        record Caching(Transaction tx) implements Runnable {
            private static final Map<String, String> CACHE = new HashMap<>();

            @Override
            public void run() {}
        }
        assertFails("Counting.count can hold state", () -> Service.of(Runnable.class, tx -> new Counting()));
        assertFails("Caching.CACHE can hold state", () -> Service.of(Runnable.class, Caching::new));
    }

    @Test
    void annotationOnTheRulesAloneIsRefused() {
        record Annotated(Transaction tx) implements Runnable {
            @OnTimer
            @Override
            public void run() {}
        }
        assertFails("Annotated.run has @OnTimer", () -> Service.of(Runnable.class, Annotated::new));
    }

    private static Declaration table(Class<?> key, Class<?> value) {
        return Table.of("t", key, value);
    }

    private static void define(Declaration... declarations) {
        Service.of(Runnable.class, tx -> () -> {}, declarations);
    }
}
