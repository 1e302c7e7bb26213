package dev.seaworthy.junit.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FindingsTest {
    interface Ids {
        long next();
    }

    record Rules(Transaction tx) implements Ids {
        @Override
        public long next() {
            return tx.nextId("id");
        }
    }

    private final AtomicReference<ServiceSimulation<Ids>> running = new AtomicReference<>();
    private final ServiceSimulation<Ids> finding = ServiceSimulation.of(Service.of(Ids.class, Rules::new))
            .acceptingNoSuccess()
            .calls((ids, turn) -> {
                List.of("b", "a").forEach(running.get().findings);
                ids.next();
            });

    private Simulation shortRunOf(ServiceSimulation<Ids> simulation) {
        running.set(simulation);
        return simulation.inOneGroup().clients(1, 3).seeds(1, 1).withoutScratchChecks();
    }

    @Test
    void findingsOfTheRunsAreDeliveredOnceAndSorted() {
        List<String> warnings = new ArrayList<>();
        assertTrue(shortRunOf(finding).onWarning(warnings::add).run().isClean());
        assertEquals(List.of("a", "b"), warnings);
    }

    @Test
    void findingsOfTheRunsFailAStrictSimulation() {
        String message = assertThrows(AssertionError.class, shortRunOf(finding.strict())::run)
                .getMessage();
        assertTrue(message.endsWith("\na\nb"), message);
    }

    @Test
    void theSameFindingsAreKeptInAnyOrderOfArrival() {
        Findings findings = new Findings();
        IntStream.range(0, 100).forEach(it -> findings.accept(Integer.toString(199 - it)));
        assertEquals(IntStream.range(100, 120).mapToObj(Integer::toString).toList(), findings.toList());
    }
}
