package dev.seaworthy.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.junit.jqwik.Samples;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.sim.testing.SeededSimulation;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.SimulationResult;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Since;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each check of a typed service finds its mistake, names it, and passes the correct rules. */
@Tag("slow")
class ServiceMistakesTest {
    private static final List<String> NAMES = List.of("ann", "bob");

    interface Bank {
        Table<String, Long> BALANCES = Table.of("balances", String.class, Long.class);
        Topic<String> PAID = Topic.of("paid", String.class);

        long transfer(String from, String to, long amount);

        @Query
        long balance(String name);
    }

    static class Rules implements Bank {
        final Transaction tx;

        Rules(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public long transfer(String from, String to, long amount) {
            if (tx.put(BALANCES, from, balance(from) - amount) < -10) {
                throw new RejectedException("overdrawn");
            }
            announce(to);
            return tx.put(BALANCES, to, balance(to) + credit(amount));
        }

        long credit(long amount) {
            return amount;
        }

        void announce(String to) {
            tx.publish(PAID, to);
        }

        @Override
        public long balance(String name) {
            return tx.get(BALANCES, name).orElse(0L);
        }
    }

    record PlainBank(Transaction tx, Map<String, Long> balances) implements Bank {
        @Override
        public long transfer(String from, String to, long amount) {
            if (balance(from) - amount < -10) {
                throw new RejectedException("in other words");
            }
            tx.publish(PAID, to);
            balances.merge(from, -amount, Long::sum);
            return balances.merge(to, amount, Long::sum);
        }

        @Override
        public long balance(String name) {
            return balances.getOrDefault(name, 0L);
        }
    }

    @Version(2)
    interface NewBank extends Bank {
        @Since(2)
        void close(String name);
    }

    static class NewRules extends Rules implements NewBank {
        NewRules(Transaction tx) {
            super(tx);
        }

        @Override
        long credit(long amount) {
            return tx.version() >= 2 ? amount - 1 : amount;
        }

        @Override
        public void close(String name) {
            tx.remove(BALANCES, name);
        }
    }

    private static <S extends Bank> ServiceSimulation<S> simulation(Class<S> type, Function<Transaction, S> rules) {
        return ServiceSimulation.of(Service.of(type, rules))
                .calls((bank, turn) -> bank.transfer(
                        turn.oneOf(NAMES),
                        turn.oneOf(NAMES),
                        Samples.draw(Arbitraries.longs().between(0, 9), turn)))
                .calls((bank, turn) -> bank.balance(turn.oneOf(NAMES)));
    }

    private static ServiceSimulation<Bank> crediting(LongUnaryOperator credits) {
        return simulation(Bank.class, tx -> new Rules(tx) {
            @Override
            long credit(long amount) {
                return credits.applyAsLong(amount);
            }
        });
    }

    private static Bank plain(Transaction tx) {
        return new PlainBank(tx, new TreeMap<>());
    }

    private static boolean isBalanced(Transaction tx) {
        return tx.scan(Bank.BALANCES).values().mapToLong(it -> it).sum() == 0;
    }

    private static void assertFinds(ServiceSimulation<?> service, String pattern) {
        Simulation simulation = service.inOneGroup().seeds(1, 3);
        String found =
                simulation.shrink(simulation.run().failures().get(0), 100).toString();
        assertTrue(
                Pattern.compile(pattern).matcher(found.replaceAll("\\s+", " ")).find(), found);
    }

    private static void assertPasses(ServiceSimulation<?> service) {
        for (SeededSimulation simulation : List.of(
                service.inOneGroup().withoutScratchChecks().seeds(1, Depth.of(4, 20)),
                service.inManyGroups().withoutScratchChecks().seeds(1, Depth.of(2, 5)))) {
            SimulationResult result = simulation.run();
            assertTrue(result.isClean(), result::toString);
        }
        assertEquals(List.of(), service.untestedMethods());
    }

    @Test
    void correctRulesPassAllChecks() {
        assertPasses(simulation(Bank.class, Rules::new)
                .invariant("balanced", ServiceMistakesTest::isBalanced)
                .specification(ServiceMistakesTest::plain));
    }

    @Test
    void invariantNamesTheCallAndTheState() {
        assertFinds(
                crediting(it -> it == 7 ? 8 : it).invariant("balanced", ServiceMistakesTest::isBalanced),
                "Invariant: 'balanced' does not hold after transfer\\(\"\\w+\", \"\\w+\", 7\\).*balances\\[");
    }

    @Test
    void specificationShowsBothAnswers() {
        assertFinds(
                crediting(it -> it == 7 ? 8 : it).specification(ServiceMistakesTest::plain),
                "AsSpecified: .*, 7\\) was answered with -?\\d+, but by the specification with -?\\d+");
    }

    @Test
    void specificationFindsAForgottenEvent() {
        Function<Transaction, Bank> silent = tx -> new Rules(tx) {
            @Override
            void announce(String to) {}
        };
        assertFinds(
                simulation(Bank.class, silent).specification(ServiceMistakesTest::plain), "lacks the effect Publish");
    }

    @Test
    void specificationFindsATimerWithAnotherCall() {
        assertFinds(
                simulation(Bank.class, tx -> scheduling(tx, "ann")).specification(tx -> scheduling(tx, "bob")),
                "lacks the effect Schedule.*bob.*and has it with .*ann");
    }

    private static Bank scheduling(Transaction tx, String name) {
        return new Rules(tx) {
            @Override
            void announce(String to) {
                tx.schedule("later", Duration.ofHours(1), Bank.class, it -> it.transfer(name, name, 0));
            }
        };
    }

    @Test
    void specificationCanCatchAnExceptionOfItsTransaction() {
        Function<Transaction, Bank> choosing = tx -> new Rules(tx) {
            @Override
            void announce(String to) {
                assertThrows(IllegalArgumentException.class, () -> tx.oneOf(List.of()));
            }
        };
        assertPasses(simulation(Bank.class, choosing).specification(choosing));
    }

    @Test
    void undeclaredExceptionNamesItsLine() {
        assertFinds(
                crediting(it -> 9 / it),
                ", 0\\) threw java.lang.ArithmeticException.* at ServiceMistakesTest.java:\\d+");
    }

    @Test
    void stateOutsideTheTablesMakesReplicasDiffer() {
        AtomicLong calls = new AtomicLong();
        assertFinds(crediting(it -> calls.incrementAndGet()), "StateMachineSafety.*transfer\\(");
    }

    @Test
    void clockOfTheJdkIsFoundAlthoughAllReplicasAgree() {
        ServiceSimulation<Bank> simulation = simulation(Bank.class, tx -> new Rules(tx) {
            @Override
            long credit(long amount) {
                return Instant.now().isAfter(Instant.EPOCH) ? amount : 0;
            }
        });
        String message = assertThrows(IllegalStateException.class, simulation::inOneGroup)
                .getMessage();
        assertTrue(message.contains("credit calls Instant.now"), message);
        assertNotNull(simulation.withoutCodeCheck().inOneGroup());
    }

    @Test
    void correctionWithoutAVersionPassesWithAWarning() {
        Service<Bank> faulty = Service.of(Bank.class, tx -> new Rules(tx) {
            @Override
            long credit(long amount) {
                return amount * amount / amount;
            }
        });
        ServiceSimulation<Bank> corrected = simulation(Bank.class, Rules::new)
                .invariant("balanced", ServiceMistakesTest::isBalanced)
                .specification(ServiceMistakesTest::plain)
                .upgradingFrom(faulty);

        assertPasses(corrected);
        assertWarns(corrected, "transfer behaves differently in the earlier code");
    }

    @Version(2)
    interface AuditedBank extends Bank {
        Table<String, Long> LAST_PAID =
                Table.of("lastPaid", String.class, Long.class).since(2);
    }

    /** Until the upgrade has ended, it postpones each transfer, which the earlier code executes. */
    private static class AuditedRules extends Rules implements AuditedBank {
        AuditedRules(Transaction tx) {
            super(tx);
        }

        @Override
        void announce(String to) {
            super.announce(to);
            tx.put(LAST_PAID, to, 1L);
        }
    }

    private record PlainAuditedBank(Bank bank) implements AuditedBank {
        @Override
        public long transfer(String from, String to, long amount) {
            return bank.transfer(from, to, amount);
        }

        @Override
        public long balance(String name) {
            return bank.balance(name);
        }
    }

    @Test
    void specificationAlsoFollowsTheCallsThatOnlyTheEarlierCodeCanExecute() {
        ServiceSimulation<AuditedBank> audited =
                simulation(AuditedBank.class, AuditedRules::new).specification(tx -> new PlainAuditedBank(plain(tx)));
        assertPasses(audited.upgradingFrom(Service.of(Bank.class, Rules::new)));

        Service<Bank> generous = Service.of(Bank.class, tx -> new Rules(tx) {
            @Override
            long credit(long amount) {
                return amount + 1;
            }
        });
        assertFinds(audited.upgradingFrom(generous), "but by the specification with");
    }

    @Test
    void invariantThatTheEarlierCodeBreaksIsFound() {
        Service<Bank> careless = Service.of(Bank.class, tx -> new Rules(tx) {
            @Override
            long credit(long amount) {
                return amount + 1;
            }
        });
        assertFinds(
                simulation(Bank.class, Rules::new)
                        .invariant("balanced", ServiceMistakesTest::isBalanced)
                        .upgradingFrom(careless),
                "'balanced' does not hold after transfer");
    }

    /** Its clause turns every bug into a business error. */
    interface Holds {
        void hold(int seat);

        @OnTimer
        void expire(int seat) throws RuntimeException;
    }

    private record HoldRules(Transaction tx, Supplier<RuntimeException> failure) implements Holds {
        @Override
        public void hold(int seat) {
            tx.schedule("expire " + seat, Duration.ofMillis(10), Holds.class, it -> it.expire(seat));
        }

        @Override
        public void expire(int seat) {
            throw failure.get();
        }
    }

    private static ServiceSimulation<Holds> expiringWith(Supplier<RuntimeException> failure) {
        return ServiceSimulation.of(Service.of(Holds.class, tx -> new HoldRules(tx, failure)))
                .calls((holds, turn) -> holds.hold((int) turn.below(9)));
    }

    @Test
    void bugInATimerIsNamedWhateverItsClause() {
        assertWarns(expiringWith(IllegalStateException::new), "expire threw java.lang.IllegalStateException");
    }

    @Test
    void bugInATimerWithAWideClauseFailsAStrictSimulation() {
        Simulation strict =
                expiringWith(IllegalStateException::new).strict().inOneGroup().withoutScratchChecks();
        String message =
                assertThrows(AssertionError.class, strict.seeds(1, 3)::run).getMessage();
        assertTrue(message.contains("expire threw java.lang.IllegalStateException"), message);
    }

    @Test
    void businessErrorOfATimerIsAWarning() {
        assertWarns(expiringWith(() -> new RejectedException("gone")), "expire has thrown a business error");
    }

    interface Alarms {
        void set();

        @OnTimer
        void ring(Tone tone);
    }

    /** Stands for a constructor that has become stricter since the timer was scheduled. */
    record Tone(String name) {
        private static final String LOUD = "loud";

        @SuppressWarnings({"StringEquality", "ReferenceEquality"}) // only a decoded name is another object
        Tone {
            if (name != LOUD) {
                throw new IllegalArgumentException("no such tone");
            }
        }
    }

    private record AlarmRules(Transaction tx) implements Alarms {
        @Override
        public void set() {
            tx.schedule("alarm", Duration.ZERO, Alarms.class, it -> it.ring(new Tone(Tone.LOUD)));
        }

        @Override
        public void ring(Tone tone) {}
    }

    @Test
    void timerWhoseArgumentsCannotBeReadFailsTheTest() {
        assertFinds(
                ServiceSimulation.of(Service.of(Alarms.class, AlarmRules::new)).calls((alarms, turn) -> alarms.set()),
                "a timer's call of ring .*no such tone");
    }

    private static void assertWarns(ServiceSimulation<?> service, String text) {
        List<String> warnings = new ArrayList<>();
        SimulationResult result = service.inOneGroup()
                .withoutScratchChecks()
                .seeds(1, 3)
                .onWarning(warnings::add)
                .run();
        assertTrue(result.isClean(), result::toString);
        assertTrue(warnings.stream().anyMatch(it -> it.contains(text)), warnings::toString);
    }

    @Test
    void methodThatNoScriptCallsIsUntested() {
        ServiceSimulation<NewBank> simulation = simulation(NewBank.class, NewRules::new);
        assertTrue(
                simulation.inOneGroup().withoutScratchChecks().seeds(1, 1).run().isClean());
        assertEquals(List.of("close"), simulation.untestedMethods());
    }
}
