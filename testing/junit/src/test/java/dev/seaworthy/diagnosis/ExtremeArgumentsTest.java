package dev.seaworthy.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every script here is harmless, so only the arguments that the simulation adds can show the mistakes. */
@Tag("slow")
class ExtremeArgumentsTest {
    private static final String LINE = " at ExtremeArgumentsTest.java:\\d+.*";

    record Seat(int row, Optional<String> name) {
        Seat {
            if (row < 0) {
                throw new IllegalArgumentException("no such row");
            }
        }
    }

    interface Hall {
        Table<String, Instant> HOLDS = Table.of("holds", String.class, Instant.class);

        void hold(String name, Duration life);

        void book(List<Seat> seats, long price);

        @OnTimer
        void settle(long price);

        @Query
        long share(String name, int parts);
    }

    static class Correct implements Hall {
        final Transaction tx;

        Correct(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public void hold(String name, Duration life) {
            if (life.isNegative() || life.toDays() > 1) {
                throw new RejectedException("too long");
            }
            tx.put(HOLDS, name, tx.now().plus(life));
        }

        @Override
        public void book(List<Seat> seats, long price) {
            tx.schedule("settle " + tx.nextId("booking"), Duration.ofHours(1), Hall.class, it -> it.settle(price));
        }

        @Override
        public void settle(long price) {}

        @Override
        public long share(String name, int parts) {
            return 0;
        }
    }

    private static ServiceSimulation<Hall> simulation(Function<Transaction, Hall> rules) {
        return ServiceSimulation.of(Service.of(Hall.class, rules)).calls((hall, turn) -> {
            hall.hold("ann", Duration.ofSeconds(1));
            hall.book(List.of(new Seat(1, Optional.of("ann"))), 5);
            hall.share("ann", 2);
        });
    }

    private static List<String> warnings(ServiceSimulation<?> simulation) {
        List<String> warnings = new ArrayList<>();
        assertTrue(simulation
                .inOneGroup()
                .seeds(1, 1)
                .onWarning(warnings::add)
                .run()
                .isClean());
        return withoutSecondJvm(warnings);
    }

    private static List<String> withoutSecondJvm(List<String> warnings) {
        return warnings.stream().filter(it -> !it.contains("second JVM")).toList();
    }

    private static Hall unbounded(Transaction tx) {
        return new Correct(tx) {
            @Override
            public void hold(String name, Duration life) {
                tx.put(HOLDS, name, tx.now().plus(life));
            }
        };
    }

    private static ServiceSimulation<Hall> pricing(LongConsumer work) {
        return simulation(tx -> new Correct(tx) {
            @Override
            public void book(List<Seat> seats, long price) {
                work.accept(price);
            }
        });
    }

    @Test
    void businessErrorsLimitsAndRefusingConstructorsPassAStrictSimulation() {
        assertEquals(List.of(), warnings(simulation(Correct::new).strict()));
    }

    @Test
    void hugeDurationIsReportedOncePerExceptionInOneGroupAndInMany() {
        ServiceSimulation<Hall> simulation = simulation(ExtremeArgumentsTest::unbounded);
        List<String> inOne = warnings(simulation);
        assertLinesMatch(
                List.of(
                        ".*argument 2, hold\\(\"ann\", PT\\d+H.*\\) threw java.time.DateTimeException.*" + LINE,
                        ".*argument 2, hold\\(\"ann\", PT\\d+H.*\\) threw java.lang.ArithmeticException.*" + LINE),
                inOne);

        List<String> inMany = new ArrayList<>();
        simulation
                .inManyGroups()
                .groupsAtMost(1)
                .seeds(1, 1)
                .onWarning(inMany::add)
                .run();
        assertEquals(inOne, withoutSecondJvm(inMany));
    }

    @Test
    void strictSimulationFailsUnlessScratchChecksAreOmitted() {
        ServiceSimulation<Hall> strict =
                simulation(ExtremeArgumentsTest::unbounded).strict();
        String message = assertThrows(AssertionError.class, strict.inOneGroup().seeds(1, 1)::run)
                .getMessage();
        assertTrue(message.contains("DateTimeException"), message);
        assertTrue(strict.inOneGroup().seeds(1, 1).withoutScratchChecks().run().isClean());
    }

    @Test
    void collectionsAndTheComponentsOfTheirRecordsAreVaried() {
        assertLinesMatch(
                List.of(
                        ".*book\\(\\[], 5\\) threw .*IndexOutOfBoundsException.*",
                        ".*row, book\\(\\[Seat\\[row=0, name=\"ann\"]], 5\\) threw .*ArithmeticException.*",
                        ".*name, book\\(\\[Seat\\[row=1, name=empty]], 5\\) threw .*NoSuchElementException.*"),
                warnings(simulation(tx -> new Correct(tx) {
                    @Override
                    public void book(List<Seat> seats, long price) {
                        tx.nextId(seats.get(0).name().orElseThrow()
                                + price / seats.get(0).row());
                    }
                })));
    }

    @Test
    void timersFireAndQueriesSeeTheStateOfTheScripts() {
        assertLinesMatch(
                List.of(
                        ".*book\\(.*, 0\\) was accepted, and then the timer settle\\(0\\) threw .*by zero" + LINE,
                        ".*share\\(\"ann\", 0\\) threw .*by zero" + LINE),
                warnings(simulation(tx -> new Correct(tx) {
                    @Override
                    public void settle(long price) {
                        tx.nextId("class " + 100 / price);
                    }

                    @Override
                    public long share(String name, int parts) {
                        return tx.contains(HOLDS, name) ? 100 / parts : 0;
                    }
                })));
    }

    @Test
    void allocationThatGrowsWithAnArgumentEndsLongBeforeTheHeapIsFull() {
        long[] largest = {0};
        List<String> warnings = warnings(pricing(price -> {
            largest[0] = Math.max(largest[0], price);
            List<byte[]> coins = new ArrayList<>();
            while (coins.size() < price) {
                coins.add(new byte[100]);
            }
        }));
        assertLinesMatch(List.of("book\\(.*, 5\\) needs more than .* argument 2 approaches 922\\d+:.*"), warnings);
        assertEquals(1_000_000, largest[0]);
    }

    @Test
    void endlessLoopIsAWarning() {
        assertLinesMatch(List.of("book\\(.*, 5\\) needs more than .* argument 2 is 0:.*"), warnings(pricing(price -> {
            // Newer JDKs cannot stop a thread, and this one must not outlive the test.
            while (price == 0 && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        })));
    }

    @Test
    void rulesWithSideEffectsGetOnlyTheArgumentsOfTheScripts() {
        ServiceSimulation<Hall> simulation = simulation(tx -> new Correct(tx) {
            @Override
            public long share(String name, int parts) {
                return 100 / parts;
            }

            @Override
            public void settle(long price) {
                if (price != 5) {
                    tx.nextId("file " + new File("").exists());
                }
            }
        });
        assertLinesMatch(
                List.of(".*settle calls File.exists, .*publish an event.*", "extreme arguments were not tried.*"),
                warnings(simulation));
        assertThrows(IllegalStateException.class, simulation.strict()::inOneGroup);
        assertEquals(List.of(), warnings(simulation.withoutCodeCheck()));
    }
}
