package dev.seaworthy.sim.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutcomeOracleTest {
    private static final long MILLI = 1_000_000;
    private static final long BOUND = 600 * MILLI;

    private final List<String> violations = new ArrayList<>();
    private final OutcomeOracle oracle =
            new OutcomeOracle(3, 100 * MILLI, found -> violations.add(found.property() + ": " + found.story()));

    @Test
    void aReadWithoutAnOutcomeIsReportedWhenItsTimeIsOver() {
        oracle.read(1, 0).answered();
        oracle.ran(1, 0);
        oracle.read(1, 5 * MILLI);
        oracle.ran(1, 5 * MILLI + BOUND);
        assertEquals(List.of(), violations);
        oracle.ran(1, 6 * MILLI + BOUND);
        assertEquals(List.of("Outcome: n1 has had a linearizable read for 601 ms without an outcome"), violations);
    }

    @Test
    void boundGrowsByTwiceTheInjectedDelay() {
        oracle.read(1, 0);
        oracle.onDelays(BOUND);
        oracle.ran(1, 3 * BOUND);
        assertEquals(List.of(), violations);
        oracle.ran(1, 3 * BOUND + 1);
        assertEquals(1, violations.size());
    }

    @Test
    void readMayWaitForTheBacklogOfADatabaseButNotForLaterEntries() {
        oracle.read(1, 0);
        oracle.appliedOnDisk(1, 5, 6, BOUND);
        oracle.appliedOnDisk(1, 6, 8, 2 * BOUND);
        oracle.appliedOnDisk(1, 7, 9, 3 * BOUND);
        oracle.ran(1, 3 * BOUND);
        assertEquals(List.of(), violations);
        oracle.ran(1, 3 * BOUND + 1);
        assertEquals(1, violations.size());
    }

    @Test
    void nothingIsExpectedOfAPausedOrEndedProcess() {
        oracle.read(1, 0);
        oracle.resumed(1, BOUND);
        oracle.ran(1, 2 * BOUND);
        oracle.ended(1);
        oracle.ran(1, 9 * BOUND);
        assertEquals(List.of(), violations);
        assertNull(oracle.oldestPendingRequest(1));
    }

    @Test
    void otherRequestsAreOwedUntilTheyHaveTheirOutcome() {
        OutcomeOracle.Request change = oracle.asked(2, "a membership change", 0);
        OutcomeOracle.Request proposal = oracle.asked(2, "a proposal", 1);
        proposal.answered();
        assertEquals("a membership change", oracle.oldestPendingRequest(2));
        change.answered();
        assertNull(oracle.oldestPendingRequest(2));
        assertNull(oracle.oldestPendingRequest(1));
    }

    @Test
    void aSecondOutcomeIsReported() {
        OutcomeOracle.Request proposal = oracle.asked(3, "a proposal", 0);
        proposal.answered();
        proposal.answered();
        assertEquals(List.of("Outcome: n3 reported two outcomes of a proposal"), violations);
    }
}
