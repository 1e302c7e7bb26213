package dev.seaworthy.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every script here is harmless, so only the arguments that the simulation adds can show the mistakes. */
@Tag("slow")
@Tag("release")
class ExtremeArgumentsTest {
    private static final String LINE = " at ExtremeArgumentsTest.java:\\d+.*";
    private static final String NOT_CREATED = "extreme arguments were not tried, because another JVM cannot create .*";
    private static final AtomicLong EXTREME_STEPS = new AtomicLong();
    private static final AtomicLong FIXTURE = new AtomicLong();
    private static final Table<String, Long> SHARES = Table.of("shares", String.class, Long.class);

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

    private static Hall trustingSeats(Transaction tx) {
        return new Correct(tx) {
            @Override
            public void book(List<Seat> seats, long price) {
                tx.nextId(
                        seats.get(0).name().orElseThrow() + price / seats.get(0).row());
            }
        };
    }

    @Test
    void collectionsAndTheComponentsOfTheirRecordsAreVaried() {
        assertLinesMatch(
                List.of(
                        ".*book\\(\\[], 5\\) threw .*IndexOutOfBoundsException.*",
                        ".*row, book\\(\\[Seat\\[row=0, name=\"ann\"]], 5\\) threw .*ArithmeticException.*",
                        ".*name, book\\(\\[Seat\\[row=1, name=empty]], 5\\) threw .*NoSuchElementException.*"),
                warnings(simulation(ExtremeArgumentsTest::trustingSeats)));
    }

    private static Hall dividing(Transaction tx) {
        return new Correct(tx) {
            @Override
            public void settle(long price) {
                tx.nextId("class " + 100 / price);
            }

            @Override
            public long share(String name, int parts) {
                return tx.contains(HOLDS, name) ? 100 / parts : 0;
            }
        };
    }

    @Test
    void timersFireAndQueriesSeeTheStateOfTheScripts() {
        assertLinesMatch(
                List.of(
                        ".*book\\(.*, 0\\) was accepted, and then the timer settle\\(0\\) threw .*by zero" + LINE,
                        ".*share\\(\"ann\", 0\\) threw .*by zero" + LINE),
                warnings(simulation(ExtremeArgumentsTest::dividing)));
    }

    private static Hall allocating(Transaction tx) {
        return new Correct(tx) {
            @Override
            public void book(List<Seat> seats, long price) {
                if (price > 1_000_000) {
                    throw new IllegalStateException("beyond the budget");
                }
                List<byte[]> coins = new ArrayList<>();
                while (coins.size() < price) {
                    coins.add(new byte[100]);
                }
            }
        };
    }

    @Test
    void allocationThatGrowsWithAnArgumentEndsLongBeforeTheHeapIsFull() {
        assertLinesMatch(
                List.of("book\\(.*, 5\\) needs more than .* argument 2 approaches 922\\d+:.*"),
                warnings(simulation(ExtremeArgumentsTest::allocating)));
    }

    private static Hall allocatingWithinBudget(Transaction tx) {
        return new Correct(tx) {
            @Override
            public void book(List<Seat> seats, long price) {
                List<byte[]> coins = new ArrayList<>();
                while (coins.size() < Math.min(price, 100_000)) {
                    coins.add(new byte[100]);
                }
            }
        };
    }

    @Test
    void allocationWithinTheBudgetIsNoWarning() {
        assertEquals(List.of(), warnings(simulation(ExtremeArgumentsTest::allocatingWithinBudget)));
    }

    @SuppressWarnings("LoopConditionChecker") // These loops are meant to be endless.
    private static Hall endless(Transaction tx) {
        return new Correct(tx) {
            @Override
            public void book(List<Seat> seats, long price) {
                while (price == 0) {
                    EXTREME_STEPS.incrementAndGet();
                }
            }

            @Override
            public long share(String name, int parts) {
                List<long[]> shares = new ArrayList<>();
                while (parts == 0) {
                    EXTREME_STEPS.incrementAndGet();
                    shares.add(new long[100]);
                }
                return (long) shares.size() + 100 / (parts + 1);
            }
        };
    }

    @Test
    void endlessLoopsAreWarningsAndLeaveNothingInThisJvm() {
        assertLinesMatch(
                List.of(
                        "book\\(.*, 5\\) needs more than .* argument 2 is 0:.*",
                        "share\\(.*, 2\\) needs more than .* argument 2 is 0:.*"),
                warnings(simulation(ExtremeArgumentsTest::endless)));
        assertEquals(0, EXTREME_STEPS.get());
        assertEquals(0, ProcessHandle.current().children().count());
    }

    private static ServiceSimulation<Hall> pricing(LongConsumer work) {
        return simulation(tx -> new Correct(tx) {
            @Override
            public void book(List<Seat> seats, long price) {
                work.accept(price);
            }
        });
    }

    @SimulationTest(seeds = 1)
    void rulesThatCaptureTheStateOfATestAreCreatedByItsMethod(Trial trial) {
        Set<Long> prices = ConcurrentHashMap.newKeySet();
        List<String> warnings = new ArrayList<>();
        trial.run(pricing(price -> prices.add(100 / price)).inOneGroup().onWarning(warnings::add));
        assertLinesMatch(List.of(".*book\\(.*, 0\\) threw .*by zero" + LINE), warnings);
        assertEquals(Set.of(20L), prices);
    }

    @Test
    void rulesThatNoOtherJvmCanCreateGetOnlyTheArgumentsOfTheScripts() {
        Set<Long> prices = ConcurrentHashMap.newKeySet();
        assertLinesMatch(List.of(NOT_CREATED), warnings(pricing(prices::add)));
        assertEquals(Set.of(5L), prices);
    }

    private static Hall withFixture(Transaction tx) {
        return new Correct(tx) {
            @Override
            public long share(String name, int parts) {
                return 100 / FIXTURE.get();
            }
        };
    }

    @Test
    void rulesThatLackAFixtureInTheOtherJvmAreNotBlamed() {
        FIXTURE.set(1);
        assertLinesMatch(List.of(NOT_CREATED), warnings(simulation(ExtremeArgumentsTest::withFixture)));
    }

    private static Hall withOtherTable(Transaction tx) {
        return new Correct(tx) {
            @Override
            public long share(String name, int parts) {
                return parts == 0 ? tx.get(SHARES, name).orElse(0L) : 0;
            }
        };
    }

    @Test
    void rulesThatLackATableInTheOtherJvmAreNotBlamed() {
        Service<Hall> service = Service.of(Hall.class, ExtremeArgumentsTest::withOtherTable, SHARES);
        assertLinesMatch(
                List.of(NOT_CREATED),
                warnings(ServiceSimulation.of(service).calls((hall, turn) -> hall.share("ann", 2))));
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
