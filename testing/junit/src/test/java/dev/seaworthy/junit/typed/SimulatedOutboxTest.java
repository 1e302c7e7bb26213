package dev.seaworthy.junit.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules that throw unless each call arrives once and in order, and each rejection has one callback. */
class SimulatedOutboxTest {
    interface Numbers {
        void send(boolean toFirst);

        void receive(long group, long number);

        @OnTimer
        void onRejected(long group, long number);

        @Query
        String whoAmI();
    }

    record Rules(Transaction tx) implements Numbers {
        static final Table<String, Long> LAST = Table.of("last", String.class, Long.class);
        static final Outbox<String> LOG = Outbox.of("log", String.class);
        static final GroupOutbox<Numbers> CALLS = GroupOutbox.of("calls", Numbers.class);
        static final Service<Numbers> SERVICE = Service.of(Numbers.class, Rules::new);

        @Override
        public void send(boolean toFirst) {
            long group = toFirst ? 1 : 2;
            long number = tx.nextId("to " + group);
            tx.send(CALLS, group, it -> it.receive(group, number), it -> it.onRejected(group, number));
            tx.send(LOG, whoAmI());
        }

        @Override
        public void receive(long group, long number) {
            if (number % 3 == 0) {
                throw new RejectedException("a multiple of three");
            }
            advance("received " + group, number % 3 == 1 ? Math.max(0, number - 2) : number - 1, number);
        }

        @Override
        public void onRejected(long group, long number) {
            advance("rejected " + group, number - 3, number);
        }

        private void advance(String name, long expected, long number) {
            long last = tx.get(LAST, name).orElse(0L);
            if (last != expected) {
                throw new IllegalStateException(name + ": " + number + " follows " + last);
            }
            tx.put(LAST, name, number);
        }

        @Override
        public String whoAmI() {
            return tx.caller().orElseThrow();
        }
    }

    private static ServiceSimulation<Numbers> simulation() {
        return ServiceSimulation.of(Rules.SERVICE)
                .callers("ann", "bob")
                .calls((numbers, turn) -> numbers.send(turn.chance(70)))
                .calls((numbers, turn) -> assertTrue(List.of("ann", "bob").contains(numbers.whoAmI())));
    }

    @Tag("slow")
    @SimulationTest(seeds = 30)
    void callsArriveOnceAndInOrderUnderFaults(Trial trial) {
        ServiceSimulation<Numbers> simulation = simulation().strict();
        trial.run(simulation);
        assertEquals(List.of(), simulation.untestedMethods());
    }

    @Tag("slow")
    @SimulationTest(seeds = 5)
    void theSameHoldsOnHosts(Trial trial) {
        trial.run(simulation().inManyGroups());
    }

    @Test
    void messageThatOnlyTheSpecificationSendsIsFound() {
        Simulation forgetful = simulation()
                .specification(tx -> new Numbers() {
                    @Override
                    public void send(boolean toFirst) {
                        tx.send(Rules.LOG, "forgotten");
                    }

                    @Override
                    public void receive(long group, long number) {}

                    @Override
                    public void onRejected(long group, long number) {}

                    @Override
                    public String whoAmI() {
                        return null;
                    }
                })
                .inOneGroup();
        String failure = forgetful.replay(forgetful.scenario(1)).orElseThrow().toString();
        assertTrue(failure.contains("forgotten"), failure);
    }
}
