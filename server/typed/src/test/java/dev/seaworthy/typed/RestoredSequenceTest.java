package dev.seaworthy.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RestoredSequenceTest {
    private static final long RESTORED = 1_800_000_000_000_000L;
    private static final long SNOWFLAKE = 1_000_000_000_000_000_000L;

    interface Ids {
        long next(String sequence);
    }

    private final Service<Ids> service = Service.of(Ids.class, tx -> tx::nextId).withTableAccess(TableAccess.WRITE);
    private final Driver driver = new Driver(service.inMemory());
    private final Ids ids = driver.client(Ids.class);

    RestoredSequenceTest() {
        driver.hasOutcomes = true;
    }

    private void continueIn(long term, byte[] snapshot) throws IOException {
        InMemoryStateMachine machine = service.inMemory();
        machine.restore(new ByteArrayInputStream(snapshot));
        driver.machine = machine;
        driver.basis = it -> new Evaluator.Basis(it.version(), term, it.epochMillis());
    }

    /** An export has the rows, but not the term. */
    @Test
    void rowsOfARestoredServiceKeepAllSequencesAboveTheLostIds() throws IOException {
        ids.next("saved");
        continueIn(RESTORED, driver.snapshot());
        ids.next("other");

        continueIn(1, driver.snapshot());

        assertEquals(RESTORED + 1, ids.next("saved"));
        assertEquals(RESTORED + 1, ids.next("unknown to the backup"));
    }

    @Test
    void sequenceFarAheadOfTheClockJumpsOnceAfterEachRestore() throws IOException {
        driver.send("['$correct',[{'sequence':'order','value':" + SNOWFLAKE + "}]]");
        byte[] backup = driver.snapshot();
        long lost = ids.next("order");
        assertEquals(SNOWFLAKE + 1, lost);

        for (long term = RESTORED; term <= RESTORED + 1_000_000; term += 1_000_000) {
            continueIn(term, backup);
            long first = ids.next("order");
            assertTrue(first > lost, first + " after " + lost);
            lost = ids.next("order");
            assertEquals(first + 1, lost);
        }
    }
}
